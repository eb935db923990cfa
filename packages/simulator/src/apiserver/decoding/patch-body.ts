/**
 * Decodes the body of a PATCH request, and the object that results from it.
 * Source: k8s.io/apiserver/pkg/endpoints/handlers/patch.go.
 */
import '../../api/go-types/other-tables.ts';
import type { ApiRequest, PatchType } from '../../api/client/client.ts';
import { goQuote } from '../../api/encoding/go-quote.ts';
import { goText } from '../../api/encoding/go-values.ts';
import { DecodeError, decodeAs, jsonKind } from '../../api/go-json/go-decoder.ts';
import { parseJson } from '../../api/go-json/json-text.ts';
import { entriesOf, NumberText, ParseError } from '../../api/go-json/json-values.ts';
import { goStruct } from '../../api/go-types/go-struct.ts';
import { type GoType, kindType } from '../../api/go-types/go-types.ts';
import type { KubeObject } from '../../api/object.ts';
import { badRequest, invalid, StatusError } from '../../api/status.ts';
import type { ExpectedKind, PatchCodec, RequestPatch } from './codec.ts';
import { bodyText, decodeOrFail, kindOf, registeredType } from './decode.ts';
import { duplicateFields } from './duplicate-fields.ts';
import { unstructuredError } from './from-unstructured.ts';
import type { WriteRequestOptions } from './options.ts';
import { normalizeDraft } from './shape.ts';
import { describeUnknownConversion, describeUnregisteredKind } from './wrong-kind.ts';

export const goPatchCodec: PatchCodec = { patchBody, decodePatched: decodePatchedObject };

/** Parses the patch, and checks that it has the right shape for its type. */
function patchBody(request: ApiRequest, type: PatchType): unknown {
  const strategic = type === 'application/strategic-merge-patch+json';
  const fail = (why: string): never => {
    throw badRequest(strategic ? why : `error decoding patch: ${why}`);
  };
  const list = type === 'application/json-patch+json';
  let body = request.body;
  try {
    if (request.bodyText !== undefined || body === undefined) body = parseJson(bodyText(request));
    if (list) checkOperations(body);
  } catch (error) {
    if (error instanceof ParseError || error instanceof DecodeError) fail(error.message);
    throw error;
  }
  if (!list && body !== null && jsonKind(body) !== 'object')
    fail(`json: cannot unmarshal ${jsonKind(body)} into Go value of type map[string]interface {}`);
  if (body === null && type === 'application/merge-patch+json') throw badRequest('Invalid JSON Patch');
  if (strategic && request.bodyText !== undefined) normalizeNumbers(body);
  // Go reads null as a list of no operations.
  return list ? (body ?? []) : body;
}

/** Converts numbers such as `3.0` to `3`. It changes the value in place, so that duplicate fields can still be found. */
function normalizeNumbers(value: unknown): void {
  if (typeof value !== 'object' || value === null) return;
  for (const [key, item] of Object.entries(value)) {
    if (item instanceof NumberText) Reflect.set(value, key, Number(item.text));
    else normalizeNumbers(item);
  }
}

const operationFields = ['op', 'path', 'from', 'value'];

/** Returns errors for unknown and duplicate fields in the patch itself, as opposed to the patched object. */
function strictErrorsOf({ type, body }: RequestPatch): readonly string[] {
  if (type !== 'application/json-patch+json') return duplicateFields(body, '');
  return (body as readonly (object | null)[]).flatMap((operation, i) => {
    const names = entriesOf(operation ?? {}).map(([name]) => name);
    return names.flatMap((name, at) => {
      const error = !operationFields.includes(name) ? 'unknown' : names.indexOf(name) < at && 'duplicate';
      return error ? `json patch ${error} field ${goQuote(`[${i}].${name}`)}` : [];
    });
  });
}

const OPERATIONS_MAX = 10_000;
const OPERATION = goStruct('handlers.jsonPatchOp', { op: 'string', path: 'string', from: 'string' });
const JSON_PATCH: GoType = { kind: 'list', name: '[]handlers.jsonPatchOp', item: OPERATION };

function checkOperations(body: unknown): void {
  const operations = decodeAs(JSON_PATCH, body ?? []).value as readonly unknown[];
  if (operations.length <= OPERATIONS_MAX) return;
  const why = `The allowed maximum operations in a JSON patch is ${OPERATIONS_MAX}, got ${operations.length}`;
  throw new StatusError(413, 'RequestEntityTooLarge', `Request entity too large: ${why}`);
}

/** Decodes the patched object, and checks it against its kind's type. */
function decodePatchedObject(
  patched: unknown,
  { type, body }: RequestPatch,
  resource: ExpectedKind,
  { fieldValidation }: WriteRequestOptions,
  warn: (texts: readonly string[]) => void,
): KubeObject {
  const goType = kindType(resource.group, resource.kind, resource.version);
  const isStrategic = type === 'application/strategic-merge-patch+json';
  const fail = (why: string): never => {
    const value = isStrategic ? goText(body) : JSON.stringify(patched);
    const message = `Invalid value: ${JSON.stringify(value)}: ${why}`;
    throw invalid({ group: '', kind: '' }, '', [{ reason: 'FieldValueInvalid', message, field: 'patch' }]);
  };
  if (!goType) {
    const warnings: string[] = [];
    const customResource = resource.decodeCustomResource?.(
      patched as KubeObject,
      fieldValidation,
      warnings,
      fail,
      [],
    );
    warn(warnings);
    return normalizeDraft(customResource ?? (patched as KubeObject), resource, goType);
  }
  const error = isStrategic ? unstructuredError(goType, patched) : undefined;
  if (error !== undefined) return fail(error);
  const decoded = decodeOrFail(goType, patched, fail);
  const other = isStrategic ? undefined : otherKindError(patched, resource);
  if (other !== undefined) fail(other);
  const strictErrors = [...new Set([...strictErrorsOf({ type, body }), ...decoded.strictErrors])];
  if (strictErrors.length > 0 && fieldValidation === 'Strict')
    fail(`strict decoding error: ${strictErrors.join(', ')}`);
  if (fieldValidation === 'Warn') warn(strictErrors);
  return normalizeDraft(decoded.value as KubeObject, resource, goType);
}

/** Returns an error if the patch has changed the object's kind or version. */
function otherKindError(patched: unknown, expected: ExpectedKind): string | undefined {
  const actual = kindOf(patched as Partial<KubeObject>, expected);
  const type = registeredType(actual, expected);
  if (!type) return describeUnregisteredKind(actual, expected);
  return actual.kind === expected.kind ? undefined : describeUnknownConversion(type, expected);
}
