/** A JSON patch that kubectl applies itself, with the errors of its library. Source: gopkg.in/evanphx/json-patch.v4. */

import { jsonKind } from '../api/go-json/go-decoder.ts';
import { goJson } from '../api/go-values.ts';
import { applyJsonPatch, type PatchOperation } from '../api/json-patch.ts';
import { PatchError } from '../api/patch-error.ts';
import { CommandError } from './errors.ts';

export function jsonPatched(document: unknown, operations: unknown): unknown {
  if (!Array.isArray(operations))
    throw new CommandError(
      `json: cannot unmarshal ${jsonKind(operations)} into Go value of type jsonpatch.Patch`,
    );
  return operations.reduce((current, operation: PatchOperation) => {
    try {
      // Unlike the server, kubectl only replaces what's there.
      if (operation?.op === 'replace' && operation.path)
        applyJsonPatch(current, [{ ...operation, op: 'remove' }]);
      return applyJsonPatch(current, [operation]);
    } catch (error) {
      throw error instanceof PatchError ? new CommandError(wordsFor(operation, error.message)) : error;
    }
  }, document);
}

function wordsFor(operation: PatchOperation, message: string): string {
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
