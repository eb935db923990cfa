/** JSON Patch (RFC 6902) and JSON Merge Patch (RFC 7386). Unchanged parts are shared, not copied. */
import { NumberText } from '../go-json/json-values.ts';
import { deepEqual, isJsonObject } from '../object.ts';
import { ownValue, setOwn } from '../own-value.ts';
import { sortedRecord } from '../sorted-keys.ts';
import { PatchError } from './patch-error.ts';

/** One operation of a JSON Patch (RFC 6902). */
export interface PatchOperation {
  readonly op: 'add' | 'remove' | 'replace' | 'move' | 'copy' | 'test';
  readonly path: string;
  readonly value?: unknown;
  readonly from?: string;
}

/** Applies the operations in order. If one of them fails, the whole patch fails with a PatchError. */
export function applyJsonPatch(document: unknown, operations: readonly (PatchOperation | null)[]): unknown {
  return operations.reduce((current, operation) => applyOperation(current, operation), document);
}

/** Applies one operation like gopkg.in/evanphx/json-patch.v4 in Kubernetes, even where RFC 6902 differs. */
function applyOperation(document: unknown, operation: PatchOperation | null): unknown {
  if (operation === null) throw new PatchError('Unexpected kind: unknown');
  const { op, path, from } = operation;
  const value = operation.value ?? null;
  switch (op) {
    case 'test':
      if (!deepEqual(path === '' ? document : read(document, parsePointer(path)), value))
        throw new PatchError(`testing value ${path} failed`);
      return document;
    case 'replace':
      if (path === '' && typeof value === 'object' && value !== null) return value;
      return change(document, parsePointer(path), op, value);
    case 'add':
    case 'remove':
      return change(document, parsePointer(path), op, value);
    case 'copy':
      return change(document, parsePointer(path), 'add', read(document, parsePointer(from)));
    case 'move': {
      const source = parsePointer(from);
      const moved = read(document, source);
      return change(change(document, source, 'remove', null), parsePointer(path), 'add', moved);
    }
    default:
      throw new PatchError(`Unexpected kind: ${String(op)}`);
  }
}

/** Splits a JSON Pointer into its parts. Any text before the first slash is ignored. */
export function parsePointer(pointer: string | undefined): readonly string[] {
  if (typeof pointer !== 'string' || !pointer.includes('/'))
    throw new PatchError(`bad path ${String(pointer)}`);
  return pointer
    .split('/')
    .slice(1)
    .map((part) => part.replaceAll('~1', '/').replaceAll('~0', '~'));
}

/** Returns the value that a pointer refers to. If only the last key is missing, the value is null. */
export function read(document: unknown, pointer: readonly string[]): unknown {
  return pointer.reduce((value, part) => {
    if (typeof value !== 'object' || value === null) throw new PatchError(`missing path ${part}`);
    if (Array.isArray(value)) return value[index(part, value.length - 1)];
    return Object.hasOwn(value, part) ? ((value as Record<string, unknown>)[part] ?? null) : null;
  }, document);
}

function change(
  document: unknown,
  [part = '', ...rest]: readonly string[],
  op: 'add' | 'replace' | 'remove',
  value: unknown,
): unknown {
  if (typeof document !== 'object' || document === null) throw new PatchError(`missing path ${part}`);
  if (Array.isArray(document)) {
    const copy = [...document];
    if (rest.length > 0) {
      const at = index(part, copy.length - 1);
      copy[at] = change(copy[at], rest, op, value);
    } else if (op === 'add') {
      copy.splice(part === '-' ? copy.length : index(part, copy.length), 0, value);
    } else {
      copy.splice(index(part, copy.length - 1), 1, ...(op === 'replace' ? [value] : []));
    }
    return copy;
  }
  const copy: Record<string, unknown> = { ...document };
  if ((rest.length > 0 || op === 'remove') && !Object.hasOwn(copy, part))
    throw new PatchError(`missing path ${part}`);
  if (rest.length > 0) setOwn(copy, part, change(copy[part], rest, op, value));
  else if (op === 'remove') delete copy[part];
  else setOwn(copy, part, value);
  // Go turns a patched object into a map, and error messages show it sorted.
  return sortedRecord(copy);
}

/** Parses a list index from 0 to `last`. A negative index counts from the end, as in evanphx/json-patch. */
function index(part: string, last: number): number {
  const at = /^[+-]?\d+$/.test(part) ? Number(part) : Number.NaN;
  const from = at < 0 ? at + last + 1 : at;
  if (!(from >= 0 && from <= last)) throw new PatchError(`invalid index ${part}`);
  return from;
}

/** Applies a JSON Merge Patch: objects are merged, null removes a field, and other values replace it. */
export function applyMergePatch(target: unknown, patch: unknown): unknown {
  if (!isJsonObject(patch) || patch instanceof NumberText) return patch;
  const merged = isJsonObject(target) ? { ...target } : {};
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) delete merged[key];
    else setOwn(merged, key, applyMergePatch(ownValue(merged, key), value));
  }
  return sortedRecord(merged);
}
