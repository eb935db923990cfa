/**
 * Builds the OpenAPI v2 document for the whole API, which older Kubernetes clients read.
 * Source: k8s.io/kube-openapi/pkg/{builder,openapiconv}.
 */

import { base64OfBytes } from '../../api/encoding/base64.ts';
import { utf8 } from '../../api/encoding/utf8.ts';
import type { GroupVersionKind } from '../../api/group-version.ts';
import { KUBERNETES_RELEASE } from '../../api/kubernetes-version.ts';
import type { Json } from './messages.ts';
import { codeNames, type Operation, type Parameter, type Path } from './operations.ts';
import { PREFIX, type Schema, type Schemas } from './schemas.ts';

const DEFINITIONS = '#/definitions/';

export function buildV2Document(paths: readonly Path[], schemas: Schemas): Json {
  const shared = new Map<string, Json>();
  const items = [...paths]
    .sort((one, other) => (one.path < other.path ? -1 : 1))
    .map((path) => [path.path, itemOf(path, shared)]);
  const description = 'Bearer Token authentication';
  return {
    swagger: '2.0',
    info: { title: 'Kubernetes', version: KUBERNETES_RELEASE },
    paths: Object.fromEntries(items),
    definitions: Object.fromEntries([...schemas].map(([name, schema]) => [name, inVersion2(schema)])),
    parameters: Object.fromEntries([...shared].sort(([one], [other]) => (one < other ? -1 : 1))),
    securityDefinitions: {
      BearerToken: { type: 'apiKey', name: 'authorization', in: 'header', description },
    },
    security: [{ BearerToken: [] }],
  };
}

function itemOf({ operations, parameters }: Path, shared: Map<string, Json>): Json {
  return {
    ...Object.fromEntries(operations.map((operation) => [operation.method, operationOf(operation, shared)])),
    ...(parameters.length > 0 && { parameters: parameters.map((each) => parameterOf(each, shared)) }),
  };
}

function operationOf(operation: Operation, shared: Map<string, Json>): Json {
  const { tag, description, id, parameters, body, consumes, produces, answer, codes, action, kind } =
    operation;
  const schema = answer === undefined ? { type: 'string' } : { $ref: DEFINITIONS + answer };
  const all = [
    ...(body ? [bodyOf(body, shared)] : []),
    ...parameters.map((parameter) => parameterOf(parameter, shared)),
  ];
  return {
    description,
    ...(consumes.length > 0 && { consumes }),
    ...{ produces, schemes: ['https'], tags: [tag], operationId: id },
    ...(all.length > 0 && { parameters: all }),
    responses: {
      ...Object.fromEntries(codes.map((code) => [code, { description: codeNames[code], schema }])),
      401: { description: 'Unauthorized' },
    },
    ...(action && { 'x-kubernetes-action': action }),
    ...(kind && { 'x-kubernetes-group-version-kind': inOrder(kind) }),
  };
}

/**
 * Orders the keys as a real server does. kube-aggregator, which serves APIServices, uses a different order.
 */
const inOrder = ({ group, version, kind }: GroupVersionKind): GroupVersionKind =>
  group === 'apiregistration.k8s.io' ? { group, version, kind } : { group, kind, version };

function bodyOf({ type, required }: NonNullable<Operation['body']>, shared: Map<string, Json>): Json {
  const schema = { $ref: DEFINITIONS + type };
  const parameter = { name: 'body', in: 'body', ...(required && { required }), schema };
  return type.startsWith('io.k8s.apimachinery') ? referTo(parameter, shared) : parameter;
}

function parameterOf({ name, in: place, description, type }: Parameter, shared: Map<string, Json>): Json {
  const required = place === 'path' && { required: true };
  const parameter = { uniqueItems: true, type, description, name, in: place, ...required };
  // Clients expect dryRun and fieldValidation inline, and `name` has a different description each time.
  return ['dryRun', 'fieldValidation', 'name'].includes(name) ? parameter : referTo(parameter, shared);
}

/** Stores a common parameter once, under its name and hash, and returns a reference to it. */
function referTo(parameter: Json & { readonly name: string }, shared: Map<string, Json>): Json {
  const text = JSON.stringify(parameter);
  let key = keys.get(text);
  if (!key) {
    const escaped = text.replace(/[<>&]/g, (character) => `\\u00${character.charCodeAt(0).toString(16)}`);
    key = `${parameter.name}-${hashOf(escaped)}`;
    keys.set(text, key);
  }
  shared.set(key, parameter);
  return { $ref: `#/parameters/${key}` };
}

const keys = new Map<string, string>();

/** Six bytes of the 64-bit FNV-1 hash. */
function hashOf(text: string): string {
  let hash = 0xcbf29ce484222325n;
  for (const byte of utf8(text)) hash = BigInt.asUintN(64, hash * 0x100000001b3n) ^ BigInt(byte);
  const bytes = Array.from({ length: 6 }, (_, index) => Number((hash >> BigInt(56 - 8 * index)) & 0xffn));
  return base64OfBytes(bytes).replaceAll('+', '-').replaceAll('/', '_');
}

/** Converts a v3 schema to v2. Drops `default`, and replaces `oneOf` with the type `string`. */
function inVersion2(schema: Schema): Schema {
  const entries = Object.entries(schema).flatMap(([key, value]): [string, unknown][] => {
    if (key === 'default') return [];
    if (key === 'oneOf') return [['type', 'string']];
    if (key === '$ref') return [[key, DEFINITIONS + (value as string).slice(PREFIX.length)]];
    if (key === 'allOf') return Object.entries(inVersion2((value as readonly Schema[])[0] as Schema));
    if (key === 'items' || key === 'additionalProperties')
      return [[key, typeof value === 'object' ? inVersion2(value as Schema) : value]];
    if (key !== 'properties') return [[key, value]];
    const properties = Object.entries(value as Readonly<Record<string, Schema>>);
    return [[key, Object.fromEntries(properties.map(([name, property]) => [name, inVersion2(property)]))]];
  });
  return Object.fromEntries(entries);
}
