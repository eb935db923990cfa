/** Helpers for reading the syntax tree of an MDX file. */
import type { MdastNode } from 'satteri';
import { escapeHtml } from '../../html/escape-html.ts';

export const childrenOf = (node: MdastNode): readonly MdastNode[] =>
  'children' in node ? (node.children as readonly MdastNode[]) : [];

/** Returns a JSX element's name, or undefined for other nodes. */
export const componentNameOf = (node: MdastNode): string | null | undefined =>
  'name' in node ? node.name : undefined;

/** Returns a node's text without markup. */
export const textOf = (node: MdastNode): string =>
  'value' in node && typeof node.value === 'string' ? node.value : childrenOf(node).map(textOf).join('');

/** Returns a node's text as HTML. Inline code is the only markup that's preserved. */
export function htmlOf(node: MdastNode): string {
  if (node.type === 'inlineCode') return `<code>${escapeHtml(textOf(node))}</code>`;
  if ('value' in node) return escapeHtml(textOf(node).replaceAll("'", '’'));
  return childrenOf(node).map(htmlOf).join('');
}

/** Returns a node's text with backticks around inline code. Each list item becomes a paragraph. */
export function textWithBackticks(node: MdastNode): string {
  if (node.type === 'inlineCode') return `\`${textOf(node)}\``;
  if ('value' in node) return textOf(node);
  return childrenOf(node)
    .map(textWithBackticks)
    .join(node.type === 'list' ? '\n\n' : '');
}

/** Returns the value of a JSX attribute: its string, or the source code of its expression. */
export function attribute(node: MdastNode, name: string): string | undefined {
  if (!('attributes' in node) || !Array.isArray(node.attributes)) return undefined;
  const value = node.attributes.find((each) => each.type === 'mdxJsxAttribute' && each.name === name)?.value;
  return typeof value === 'object' && value !== null ? value.value : (value ?? undefined);
}
