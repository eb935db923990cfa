/**
 * An MDX plugin for `<Claim>`. MDX parses a paragraph that only contains elements as separate blocks, so this
 * wraps such claims in a paragraph again. It also prefixes each ID with the file's name: `one-request` in
 * post.mdx becomes `post/one-request`.
 */
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  defineMdastPlugin,
  type MdastVisitorContext,
  type MdxJsxFlowElement,
  type MdxJsxTextElement,
} from 'satteri';

/** Whether an ID, such as `c20`, refers to the recordings' claims.json rather than to content/ledger. */
export const isRecordedClaimId = (id: string): boolean => /^[cm]\d\d$/.test(id);

type Claim = Readonly<MdxJsxFlowElement | MdxJsxTextElement>;

/** Returns an MDX file's section in content/ledger: `post` for steps/post.mdx, `client` for 1-client.mdx. */
export const sectionOf = (file: string): string => basename(file, '.mdx').replace(/^\d+-/, '');

export const claimParagraphs = defineMdastPlugin({
  name: 'claim-paragraphs',
  options: { position: true },
  mdxJsxTextElement(node, context) {
    if (node.name === 'Claim') context.replaceNode(node, toInlineClaim(node, context));
  },
  mdxJsxFlowElement(node, context) {
    if (node.name === 'TrueOrFalse')
      return context.replaceNode(node, { ...node, ...withSection(node, context) });
    if (node.name !== 'Claim') return;
    const siblings = context.parent(node).children;
    const at = context.indexOf(node) ?? 0;
    const continues = (index: number): boolean => areAdjacentClaims(siblings[index - 1], siblings[index]);
    if (continues(at)) return context.removeNode(node);
    let end = at + 1;
    while (continues(end)) end++;
    const inlineNodes = (siblings.slice(at, end) as Claim[]).flatMap((claim, index) => [
      ...(index > 0 ? [{ type: 'text' as const, value: ' ' }] : []),
      toInlineClaim(claim, context),
    ]);
    context.replaceNode(node, { type: 'paragraph', children: inlineNodes });
  },
});

/** Whether both are claims with no empty line between them. */
function areAdjacentClaims(before: unknown, after: unknown): boolean {
  const [first, second] = [before, after] as (Claim | undefined)[];
  if (first?.name !== 'Claim' || second?.name !== 'Claim') return false;
  return (second.position?.start.line ?? 0) - (first.position?.end.line ?? 0) < 2;
}

function toInlineClaim(claim: Claim, context: MdastVisitorContext): MdxJsxTextElement {
  return {
    type: 'mdxJsxTextElement',
    name: 'Claim',
    ...withSection(claim, context),
    children: claim.children as MdxJsxTextElement['children'],
  };
}

/**
 * Returns the attributes with the section's name prefixed to the ID. Recorded IDs, such as `c20`, stay as
 * they are.
 */
function withSection({ attributes }: Claim, { fileURL }: MdastVisitorContext): Pick<Claim, 'attributes'> {
  const section = fileURL && sectionOf(fileURLToPath(fileURL));
  return {
    attributes: attributes.map((attribute) =>
      attribute.type === 'mdxJsxAttribute' &&
      attribute.name === 'id' &&
      !isRecordedClaimId(String(attribute.value))
        ? { ...attribute, value: `${section}/${basename(String(attribute.value))}` }
        : attribute,
    ),
  };
}
