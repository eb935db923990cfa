/**
 * Converts a custom resource's schema to a GoType, so that field managers and server-side apply can treat it
 * like a built-in kind.
 * Source: k8s.io/apiextensions-apiserver/pkg/controller/openapi/builder, kube-openapi pkg/schemaconv.
 */
import { type GoField, type GoType, goType } from '../../api/go-types/go-types.ts';
import { deduced } from '../managed-fields/schema.ts';
import { additionalOf, itemsOf, keepsUnknown, type Schema } from './schema.ts';

const any: GoType = { kind: 'any', name: 'any' };

export function customType(kind: string, schema: Schema): GoType {
  const fields = new Map<string, GoField>([
    ['kind', fieldOf('kind', { type: 'string' })],
    ['apiVersion', fieldOf('apiVersion', { type: 'string' })],
    ['metadata', { ...fieldOf('metadata', {}), type: goType('meta.ObjectMeta') }],
  ]);
  for (const [name, property] of Object.entries(schema.properties ?? {}))
    if (!fields.has(name)) fields.set(name, fieldOf(name, property));
  return { kind: 'struct', name: kind, fields, others: othersOf(schema), atomic: false };
}

const othersOf = (schema: Schema): GoType | undefined =>
  keepsUnknown(schema) || schema.additionalProperties === true || schema['x-kubernetes-embedded-resource']
    ? deduced
    : undefined;

function fieldOf(name: string, schema: Schema): GoField {
  const listType = schema['x-kubernetes-list-type'];
  const keys =
    listType === 'map' ? schema['x-kubernetes-list-map-keys'] : listType === 'set' ? [] : undefined;
  return {
    name,
    type: typeOf(schema),
    pointer: true,
    always: false,
    omitZero: false,
    embedded: [],
    mergeKey: undefined,
    listMapKeys: keys,
    atomic: schema['x-kubernetes-map-type'] === 'atomic' ? true : undefined,
    initial: typeof schema.default === 'string' ? schema.default : undefined,
  };
}

function typeOf(schema: Schema): GoType {
  const items = itemsOf(schema);
  if (schema.type === 'array' && items) return { kind: 'list', name: '[]any', item: typeOf(items) };
  if (schema.type !== 'object') return othersOf(schema) ?? any;
  const additional = additionalOf(schema);
  if (additional && !schema.properties)
    return { kind: 'map', name: 'map[string]any', value: typeOf(additional) };
  if (!schema.properties) return deduced;
  const fields = Object.entries(schema.properties).map(
    ([name, property]) => [name, fieldOf(name, property)] as const,
  );
  return { kind: 'struct', name: 'object', fields: new Map(fields), others: othersOf(schema), atomic: false };
}
