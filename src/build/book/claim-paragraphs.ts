/**
 * What a `<Claim>` needs of the text around it. MDX takes a paragraph that is nothing but elements for a row of blocks;
 * claims are words of a paragraph, so they get it back. And a claim's id is one of its own section: `one-request` in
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

/** Whether an id is one of the recorded ledger. */
export const isRecorded = (id: string): boolean => /^[cm]\d\d$/.test(id);

type Claim = Readonly<MdxJsxFlowElement | MdxJsxTextElement>;

/** The name that a section's ledger and its claims go by: `post` for sections/post.mdx, `client` for 1-client.mdx. */
export const sectionOf = (file: string): string => basename(file, '.mdx').replace(/^\d+-/, '');

export const claimParagraphs = defineMdastPlugin({
  name: 'claim-paragraphs',
  options: { position: true },
  mdxJsxTextElement(node, context) {
    if (node.name === 'Claim') context.replaceNode(node, qualified(node, context));
  },
  mdxJsxFlowElement(node, context) {
    if (node.name === 'TrueOrFalse')
      return context.replaceNode(node, { ...node, ...withSection(node, context) });
    if (node.name !== 'Claim') return;
    const siblings = context.parent(node).children;
    const at = context.indexOf(node) ?? 0;
    const continues = (index: number): boolean => isNextTo(siblings[index - 1], siblings[index]);
    if (continues(at)) return context.removeNode(node);
    let end = at + 1;
    while (continues(end)) end++;
    const words = (siblings.slice(at, end) as Claim[]).flatMap((claim, index) => [
      ...(index > 0 ? [{ type: 'text' as const, value: ' ' }] : []),
      qualified(claim, context),
    ]);
    context.replaceNode(node, { type: 'paragraph', children: words });
  },
});

/** Whether both are claims with no empty line between them. */
function isNextTo(before: unknown, after: unknown): boolean {
  const [first, second] = [before, after] as (Claim | undefined)[];
  if (first?.name !== 'Claim' || second?.name !== 'Claim') return false;
  return (second.position?.start.line ?? 0) - (first.position?.end.line ?? 0) < 2;
}

function qualified(claim: Claim, context: MdastVisitorContext): MdxJsxTextElement {
  return {
    type: 'mdxJsxTextElement',
    name: 'Claim',
    ...withSection(claim, context),
    children: claim.children as MdxJsxTextElement['children'],
  };
}

/** The attributes, with the section's name in the id. An entry of the recorded ledger, such as `c20`, has none. */
function withSection({ attributes }: Claim, { fileURL }: MdastVisitorContext): Pick<Claim, 'attributes'> {
  const section = fileURL && sectionOf(fileURLToPath(fileURL));
  return {
    attributes: attributes.map((attribute) =>
      attribute.type === 'mdxJsxAttribute' && attribute.name === 'id' && !isRecorded(String(attribute.value))
        ? { ...attribute, value: `${section}/${basename(String(attribute.value))}` }
        : attribute,
    ),
  };
}
