/** Reading the tree of an MDX file. */
import type { MdastNode } from 'satteri';
import { escapeHtml } from './escape-html.ts';

export const childrenOf = (node: MdastNode): readonly MdastNode[] =>
  'children' in node ? (node.children as readonly MdastNode[]) : [];

/** The name of a component; of anything else none. */
export const componentNameOf = (node: MdastNode): string | null | undefined =>
  'name' in node ? node.name : undefined;

/** The words of a node, without markup. */
export const textOf = (node: MdastNode): string =>
  'value' in node && typeof node.value === 'string' ? node.value : childrenOf(node).map(textOf).join('');

/** The words of a node as HTML, with its code marked as code. */
export function htmlOf(node: MdastNode): string {
  if (node.type === 'inlineCode') return `<code>${escapeHtml(textOf(node))}</code>`;
  if ('value' in node) return escapeHtml(textOf(node).replaceAll("'", '’'));
  return childrenOf(node).map(htmlOf).join('');
}

/** The words of a node, with backticks around its code. Each item of a list is a paragraph. */
export function wordsOf(node: MdastNode): string {
  if (node.type === 'inlineCode') return `\`${textOf(node)}\``;
  if ('value' in node) return textOf(node);
  return childrenOf(node)
    .map(wordsOf)
    .join(node.type === 'list' ? '\n\n' : '');
}

/** An attribute of a component: its text, or the source of its expression. */
export function attribute(node: MdastNode, name: string): string | undefined {
  if (!('attributes' in node) || !Array.isArray(node.attributes)) return undefined;
  const value = node.attributes.find((each) => each.type === 'mdxJsxAttribute' && each.name === name)?.value;
  return typeof value === 'object' && value !== null ? value.value : (value ?? undefined);
}
