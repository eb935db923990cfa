/** Builds JSON Patches (RFC 6902), for custom admission hooks to return and for the trace to display. */

import { deepCopy, deepEqual, isJsonObject } from '../../api/object.ts';
import type { PatchOperation } from '../../api/patch/json-patch.ts';
import * as shapes from '../../api/validation/shapes.ts';

/** A writable copy of a read-only object. */
export type Draft<T> = T extends readonly (infer E)[]
  ? Draft<E>[]
  : T extends object
    ? { -readonly [K in keyof T]: Draft<T[K]> }
    : T;

/**
 * The key under which an object can supply the writable copy that `patched` edits. The page for testing
 * custom hooks uses it to record which fields a hook reads.
 */
export const DRAFT: unique symbol = Symbol();

/**
 * Calls `edit` with a copy of the object, and returns the changes as a JSON Patch. For example:
 * `patched(object, (pod) => { pod.spec.priority = 0; })`.
 */
export function patched<T extends object>(object: T, edit: (draft: Draft<T>) => void): PatchOperation[] {
  if (!Array.isArray(object)) shapes.object(object, 'patched: the first argument');
  shapes.callback(edit, 'patched: the second argument');
  const draft: Draft<T> = Object(object)[DRAFT] ?? deepCopy<object>(object);
  edit(draft);
  return patchBetween(object, draft);
}

/**
 * Builds a short JSON Patch that turns `before` into `after`.
 * A list's `remove` operations start at the highest index, so that the lower indexes stay valid.
 */
export function patchBetween(before: unknown, after: unknown, path = ''): PatchOperation[] {
  if (deepEqual(before, after)) return [];
  if (Array.isArray(before) && Array.isArray(after)) return betweenLists(before, after, path);
  if (isJsonObject(before) && isJsonObject(after)) return betweenObjects(before, after, path);
  return [{ op: 'replace', path, value: after }];
}

function betweenObjects(
  before: Record<string, unknown>,
  after: Record<string, unknown>,
  path: string,
): PatchOperation[] {
  const present = (object: Record<string, unknown>, key: string): boolean =>
    Object.hasOwn(object, key) && object[key] !== undefined;
  const patch: PatchOperation[] = [];
  for (const key in before) {
    if (before[key] === after[key]) continue;
    const at = `${path}/${escapePointer(key)}`;
    if (present(after, key)) patch.push(...patchBetween(before[key], after[key], at));
    else if (present(before, key)) patch.push({ op: 'remove', path: at });
  }
  for (const key in after) {
    if (!present(before, key) && present(after, key)) {
      patch.push({ op: 'add', path: `${path}/${escapePointer(key)}`, value: after[key] });
    }
  }
  return patch;
}

function betweenLists(before: readonly unknown[], after: readonly unknown[], path: string): PatchOperation[] {
  const shorter = Math.min(before.length, after.length);
  let start = 0;
  while (start < shorter && deepEqual(before[start], after[start])) start++;
  let end = 0;
  while (end < shorter - start && deepEqual(before.at(-1 - end), after.at(-1 - end))) end++;
  const patch: PatchOperation[] = [];
  for (let i = start; i < shorter - end; i++)
    patch.push(...patchBetween(before[i], after[i], `${path}/${i}`));
  for (let i = shorter - end; i < after.length - end; i++) {
    patch.push({ op: 'add', path: `${path}/${i}`, value: after[i] });
  }
  for (let i = before.length - end - 1; i >= shorter - end; i--)
    patch.push({ op: 'remove', path: `${path}/${i}` });
  return patch;
}

const escapePointer = (key: string): string => key.replaceAll('~', '~0').replaceAll('/', '~1');
