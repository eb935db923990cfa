/** Locates fields in a pasted manifest. */
import { isMap, isNode, isScalar, isSeq, parseDocument } from 'yaml';
import type { FieldPath, Manifest, ManifestPart } from './read.ts';

/** The location of a field in a manifest. `document` is an index into `Manifest.objects`. */
export interface FieldPlace {
  readonly document: number;
  readonly path: FieldPath;
}

const parseCache = new WeakMap<ManifestPart, unknown>();

/**
 * Returns a field's line number, counted from 1. For a missing field, returns that of its nearest ancestor.
 */
export function lineOf({ origins }: Manifest, { document, path }: FieldPlace): number | undefined {
  const origin = origins[document];
  if (!origin) return undefined;
  const { part } = origin;
  if (!parseCache.has(part)) parseCache.set(part, parseDocument(part.text, { uniqueKeys: false }).contents);
  let node = parseCache.get(part);
  let mark = node;
  for (const step of [...origin.path, ...path]) {
    const pair = isMap(node)
      ? node.items.findLast(({ key }) => isScalar(key) && key.value === step)
      : undefined;
    const item = isSeq(node) ? node.items[Number(step)] : undefined;
    if (!pair && !item) break;
    [mark, node] = pair ? [pair.key, pair.value] : [item, item];
  }
  const offset = (isNode(mark) && mark.range?.[0]) || 0;
  return part.firstLine + part.text.slice(0, offset).split('\n').length - 1;
}

export const valueAt = (objects: readonly unknown[], { document, path }: FieldPlace): unknown =>
  path.reduce((inner: unknown, key) => Object(inner)[key], objects[document]);

/** Parses a field such as `spec.ports[0].name` into `['spec', 'ports', 0, 'name']`. */
export const parseFieldPath = (field: string): FieldPath =>
  (field.match(/[^.[\]]+/g) ?? []).map((step) => (/^\d+$/.test(step) ? Number(step) : step));
