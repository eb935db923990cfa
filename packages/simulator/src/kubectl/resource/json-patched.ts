/**
 * Applies a JSON patch on the client, with the error messages of kubectl's library.
 * Source: gopkg.in/evanphx/json-patch.v4.
 */

import { jsonKind } from '../../api/go-json/go-decoder.ts';
import { applyJsonPatch, type PatchOperation } from '../../api/patch/json-patch.ts';
import { patchError } from '../../api/patch/operation-error.ts';
import { PatchError } from '../../api/patch/patch-error.ts';
import { CommandError } from '../errors/errors.ts';

export function applyClientJsonPatch(document: unknown, operations: unknown): unknown {
  if (operations === null) return document;
  if (!Array.isArray(operations))
    throw new CommandError(
      `json: cannot unmarshal ${jsonKind(operations)} into Go value of type jsonpatch.Patch`,
    );
  const nonObjectIndex = operations.findIndex((each) => each !== null && jsonKind(each) !== 'object');
  if (nonObjectIndex >= 0)
    throw new CommandError(
      `json: cannot unmarshal ${jsonKind(operations[nonObjectIndex])} into Go value of type jsonpatch.Operation`,
    );
  return operations.reduce((current, operation: PatchOperation | null) => {
    try {
      return applyJsonPatch(current, [operation]);
    } catch (error) {
      throw error instanceof PatchError ? new CommandError(patchError(current, operation)) : error;
    }
  }, document);
}
