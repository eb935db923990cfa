/** Why an operation of a JSON Patch can't be applied. Source: gopkg.in/evanphx/json-patch.v4, 4.13.0. */
import { goQuote } from '../encoding/go-quote.ts';
import { applyJsonPatch, type PatchOperation, parsePointer, read } from './json-patch.ts';

/** Returns the Go library's error message for an operation that has failed on `document`. */
export function patchError(document: unknown, operation: PatchOperation | null): string {
  if (!operation || !/^(add|remove|replace|move|copy|test)$/.test(operation.op))
    return `Unexpected kind: ${operation?.op ?? 'unknown'}`;
  const { op, path } = operation;
  if (op === 'move' || op === 'copy') return transferError(document, operation);
  if (path === undefined) return decodeError(op, 'path');
  const target = resolvePointer(document, path);
  if (op === 'replace') return missingValueError(op, `${target ? 'key' : 'path'}: ${path}`);
  if (op !== 'test')
    return target
      ? `error in ${op} for path: '${path}': ${keyError(target, op)}`
      : missingValueError(op, `path: "${path}"`);
  if (!target && path) return `test operation does not apply: is missing path: ${path}: missing value`;
  const why = target && keyError(target, op);
  return why ? `error in test for path: '${path}': ${why}` : `testing value ${path} failed: test failed`;
}

function transferError(document: unknown, { op, from, path }: PatchOperation): string {
  if (from === undefined) return decodeError(op, 'from');
  const source = resolvePointer(document, from);
  if (!source) return missingValueError(op, `from path: ${from}`);
  const isMove = op === 'move';
  const why = keyError(source, isMove ? 'remove' : op);
  if (why) return `error in ${op} for ${isMove ? `path: '${source.key}'` : `from: '${from}'`}: ${why}`;
  if (path === undefined) return decodeError(op, 'path');
  const target = resolvePointer(
    isMove ? applyJsonPatch(document, [{ op: 'remove', path: from }]) : document,
    path,
  );
  if (!target) return missingValueError(op, `destination path: ${path}`);
  const where = isMove ? `error in move for path: '${path}'` : 'error while adding value during copy';
  return `${where}: ${keyError(target, 'add')}`;
}

const missingValueError = (op: string, what: string): string =>
  `${op} operation does not apply: doc is missing ${what}: missing value`;

function decodeError(op: string, field: 'path' | 'from'): string {
  const ofPath = /add|remove|copy/.test(op) ? '' : 'operation missing path field: ';
  return `${op} operation failed to decode ${field}: ${field === 'path' ? ofPath : 'operation, missing from field: '}missing value`;
}

/** A pointer's last key, and the object or list in which that key belongs. */
interface PointerTarget {
  readonly parent: object;
  readonly key: string;
}

function resolvePointer(document: unknown, pointer: string): PointerTarget | undefined {
  try {
    const keys = parsePointer(pointer);
    const parent = read(document, keys.slice(0, -1));
    return parent && typeof parent === 'object' ? { parent, key: keys.at(-1) ?? '' } : undefined;
  } catch {
    return undefined;
  }
}

function keyError({ parent, key }: PointerTarget, op: string): string | undefined {
  if (!Array.isArray(parent))
    return op === 'remove' && !Object.hasOwn(parent, key)
      ? `Unable to remove nonexistent key: ${key}: missing value`
      : undefined;
  const syntax = `strconv.Atoi: parsing ${goQuote(key)}: invalid syntax`;
  if (!/^[+-]?\d+$/.test(key))
    return op === 'add' ? `value was not a proper array index: '${key}': ${syntax}` : syntax;
  const index = Number(key);
  return parent.at(index) === undefined
    ? `Unable to access invalid index: ${index}: invalid index referenced`
    : undefined;
}
