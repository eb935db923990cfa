/** Parses and updates JSON text, preserving large integers and the formatting of unchanged values. */
import { type Node, parseTree } from 'jsonc-parser';
import { firstDifference } from '../../golden/difference.ts';

const { rawJSON, isRawJSON } = JSON as unknown as {
  rawJSON(text: string): object;
  isRawJSON(value: unknown): boolean;
};

/**
 * Parses JSON without rounding large integers. They become `JSON.rawJSON` objects, which keep every digit.
 */
export const parseExactly = (text: string): unknown =>
  JSON.parse(text, (_, value: unknown, { source = '' }: { source?: string } = {}) =>
    /^-?\d+$/.test(source) && !Number.isSafeInteger(value) ? rawJSON(source) : value,
  );

export const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !isRawJSON(value);

const endOf = (node: Node): number => node.offset + node.length;

/** Serializes `content` with as few changes to the existing JSON `text` as possible. */
export function rewriteJson(text: string, content: unknown): string {
  const root = parseTree(text) as Node;
  const indent = /\n([ \t]*)/.exec(text)?.[1] ?? '';

  /** Prints a value in the layout of `node`, its old version. `margin` is the whitespace before its entry. */
  function print(value: unknown, node: Node | undefined, margin: string): string {
    const old = node && text.slice(node.offset, endOf(node));
    if (old && !firstDifference(parseExactly(old), value)) return old;
    const [first, second] = node?.children ?? [];
    const fits = node?.type === 'array' ? Array.isArray(value) : isObject(value);
    if (!node?.children || !first || !fits || Object.keys(value as object).length === 0)
      return JSON.stringify(value, null, margin.includes('\n') ? indent : '').replaceAll('\n', margin);
    const { children } = node;
    const opening = text.slice(node.offset, first.offset);
    const inner = opening.slice(1);
    const items = Array.isArray(value)
      ? value.map((item, index) => print(item, children[index], inner))
      : printFields(value as object, children, inner);
    const comma = second ? text.slice(endOf(first), second.offset) : `,${inner}`;
    return opening + items.join(comma) + text.slice(endOf(children.at(-1) as Node), endOf(node));
  }

  function printFields(value: object, fields: readonly Node[], margin: string): string[] {
    const indexOfKey = (key: string): number =>
      fields.findIndex((field) => field.children?.[0]?.value === key);
    const entries = Object.entries(value).filter(([, item]) => item !== undefined);
    if (entries.every(([key]) => indexOfKey(key) >= 0))
      entries.sort(([a], [b]) => indexOfKey(a) - indexOfKey(b));
    return entries.map(([key, item]) => {
      const [name, node] = fields[indexOfKey(key)]?.children ?? [];
      const label =
        name && node ? text.slice(name.offset, node.offset) : `${JSON.stringify(key)}:${margin && ' '}`;
      return label + print(item, node, margin);
    });
  }

  return text.slice(0, root.offset) + print(content, root, '\n') + text.slice(endOf(root));
}
