/**
 * Decodes a JSON value the way Go decodes it into a struct. It checks types, and drops unknown fields and empty
 * `omitempty` fields. Source: sigs.k8s.io/json, a strict and case-sensitive version of encoding/json.
 */

import { goQuote } from '../encoding/go-quote.ts';
import type { GoField, GoStruct, GoType } from '../go-types/go-types.ts';
import { DecodeError } from './decode-error.ts';
import { zeroOf } from './go-printer.ts';
import { entriesOf, NumberText } from './json-values.ts';
import { readBase64, readQuantity, readTime } from './own-forms.ts';

export { DecodeError };

export interface Decoded {
  readonly value: unknown;
  /** Errors for unknown and duplicate fields, in the order in which the fields appear. */
  readonly strictErrors: readonly string[];
}

const STRICT_ERRORS_MAX = 100;
const INT64_ROUNDED = 0x8000_0000_0000_0000;

/**
 * Decodes a value as the given Go type. Throws a DecodeError if the value doesn't fit the type.
 * With `ignoresCase`, `nodenames` also sets the field `NodeNames`, as in Go's own encoding/json.
 */
export function decodeAs(type: GoType, value: unknown, { ignoresCase = false } = {}): Decoded {
  const decoder = new Decoder(ignoresCase);
  const decoded = decoder.value(value, type) ?? zeroOf(type);
  if (decoder.error) throw decoder.error;
  return { value: decoded, strictErrors: [...decoder.strictErrors] };
}

class Decoder {
  /** The first type error. As in Go, decoding continues after such an error. */
  error: DecodeError | undefined;
  readonly strictErrors = new Set<string>();
  /** The name of the struct that's being decoded, for error messages. */
  #struct = '';
  readonly #fields: GoField[] = [];
  #path = '';
  readonly #ignoresCase: boolean;

  constructor(ignoresCase: boolean) {
    this.#ignoresCase = ignoresCase;
  }

  /** Decodes one value. For null, it returns undefined, because Go treats null like a missing field. */
  value(value: unknown, type: GoType): unknown {
    if (value === null || value === undefined) return undefined;
    switch (type.kind) {
      case 'any':
        return plain(value);
      case 'Time':
      case 'MicroTime':
        if (typeof value !== 'string') return this.#throwMismatch(value, 'string');
        return readTime(value, type.kind === 'Time' ? 0 : 6);
      case 'Duration':
        return typeof value === 'string' ? value : this.#throwMismatch(value, 'string');
      case 'Quantity':
        return readQuantity(value);
      case 'IntOrString':
        return typeof value === 'string' ? value : this.#integer(value, 'int32', 32, true);
      case 'int':
        return this.#integer(value, type.name, type.bits, false);
      case 'float':
        return typeof value === 'number' || value instanceof NumberText
          ? Number(numberText(value))
          : this.#recordMismatch(value, type.name);
      case 'string':
      case 'bool':
        return typeof value === (type.kind === 'bool' ? 'boolean' : 'string')
          ? value
          : this.#recordMismatch(value, type.name);
      case 'bytes':
        return typeof value === 'string' ? this.#base64(value) : this.#recordMismatch(value, type.name);
      case 'list':
        return Array.isArray(value) ? this.#list(value, type.item) : this.#recordMismatch(value, type.name);
      case 'map':
        return isObject(value) ? this.#map(value, type.value) : this.#recordMismatch(value, type.name);
      case 'struct':
        return isObject(value) ? this.#structure(value, type) : this.#recordMismatch(value, type.name);
    }
  }

  #list(items: readonly unknown[], type: GoType): unknown[] {
    const path = this.#path;
    return items.map((item, index) => {
      this.#path = `${path}[${index}]`;
      const value = this.value(item, type) ?? zeroOf(type);
      this.#path = path;
      return value;
    });
  }

  #map(object: object, type: GoType): Record<string, unknown> {
    const path = this.#path;
    const out: [string, unknown][] = [];
    const seen = new Set<string>();
    for (const [key, item] of entriesOf(object)) {
      this.#path = joinPath(path, key);
      if (seen.has(key)) this.#recordStrictError('duplicate', this.#path);
      seen.add(key);
      out.push([key, this.value(item, type) ?? zeroOf(type)]);
    }
    this.#path = path;
    return Object.fromEntries(out);
  }

  #structure(object: object, { fields, name }: GoStruct): Record<string, unknown> {
    const path = this.#path;
    const struct = this.#struct;
    const out: Record<string, unknown> = {};
    const seen = new Set<string>();
    for (const [written, item] of entriesOf(object)) {
      const key = this.#ignoresCase ? findKeyIgnoringCase(fields, written) : written;
      const field = fields.get(key);
      this.#path = joinPath(path, key);
      if (!field) {
        this.#recordStrictError('unknown', this.#path);
        continue;
      }
      if (seen.has(key)) this.#recordStrictError('duplicate', this.#path);
      this.#struct = name;
      this.#fields.push(field);
      const value = this.value(item, field.type);
      this.#fields.pop();
      if (isObject(value) && isObject(out[key]) && seen.has(key)) Object.assign(out[key] as object, value);
      else if (value !== undefined && isKept(value, field)) out[key] = value;
      else if (value !== undefined) delete out[key];
      seen.add(key);
    }
    this.#path = path;
    this.#struct = struct;
    return out;
  }

  #integer(value: unknown, name: string, bits: 32 | 64, stop: boolean): number | undefined {
    if (typeof value !== 'number' && !(value instanceof NumberText))
      return stop ? this.#throwMismatch(value, name) : this.#recordMismatch(value, name);
    // Accept 2^63, although it's out of range: JavaScript rounds the largest int64 up to 2^63.
    if (bits === 64 && typeof value === 'number' && Math.abs(value) === INT64_ROUNDED) return value;
    const text = numberText(value);
    const limit = bits === 32 ? 0x8000_0000n : 0x8000_0000_0000_0000n;
    if (/^-?\d+$/.test(text) && BigInt(text) < limit && BigInt(text) >= -limit) return Number(text);
    const what = `number ${text}`;
    return stop ? this.#throwMismatch(value, name, what) : this.#recordMismatch(value, name, what);
  }

  #base64(text: string): string | undefined {
    const { bare, error } = readBase64(text);
    this.error ??= error;
    return error ? undefined : bare;
  }

  #recordStrictError(kind: 'unknown' | 'duplicate', path: string): void {
    if (this.strictErrors.size < STRICT_ERRORS_MAX) this.strictErrors.add(`${kind} field ${goQuote(path)}`);
  }

  #recordMismatch(value: unknown, type: string, what = jsonKind(value)): undefined {
    this.error ??= this.#typeError(type, what);
    return undefined;
  }

  /** Throws a type error right away, as Go does for types with a custom decoder, such as Time. */
  #throwMismatch(value: unknown, type: string, what = jsonKind(value)): never {
    throw this.#typeError(type, what);
  }

  #typeError(type: string, what: string): DecodeError {
    const struct = this.#struct.slice(this.#struct.indexOf('.') + 1);
    const fieldPath = this.#fields.flatMap(({ embedded, name }) => [...embedded, name]).join('.');
    const where = fieldPath ? `struct field ${struct}.${fieldPath}` : 'value';
    return new DecodeError(`json: cannot unmarshal ${what} into Go ${where} of type ${type}`);
  }
}

const findKeyIgnoringCase = (fields: GoStruct['fields'], written: string): string =>
  [...fields.keys()].find((key) => key.toLowerCase() === written.toLowerCase()) ?? written;

const joinPath = (path: string, key: string): string => (path === '' ? key : `${path}.${key}`);

const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof NumberText);

const numberText = (value: number | NumberText): string =>
  value instanceof NumberText ? value.text : String(value);

/** Go's name for the type of a JSON value. */
export function jsonKind(value: unknown): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  if (value instanceof NumberText) return 'number';
  return typeof value === 'boolean' ? 'bool' : typeof value;
}

/** Converts a value to plain JSON, by turning each NumberText into a number. */
function plain(value: unknown): unknown {
  if (value instanceof NumberText) return Number(value.text);
  if (Array.isArray(value)) return value.map(plain);
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, plain(item)]));
}

/** Whether a field stays in the decoded object. Most fields are dropped if they're empty. */
function isKept(value: unknown, { type, pointer, always }: GoField): boolean {
  if (pointer) return true;
  // Drop empty lists, because etcd's storage format (protobuf) can't tell them from missing lists.
  // Keep `managedFields: []`, which resets the object's managed fields.
  if (type.kind === 'list')
    return (value as unknown[]).length > 0 || type.item.name === 'v1.ManagedFieldsEntry';
  if (always) return true;
  if (type.kind === 'map') return Object.keys(value as object).length > 0;
  return !['string', 'bytes', 'bool', 'int', 'float'].includes(type.kind) || value !== zeroOf(type);
}
