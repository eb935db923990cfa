/** Finds a field's line in the pasted text. */
import { isMap, isNode, isScalar, isSeq, parseDocument } from 'yaml';
import type { Manifest, Part, Path } from './read.ts';

/** A field of one of a manifest's objects. `document` is an index in `objects`. */
export interface Place {
  readonly document: number;
  readonly path: Path;
}

const trees = new WeakMap<Part, unknown>();

/** Counted from 1. If the field isn't there, it's the line of the nearest field around it. */
export function lineOf({ origins }: Manifest, { document, path }: Place): number | undefined {
  const origin = origins[document];
  if (!origin) return undefined;
  const { part } = origin;
  if (!trees.has(part)) trees.set(part, parseDocument(part.text, { uniqueKeys: false }).contents);
  let node = trees.get(part);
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

export const valueAt = (objects: readonly unknown[], { document, path }: Place): unknown =>
  path.reduce((inner: unknown, key) => Object(inner)[key], objects[document]);

/** `spec.ports[0].name` as a path. */
export const pathOf = (field: string): Path =>
  (field.match(/[^.[\]]+/g) ?? []).map((step) => (/^\d+$/.test(step) ? Number(step) : step));
