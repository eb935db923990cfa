/**
 * The types of an API's objects, from their OpenAPI schemas. Source: k8s.io/apiserver/pkg/cel/common/schemas.go,
 * pkg/cel/escaping.go, 1.36.4.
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
  /** A reference that has a description of its own. */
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
  /** By the names that the schemas have in references. */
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
      (each) => escaped(each) === (keywords.has(field) ? escaped(field) : field),
    );
    const schema = name === undefined ? undefined : properties[name];
    return schema && this.#hasType(schema) ? this.typeOf(`${struct}.${field}`, schema) : undefined;
  }

  /** A Quantity is a text or a number, so it has no type. The real check then calls a field such as `limits` undefined. */
  #hasType(given: OpenApiSchema): boolean {
    const schema = this.#resolved(given);
    const inner = schema.items ?? schema.additionalProperties;
    return typeof inner === 'object' ? this.#hasType(inner) : Boolean(schema.type) || isIntOrString(schema);
  }

  /** @param name the type's name, if it's one with fields */
  typeOf(name: string, given: OpenApiSchema): CelType {
    const schema = this.#resolved(given);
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

  #resolved(schema: OpenApiSchema): OpenApiSchema {
    const reference = schema.$ref ?? schema.allOf?.find(({ $ref }) => $ref)?.$ref;
    return (reference && this.#definitions[reference.replace('#/components/schemas/', '')]) || schema;
  }
}

const keywords = new Set(
  'true false null in as break const continue else for function if import let loop package namespace return var void while'.split(
    ' ',
  ),
);
const signs: Readonly<Record<string, string>> = { __: 'underscores', '.': 'dot', '-': 'dash', '/': 'slash' };

/** A field's name as expressions have it, such as `x__dash__y`. */
const escaped = (name: string): string =>
  keywords.has(name) ? `__${name}__` : name.replace(/__|[./-]/g, (sign) => `__${signs[sign]}__`);

/** What a policy's expressions may name if the types of the object and the parameter are known. */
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
