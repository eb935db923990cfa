/**
 * Applies a JSON patch on the client, with the error messages of kubectl's library.
 * Source: gopkg.in/evanphx/json-patch.v4.
 */

import { goJson } from '../../api/encoding/go-values.ts';
import { jsonKind } from '../../api/go-json/go-decoder.ts';
import { applyJsonPatch, type PatchOperation } from '../../api/patch/json-patch.ts';
import { PatchError } from '../../api/patch/patch-error.ts';
import { CommandError } from '../errors/errors.ts';

export function jsonPatched(document: unknown, operations: unknown): unknown {
  if (!Array.isArray(operations))
    throw new CommandError(
      `json: cannot unmarshal ${jsonKind(operations)} into Go value of type jsonpatch.Patch`,
    );
  const nonObjectIndex = operations.findIndex((each) => each !== null && jsonKind(each) !== 'object');
  if (nonObjectIndex >= 0)
    throw new CommandError(
      `json: cannot unmarshal ${jsonKind(operations[nonObjectIndex])} into Patch.${nonObjectIndex} of type jsonpatch.Operation`,
    );
  const withoutValue = operations.find((each) => ['add', 'replace'].includes(each?.op) && !('value' in each));
  if (withoutValue)
    throw new CommandError(undecodable(withoutValue, "'value': operation, missing value field"));
  const withoutPath = operations.find(
    (each) => /^(add|replace|remove|move|copy|test)$/.test(each?.op) && !('path' in each),
  );
  if (withoutPath) throw new CommandError(undecodable(withoutPath, "'path': operation missing path field"));
  return operations.reduce((current, operation: PatchOperation) => {
    if (operation?.op === 'move' || operation?.op === 'copy') requireSource(current, operation);
    try {
      // Unlike the server, kubectl can't replace a missing field. A trial `remove` throws in that case.
      if (operation?.op === 'replace' && operation.path)
        applyJsonPatch(current, [{ ...operation, op: 'remove' }]);
      return applyJsonPatch(current, [operation]);
    } catch (error) {
      throw error instanceof PatchError
        ? new CommandError(describePatchError(operation, error.message))
        : error;
    }
  }, document);
}

const undecodable = (operation: unknown, why: string): string =>
  `invalid operation ${goJson(operation, '', true)}: failed to decode ${why}: missing value`;

/** Throws a CommandError if there's nothing at `from`. */
function requireSource(document: unknown, { op, from = '' }: PatchOperation): void {
  const has = (path: string): boolean => {
    try {
      if (path) applyJsonPatch(document, [{ op: 'remove', path }]);
      return true;
    } catch {
      return false;
    }
  };
  if (has(from)) return;
  const [, parent = '', key] = /^(.*)\/(.*)$/s.exec(from) ?? [];
  if (key === undefined || !has(parent))
    throw new CommandError(
      `${op} operation does not apply: doc is missing from path: ${from}: missing value`,
    );
  const place = op === 'move' ? `path: '${key}'` : `from: '${from}'`;
  throw new CommandError(`error in ${op} for ${place}: unable to get nonexistent key: ${key}: missing value`);
}

function describePatchError(operation: PatchOperation, message: string): string {
  if (message.startsWith('Unexpected'))
    return `invalid operation ${goJson(operation, '', true)}: unsupported operation`;
  if (message.startsWith('testing')) return `${message}: test failed`;
  const { op, path = '' } = operation;
  const last = String(path).split('/').at(-1);
  const isLast = message.endsWith(` ${last}`) && !message.startsWith('bad');
  if (!isLast || op === 'replace') {
    const shown = op === 'add' || op === 'remove' ? `"${path}"` : path;
    return `${op} operation does not apply: doc is missing ${isLast ? 'key' : 'path'}: ${shown}: missing value`;
  }
  const why = message.startsWith('invalid')
    ? `Unable to access invalid index: ${last}: invalid index referenced`
    : `unable to remove nonexistent key: ${last}: missing value`;
  return `error in ${op} for path: '${path}': ${why}`;
}
