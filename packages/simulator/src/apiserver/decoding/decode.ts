/**
 * Decodes a body into an object of the expected kind, or throws a StatusError that says what's wrong.
 * Source: k8s.io/apimachinery/pkg/runtime/serializer/json/json.go; k8s.io/apiserver/pkg/endpoints/handlers/rest.go
 * `transformDecodeError`.
 */

import type { ApiRequest } from '../../api/client/client.ts';
import { utf8 } from '../../api/encoding/utf8.ts';
import { type Decoded, DecodeError, decodeAs } from '../../api/go-json/go-decoder.ts';
import { parseJson } from '../../api/go-json/json-text.ts';
import { ParseError } from '../../api/go-json/json-values.ts';
import { type GoType, goType, kindType, packageOf } from '../../api/go-types/go-types.ts';
import { groupVersion } from '../../api/group-version.ts';
import type { KubeObject } from '../../api/object.ts';
import { badRequest, StatusError } from '../../api/status.ts';
import type { ExpectedKind, Fail } from './codec.ts';
import { checkMediaType } from './media-type.ts';
import type { FieldValidation, WriteRequestOptions } from './options.ts';
import { normalizeDraft } from './shape.ts';
import {
  checkTypeMeta,
  describeUnknownConversion,
  refuseUnregistered,
  requireKind,
  unrecognizedBody,
  versionMismatch,
} from './wrong-kind.ts';

const BODY_BYTES_MAX = 3_145_728;

/** Returns the request's body as text, and serializes it first if it's a parsed JSON value. */
export const bodyText = ({ body, bodyText: text }: ApiRequest): string =>
  text ?? (body === undefined ? '' : JSON.stringify(body));

/** Throws a 413 if the body is too large. */
export function checkBodySize(request: ApiRequest): void {
  const body = request.bodyBytes ?? bodyText(request);
  // A string's UTF-8 size is at most `length * 3` bytes, so short bodies don't need to be measured.
  const mayBeLonger =
    typeof body === 'string' && body.length <= BODY_BYTES_MAX && body.length * 3 > BODY_BYTES_MAX;
  if ((mayBeLonger ? utf8(body) : body).length <= BODY_BYTES_MAX) return;
  const message = `Request entity too large: limit is ${BODY_BYTES_MAX}`;
  throw new StatusError(413, 'RequestEntityTooLarge', message);
}

/**
 * Decodes a request's body into a mutable object (`draft`), and reads the options in its query. Unknown and
 * duplicate fields cause a warning or an error, depending on `fieldValidation`. Throws a StatusError.
 */
export function decodeBody(
  request: ApiRequest,
  expected: ExpectedKind,
  readOptions: () => WriteRequestOptions,
  warnings: string[],
  read: BodyReader = readJson,
): { readonly draft: KubeObject; readonly options: WriteRequestOptions } {
  checkMediaType(request);
  checkBodySize(request);
  const options = readOptions();
  let body: ReturnType<BodyReader>;
  try {
    body = read(request);
    checkTypeMeta(body.value);
    if (expected.decodeCustomResource) requireKind(body.value, bodyText(request));
  } catch (error) {
    if (!(error instanceof ParseError || error instanceof DecodeError)) throw error;
    throw unrecognizedBody(expected, error.message, bodyText(request));
  }
  const { value, duplicates } = body;
  return { draft: decodeObject(value, expected, options.fieldValidation, warnings, duplicates), options };
}

/** Parses a body and reports its duplicate keys. Throws a ParseError. */
export type BodyReader = (request: ApiRequest) => {
  readonly value: unknown;
  readonly duplicates?: readonly string[];
};

function readJson(request: ApiRequest): ReturnType<BodyReader> {
  const { body, bodyText: text } = request;
  if (text === undefined && body !== undefined) return { value: body };
  try {
    return { value: parseJson(bodyText(request)) };
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    throw new ParseError(`couldn't get version/kind; json parse error: ${error.message}`);
  }
}

/** Decodes a JSON value whose kind and apiVersion are strings. Throws a StatusError on failure. */
export function decodeObject(
  value: unknown,
  expected: ExpectedKind,
  validation: FieldValidation,
  warnings: string[],
  duplicates: readonly string[] = [],
): KubeObject {
  const input = (value ?? {}) as Partial<KubeObject>;
  const actual = kindOf(input, expected);
  const fail = (why: string): never => {
    throw badRequest(
      `${actual.kind} in version "${actual.version}" cannot be handled as a ${expected.kind}: ${why}`,
    );
  };
  if (expected.decodeCustomResource)
    return expected.decodeCustomResource(input, validation, warnings, fail, duplicates);
  const type = registeredType(actual, expected);
  if (!type) return refuseUnregistered(actual, expected, fail);
  const decoded = decodeOrFail(type, input, fail);
  if (actual.kind !== expected.kind) fail(describeUnknownConversion(type, expected));
  const { strictErrors } = decoded;
  const yamlError = duplicates.length > 0 ? [`yaml: unmarshal errors:\n  ${duplicates.join('\n  ')}`] : [];
  const errors = [...yamlError, ...strictErrors];
  if (errors.length > 0 && validation === 'Strict') fail(`strict decoding error: ${errors.join(', ')}`);
  const draft = normalizeDraft(decoded.value as KubeObject, expected, type);
  if (validation === 'Warn') warnings.push(...duplicates, ...strictErrors);
  const accepted = actual.group === expected.group && expected.alsoVersions?.includes(actual.version);
  if (!accepted && groupVersion(actual) !== groupVersion(expected))
    throw versionMismatch(groupVersion(actual), expected);
  return draft;
}

/** Decodes a value as a Go type. Calls `fail` with Go's message if the value doesn't fit the type. */
export function decodeOrFail(type: GoType, value: unknown, fail: Fail): Decoded {
  try {
    return decodeAs(type, value);
  } catch (error) {
    if (error instanceof DecodeError) return fail(error.message);
    throw error;
  }
}

/** The group, version and kind that the object declares. Any part that it omits is taken from `expected`. */
export function kindOf({ kind, apiVersion }: Partial<KubeObject>, expected: ExpectedKind): ExpectedKind {
  const [first = '', second] = (apiVersion ?? '').split('/');
  const [group, version] = second === undefined ? ['', first] : [first, second];
  const resolved =
    version === '' && (group === '' || group === expected.group) ? expected : { group, version };
  return { group: resolved.group, version: resolved.version, kind: kind || expected.kind };
}

/** Returns the Go type for a group, version and kind, or undefined if the server doesn't know it. */
export function registeredType(actual: ExpectedKind, expected: ExpectedKind): GoType | undefined {
  const { group, version, kind } = actual;
  if (![expected.version, 'v1', ...(expected.alsoVersions ?? [])].includes(version)) return undefined;
  if (packageOf(group, version) === undefined) return undefined;
  const type = kindType(group, kind, version);
  if (type) return type;
  if (kind.endsWith('List') && kindType(group, kind.slice(0, -4), version))
    return { ...goType('meta.List'), name: `v1.${kind}` };
  return universalKinds.has(kind) ? { ...goType(`meta.${kind}`), name: `v1.${kind}` } : undefined;
}

/** Kinds that exist in every group and version. */
const universalKinds = new Set([
  'Status',
  'List',
  'APIGroup',
  'APIResourceList',
  'DeleteOptions',
  'ListOptions',
]);
