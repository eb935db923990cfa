/**
 * The CEL types `Object{…}` and `JSONPatch{…}`, in which mutating policies describe their changes.
 * Source: k8s.io/apiserver/pkg/cel/mutation and pkg/cel/library/jsonpatch.go, 1.36.4.
 */

import { type CelType, DYN, STRING, structType } from '../cel-type.ts';
import type { StructTypes } from '../environment.ts';
import { type Overload, overload } from '../overload.ts';
import { CelError, CelMap, type CelValue, formatForError } from '../values.ts';

const isObject = (name: string): boolean => name === 'Object' || name.startsWith('Object.');
const patchFields: Readonly<Record<string, CelType>> = { op: STRING, from: STRING, path: STRING, value: DYN };

/** The type of an unknown JSONPatch field. No value has this type. */
const NO_TYPE = structType('');

export const patchTypes: StructTypes = {
  has: (name) => isObject(name) || name === 'JSONPatch',
  field: (type, field) => (isObject(type) ? DYN : (patchFields[field] ?? NO_TYPE)),
  make(type, fields) {
    if (type === 'JSONPatch')
      for (const name of ['op', 'path', 'from']) {
        const value = fields.get(name);
        if (value !== undefined && typeof value !== 'string')
          return new CelError(`unexpected type ${goType(value)} for JSONPatchType '${name}' field`);
      }
    return new CelMap(
      {
        size: fields.size,
        keys: () => fields.keys(),
        get: (key) => (typeof key === 'string' ? fields.get(key) : undefined),
      },
      structType(type),
    );
  },
};

export const jsonPatch: readonly Overload[] = [
  overload('string_jsonpatch_escapeKey_string', 'jsonpatch.escapeKey(string): string', (key: string) =>
    key.replaceAll('~', '~0').replaceAll('/', '~1'),
  ),
];

const goType = (value: CelValue): string =>
  typeof value === 'bigint' ? 'int64' : typeof value === 'number' ? 'float64' : typeof value;

/**
 * Returns an error for each object whose type name isn't its path, such as a `spec` that's not `Object.spec`.
 */
export function typeNameErrors(value: CelValue, path: string): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((each: CelValue) => typeNameErrors(each, path));
  if (!(value instanceof CelMap)) return [];
  const { type } = value;
  const isStruct = type.kind === 'struct';
  const inner = value
    .pairs()
    .flatMap(([key, each]) => typeNameErrors(each, isStruct ? `${path}.${formatForError(key)}` : path));
  if (!isStruct || type.name === path) return inner;
  const message = `unexpected type name "${type.name}", expected "${path}", which matches field name path from root Object type`;
  return [message, ...inner];
}

/**
 * Converts a CEL value to JSON. An error becomes undefined, and other types that JSON lacks become strings.
 */
export function toJson(value: CelValue): unknown {
  if (typeof value === 'bigint') return Number(value);
  if (value === null || typeof value !== 'object') return value;
  if (Array.isArray(value)) return value.map(toJson);
  if (value instanceof CelMap)
    return Object.fromEntries(value.pairs().map(([key, each]) => [formatForError(key), toJson(each)]));
  return value instanceof CelError ? undefined : formatForError(value);
}
