/**
 * Decodes the JSON of a webhook's response with Go's rules: null is an empty value, and a wrong type fails the
 * call. Source: k8s.io/api/admission/v1/types.go.
 */

import { DecodeError, decodeAs, jsonKind } from '../../api/go-json/go-decoder.ts';
import { goStruct } from '../../api/go-types/go-struct.ts';
import { isJsonObject } from '../../api/object.ts';
import type { PatchOperation } from '../../api/patch/json-patch.ts';
import type { ReviewResponse } from './hooks.ts';
import { CallFailed } from './webhook.ts';

const REVIEW = goStruct('v1.AdmissionReview', {
  response: goStruct('v1.AdmissionResponse', {
    allowed: 'bool',
    status: 'meta.Status',
    auditAnnotations: 'map[string]string',
    warnings: '[]string',
  }),
});

/** Decodes the `response` of an AdmissionReview, except for its uid and patch. Throws CallFailed. */
export function decodeResponse(response: unknown): ReviewResponse {
  if (response === undefined || response === null)
    throw new CallFailed('received invalid webhook response: webhook response was absent');
  try {
    const review = decodeAs(REVIEW, { response }).value as { response: Partial<ReviewResponse> };
    return { allowed: false, ...review.response };
  } catch (error) {
    throw error instanceof DecodeError ? new CallFailed(`failed to call webhook: ${error.message}`) : error;
  }
}

export const undecodablePatch = (why: string): CallFailed =>
  new CallFailed(`received undecodable patch in webhook response: ${why}`);

/** Checks that a patch is a list of objects. A null in the list only fails when it's applied. Throws CallFailed. */
export function decodeOperations(patch: unknown): readonly PatchOperation[] {
  const wrongType = (value: unknown, type: string): CallFailed =>
    undecodablePatch(`json: cannot unmarshal ${jsonKind(value)} into Go value of type jsonpatch.${type}`);
  const operations = patch ?? [];
  if (!Array.isArray(operations)) throw wrongType(patch, 'Patch');
  for (const operation of operations)
    if (operation !== null && !isJsonObject(operation)) throw wrongType(operation, 'Operation');
  return operations.map((operation) => operation ?? {});
}
