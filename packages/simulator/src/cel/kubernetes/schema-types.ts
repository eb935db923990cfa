/**
 * Derives the CEL types of API objects from their OpenAPI schemas.
 * Source: k8s.io/apiserver/pkg/cel/common/schemas.go, pkg/cel/escaping.go, 1.36.4.
 */
import {
  BOOL,
  BYTES,
  type CelType,
  DOUBLE,
  DURATION,
  DYN,
  INT,
  listType,
  mapType,
  STRING,
  structType,
  TIMESTAMP,
} from '../cel-type.ts';
import type { Environment, StructTypes } from '../environment.ts';
import { type AdmissionEnvironmentOptions, admissionEnvironment } from './admission-environment.ts';

export interface OpenApiSchema {
  readonly $ref?: string;
  /** A wrapper around a `$ref`, which Kubernetes uses to give the reference its own description. */
  readonly allOf?: readonly OpenApiSchema[];
  readonly type?: string;
  readonly format?: string;
  readonly items?: OpenApiSchema;
  readonly properties?: Readonly<Record<string, OpenApiSchema>>;
  readonly additionalProperties?: OpenApiSchema | boolean;
  readonly 'x-kubernetes-int-or-string'?: boolean;
}

const formats: Readonly<Record<string, CelType>> = {
  byte: BYTES,
  date: TIMESTAMP,
  'date-time': TIMESTAMP,
  duration: DURATION,
};
const plainTypes: Readonly<Record<string, CelType>> = { boolean: BOOL, integer: INT, number: DOUBLE };

const isIntOrString = (schema: OpenApiSchema): boolean =>
  schema.format === 'int-or-string' || schema['x-kubernetes-int-or-string'] === true;

export class SchemaTypes {
  /** The schemas that a `$ref` can point to, by name. */
  readonly #definitions: Readonly<Record<string, OpenApiSchema>>;
  readonly #structs = new Map<string, OpenApiSchema>();

  constructor(definitions: Readonly<Record<string, OpenApiSchema>>) {
    this.#definitions = definitions;
  }

  has(struct: string): boolean {
    return this.#structs.has(struct);
  }

  field(struct: string, field: string): CelType | undefined {
    const { properties = {} } = this.#structs.get(struct) ?? {};
    const name = Object.keys(properties).find(
      (each) => escapeFieldName(each) === (keywords.has(field) ? escapeFieldName(field) : field),
    );
    const schema = name === undefined ? undefined : properties[name];
    return schema && this.#hasType(schema) ? this.typeOf(`${struct}.${field}`, schema) : undefined;
  }

  /**
   * Whether a schema, or its items or values, declares a type. A Quantity doesn't, because it can be a string
   * or a number. So the real type checker reports a field such as `limits` as undefined.
   */
  #hasType(schemaOrRef: OpenApiSchema): boolean {
    const schema = this.#resolveRef(schemaOrRef);
    const inner = schema.items ?? schema.additionalProperties;
    return typeof inner === 'object' ? this.#hasType(inner) : Boolean(schema.type) || isIntOrString(schema);
  }

  /** Converts a schema to a CEL type. If that's a struct, it's registered as `name`. */
  typeOf(name: string, schemaOrRef: OpenApiSchema): CelType {
    const schema = this.#resolveRef(schemaOrRef);
    const { type = '', format = '', items, additionalProperties } = schema;
    if (isIntOrString(schema)) return DYN;
    if (type === 'array') return listType(items ? this.typeOf(`${name}.@idx`, items) : DYN);
    if (type === 'string') return formats[format] ?? STRING;
    if (type !== 'object') return plainTypes[type] ?? DYN;
    if (typeof additionalProperties === 'object')
      return mapType(STRING, this.typeOf(`${name}.@elem`, additionalProperties));
    this.#structs.set(name, schema);
    return structType(name);
  }

  #resolveRef(schema: OpenApiSchema): OpenApiSchema {
    const reference = schema.$ref ?? schema.allOf?.find(({ $ref }) => $ref)?.$ref;
    return (reference && this.#definitions[reference.replace('#/components/schemas/', '')]) || schema;
  }
}

const keywords = new Set(
  'true false null in as break const continue else for function if import let loop package namespace return var void while'.split(
    ' ',
  ),
);
const escapeNames: Readonly<Record<string, string>> = {
  __: 'underscores',
  '.': 'dot',
  '-': 'dash',
  '/': 'slash',
};

/** Escapes a field name for use in CEL. For example, `x-y` becomes `x__dash__y`. */
const escapeFieldName = (name: string): string =>
  keywords.has(name) ? `__${name}__` : name.replace(/__|[./-]/g, (sign) => `__${escapeNames[sign]}__`);

/**
 * Builds an admission environment in which `object`, `oldObject` and `params` have these types, not `dyn`.
 */
export function typedEnvironment(
  options: AdmissionEnvironmentOptions,
  types: readonly SchemaTypes[],
  object: CelType,
  params?: CelType,
): Environment {
  const base = admissionEnvironment(options);
  const typed = (struct: string): SchemaTypes | undefined => types.find((each) => each.has(struct));
  const structs: StructTypes = {
    has: (name) => typed(name) !== undefined || base.structs.has(name),
    field: (name, field) => (typed(name) ?? base.structs).field(name, field),
    make: base.structs.make,
  };
  const variables = new Map([...base.variables, ['object', object], ['oldObject', object]]);
  if (params) variables.set('params', params);
  return { ...base, variables, structs };
}
