/**
 * Converts a custom resource's schema to OpenAPI v2. Rules that v2 can't express are dropped, so that
 * kubectl's validation doesn't reject valid objects.
 * Source: k8s.io/apiextensions-apiserver/pkg/controller/openapi/v2.
 */

import { isJsonObject } from '../../api/object.ts';
import { itemsOf, type Json, keepsUnknown, type Schema } from '../custom-resources/schema.ts';

export function toOpenApiV2Schema(schema: Schema): Schema {
  const { properties, additionalProperties, nullable, type } = schema;
  const result: Json = { ...schema };
  const items = itemsOf(schema);
  const values = isJsonObject(additionalProperties) ? (additionalProperties as Schema) : undefined;
  if (items) result['items'] = toOpenApiV2Schema(items);
  if (values) result['additionalProperties'] = toOpenApiV2Schema(values);
  if (properties)
    result['properties'] = Object.fromEntries(
      Object.entries(properties).map(([name, property]) => [name, toOpenApiV2Schema(property)]),
    );
  const required = schema.required?.filter((name) => !(properties?.[name] ?? values)?.nullable) ?? [];
  const isUntyped = nullable || (keepsUnknown(schema) && (type === 'object' || type === 'array'));
  for (const key of ['allOf', 'oneOf', 'anyOf', 'not', 'nullable', 'required']) delete result[key];
  if (isUntyped) for (const key of ['type', 'items', 'properties']) delete result[key];
  return { ...result, ...(required.length > 0 && { required }) };
}
