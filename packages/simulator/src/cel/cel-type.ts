/**
 * Represents, parses and formats CEL types. Source: common/types/types.go, checker/format.go, cel-go 0.26.0.
 */

export type CelKind =
  | 'bool'
  | 'bytes'
  | 'double'
  | 'duration'
  | 'dyn'
  | 'error'
  | 'int'
  | 'list'
  | 'map'
  | 'null'
  /** A library's type that has parameters, such as `optional_type`. */
  | 'opaque'
  /** A type parameter, such as the `T` in `list(T)`, or a type that hasn't been inferred yet. */
  | 'param'
  | 'string'
  /** A type with fields, or one with only methods, such as `kubernetes.Quantity`. */
  | 'struct'
  | 'timestamp'
  | 'type'
  | 'uint';

export interface CelType {
  readonly kind: CelKind;
  /** The name that `type(x)` returns, such as `google.protobuf.Timestamp` or `null_type`. */
  readonly name: string;
  readonly parameters: readonly CelType[];
}

const plain = (kind: CelKind, name: string = kind): CelType => ({ kind, name, parameters: [] });

export const BOOL = plain('bool');
export const BYTES = plain('bytes');
export const DOUBLE = plain('double');
export const DURATION = plain('duration', 'google.protobuf.Duration');
export const DYN = plain('dyn');
export const ERROR = plain('error', '!error!');
export const INT = plain('int');
export const NULL = plain('null', 'null_type');
export const STRING = plain('string');
export const TIMESTAMP = plain('timestamp', 'google.protobuf.Timestamp');
export const TYPE = plain('type');
export const UINT = plain('uint');

export const listType = (element: CelType): CelType => ({ ...plain('list'), parameters: [element] });
export const mapType = (key: CelType, value: CelType): CelType => ({
  ...plain('map'),
  parameters: [key, value],
});
export const optionalType = (value: CelType): CelType => ({
  kind: 'opaque',
  name: 'optional_type',
  parameters: [value],
});
export const structType = (name: string): CelType => plain('struct', name);
export const paramType = (name: string): CelType => plain('param', name);
export const typeType = (of: CelType): CelType => ({ ...TYPE, parameters: [of] });

/** The identifiers that name a type in an expression, such as the `int` in `type(x) == int`. */
export const namedTypes: Readonly<Record<string, CelType>> = {
  bool: BOOL,
  bytes: BYTES,
  double: DOUBLE,
  int: INT,
  list: listType(DYN),
  map: mapType(DYN, DYN),
  null_type: NULL,
  optional_type: optionalType(DYN),
  string: STRING,
  type: TYPE,
  uint: UINT,
  'google.protobuf.Timestamp': TIMESTAMP,
  'google.protobuf.Duration': DURATION,
  'net.IP': structType('net.IP'),
  'net.CIDR': structType('net.CIDR'),
};

/** A type as the checker's messages print it, such as `map(string, timestamp)`. */
export function formatType({ kind, name, parameters }: CelType): string {
  if (kind === 'duration' || kind === 'null' || kind === 'timestamp') return kind;
  return parameters.length === 0 ? name : `${name}(${parameters.map(formatType).join(', ')})`;
}

/** Formats a type with its full name, as Go does: `google.protobuf.Timestamp` instead of `timestamp`. */
export function formatFullTypeName(type: CelType): string {
  if (type.parameters.length === 0) return type.name;
  return `${type.name}(${type.parameters.map(formatFullTypeName).join(', ')})`;
}

const simpleTypes = [BOOL, BYTES, DOUBLE, DURATION, DYN, INT, NULL, STRING, TIMESTAMP, UINT];

/** Parses a type such as `map(K, list(int))`. A single capital letter is a type parameter. */
export function parseType(text: string): CelType {
  const { type, rest } = parseLeadingType(text);
  if (rest !== '') throw new Error(`not a type: ${text}`);
  return type;
}

function parseLeadingType(text: string): { type: CelType; rest: string } {
  const [name = ''] = /^[\w.]+/.exec(text) ?? [];
  let rest = text.slice(name.length);
  const parameters: CelType[] = [];
  if (rest.startsWith('(')) {
    do {
      const parameter = parseLeadingType(rest.slice(1).trimStart());
      parameters.push(parameter.type);
      rest = parameter.rest;
    } while (rest.startsWith(','));
    rest = rest.slice(1);
  }
  return { type: typeNamed(name, parameters), rest };
}

function typeNamed(name: string, parameters: readonly CelType[]): CelType {
  const known = simpleTypes.find(({ kind }) => kind === name);
  if (known) return known;
  if (/^[A-Z]$/.test(name)) return paramType(name);
  const kind = name === 'list' || name === 'map' || name === 'type' ? name : 'opaque';
  return name.includes('.') ? structType(name) : { kind, name, parameters };
}

export function isSameType(a: CelType, b: CelType): boolean {
  return (
    a.kind === b.kind &&
    a.name === b.name &&
    a.parameters.length === b.parameters.length &&
    a.parameters.every((parameter, index) => isSameType(parameter, b.parameters[index] as CelType))
  );
}
