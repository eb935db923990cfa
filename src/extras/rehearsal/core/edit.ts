/** Changes one field of a manifest's text. Everything else stays as it is, including comments and layout. */
import { isMap, isNode, isScalar, isSeq, type Pair, parseDocument, stringify, type YAMLMap } from 'yaml';
import type { FieldPlace } from '../../../explain/manifest/lines.ts';
import { type FieldPath, readManifest } from '../../../explain/manifest/read.ts';

/** Sets a field to `value`, or removes the field if there's no value. */
export interface ManifestEdit extends FieldPlace {
  readonly value?: unknown;
}

/**
 * Applies edits, and returns the new text and a diff. Returns undefined if an edit isn't safe, such as behind
 * a YAML alias, where it would also change other places.
 */
export function applyEdits(
  original: string,
  edits: readonly ManifestEdit[],
): { manifest: string; diff: string[] } | undefined {
  let text = original;
  const diff: string[] = [];
  for (const { document, path, value } of edits) {
    const manifest = readManifest(text);
    const origin = manifest.origins[document];
    const part = origin && editDocument(origin.part.text, [...origin.path, ...path], value);
    if (!origin || part === undefined) return undefined;
    diff.push(...diffOf(origin.part.text, part));
    text = manifest.parts.map((each) => each.separator + (each === origin.part ? part : each.text)).join('');
  }
  return { manifest: text, diff };
}

function editDocument(text: string, path: FieldPath, value: unknown): string | undefined {
  let node: unknown = parseDocument(text, { uniqueKeys: false }).contents;
  for (const [depth, step] of path.entries()) {
    if (isSeq(node)) {
      node = node.items[Number(step)];
      continue;
    }
    if (!isMap(node)) return undefined;
    const pair = node.items.findLast(({ key }) => isScalar(key) && key.value === step);
    const rest = path.slice(depth + 1);
    const isEmpty = !pair || (isScalar(pair.value) && pair.value.value === null);
    if (isEmpty || rest.length === 0) {
      if (value === undefined) return pair && rest.length === 0 ? removeField(text, node, pair) : text;
      const nested = rest.reduceRight((inner: unknown, key) => ({ [key]: inner }), value);
      return writeField(text, node, pair, String(step), nested);
    }
    node = pair.value;
  }
  return undefined;
}

/** Returns a field's offsets, from its key to the end of its value, without trailing whitespace. */
function spanOf(text: string, { key, value }: Pair): [from: number, to: number] {
  const from = (isNode(key) && key.range?.[0]) || 0;
  const to = (isNode(value) && value.range?.[1]) || from;
  return [from, from + text.slice(from, to).trimEnd().length];
}

const lineStart = (text: string, offset: number): number => text.slice(0, offset).lastIndexOf('\n') + 1;
const lineEnd = (text: string, offset: number): number => `${text}\n`.indexOf('\n', offset);

function removeField(text: string, map: YAMLMap, pair: Pair): string | undefined {
  const [from, to] = spanOf(text, pair);
  if (map.flow) {
    const comma = /^\s*,\s*/.exec(text.slice(to))?.[0];
    return comma
      ? text.slice(0, from) + text.slice(to + comma.length)
      : text.slice(0, from).replace(/,\s*$/, '') + text.slice(to);
  }
  const indent = text.slice(lineStart(text, from), from);
  if (indent.trim()) return undefined;
  const comment = text.slice(to, lineEnd(text, to)).trim();
  return (
    text.slice(0, lineStart(text, from)) +
    (comment && `${indent}${comment}\n`) +
    text.slice(lineEnd(text, to) + 1)
  );
}

function writeField(text: string, map: YAMLMap, pair: Pair | undefined, key: string, value: unknown): string {
  const [first = pair] = map.items;
  const [start] = first ? spanOf(text, first) : [0];
  const indent = `\n${' '.repeat(start - lineStart(text, start))}`;
  const field = map.flow
    ? `${JSON.stringify(key)}: ${JSON.stringify(value)}`
    : stringify({ [key]: value }, { version: '1.1' })
        .trimEnd()
        .replaceAll('\n', indent);
  if (pair) {
    const [from, to] = spanOf(text, pair);
    return text.slice(0, from) + field + text.slice(to);
  }
  const brace = (map.range?.[0] ?? 0) + 1;
  if (map.flow) return `${text.slice(0, brace)}${field}${first ? ', ' : ''}${text.slice(brace)}`;
  // The new field goes below the map's opening one-line fields, such as `name` and `image`.
  const long = map.items.findIndex((each) => text.slice(...spanOf(text, each)).includes('\n'));
  const before = long < 0 ? map.items.at(-1) : map.items[Math.max(0, long - 1)];
  const at = lineEnd(text, before ? spanOf(text, before)[1] : start);
  return text.slice(0, at) + indent + field + text.slice(at);
}

const linesOf = (text: string): string[] => text.replace(/\n$/, '').split('\n');

/** Diffs two texts that differ in one contiguous range of lines, as they do after a single edit. */
function diffOf(before: string, after: string): string[] {
  const [old, fresh] = [linesOf(before), linesOf(after)];
  while (old.length > 0 && old[0] === fresh[0]) for (const lines of [old, fresh]) lines.shift();
  while (old.length > 0 && old.at(-1) === fresh.at(-1)) for (const lines of [old, fresh]) lines.pop();
  return [...old.map((line) => `-${line}`), ...fresh.map((line) => `+${line}`)];
}
