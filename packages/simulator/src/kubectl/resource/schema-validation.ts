/**
 * kubectl's own check of an object's fields. It's only used for lists, because the server checks everything else.
 * Source: k8s.io/kube-openapi/pkg/util/proto/validation.
 */
import type { KubeObject } from '../../api/object.ts';
import { quote } from '../command-line/flags.ts';
import { Definitions, type OpenApiV2Schema } from '../explain/open-api-v2.ts';

interface FieldLocation {
  /** The value's path in the object, such as `Pod.spec.containers[0]`. */
  readonly path: string;
  /** Its schema's name in the OpenAPI document, such as `io.k8s.api.core.v1.PodSpec.containers`. */
  readonly name: string;
}

/**
 * Validates objects against an OpenAPI v2 document, and returns the errors. Skips kinds that it doesn't
 * define.
 */
export function schemaErrors(document: unknown, objects: readonly KubeObject[]): string[] {
  const definitions = new Definitions(document);
  return objects.flatMap((object) => {
    const name = definitions.nameOf(object.apiVersion, object.kind) ?? '';
    return [...validateValue(definitions, object, definitions.schema(name), { path: object.kind, name })];
  });
}

function* validateValue(
  definitions: Definitions,
  value: unknown,
  schema: OpenApiV2Schema | undefined,
  { path, name }: FieldLocation,
): Generator<string> {
  if (schema?.ref)
    return yield* validateValue(definitions, value, definitions.schema(schema.ref), {
      path,
      name: schema.ref,
    });
  if (!schema?.type && !schema?.properties) return;
  const error = (text: string): string => `ValidationError(${path}): ${text}`;
  const { type = 'object', properties, items, values, required } = schema;
  const [actual, expected] = [typeOf(value), type === 'object' ? 'map' : type];
  if (!isCompatibleType(actual, expected))
    return yield error(`invalid type for ${name}: got "${actual}", expected "${expected}"`);
  if (Array.isArray(value))
    for (const [index, item] of value.entries()) {
      const place = { path: `${path}[${index}]`, name };
      if (item === null) yield error(`unknown object type "nil" in ${place.path}`);
      else yield* validateValue(definitions, item, items, place);
    }
  if (actual !== 'map') return;
  const fields = value as Readonly<Record<string, unknown>>;
  for (const key of Object.keys(fields).sort()) {
    const place = { path: `${path}.${key}`, name: properties ? `${name}.${key}` : name };
    if (fields[key] === null) {
      if (!properties) yield `unknown object type "nil" in ${place.path}`;
    } else if (properties && !properties.has(key)) yield error(`unknown field ${quote(key)} in ${name}`);
    else yield* validateValue(definitions, fields[key], properties?.get(key) ?? values, place);
  }
  for (const key of required)
    if ((fields[key] ?? null) === null) yield error(`missing required field ${quote(key)} in ${name}`);
}

function typeOf(value: unknown): string {
  if (Array.isArray(value)) return 'array';
  if (typeof value === 'object') return 'map';
  return Number.isInteger(value) ? 'integer' : typeof value;
}

const isNumeric = (type: string): boolean => type === 'integer' || type === 'number';

/**
 * Whether a value's type is acceptable. Integers and numbers are interchangeable, and any scalar passes as a
 * string.
 */
const isCompatibleType = (actual: string, expected: string): boolean =>
  actual === expected ||
  (isNumeric(actual) && isNumeric(expected)) ||
  (expected === 'string' && actual !== 'map' && actual !== 'array');
