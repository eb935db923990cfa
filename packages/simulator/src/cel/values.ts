/**
 * The run-time values of CEL. An int is a bigint, and a double is a number. Types such as uint and timestamp
 * are classes. Errors are values too, because `||` and `&&` can ignore them.
 * Source: common/types, cel-go 0.26.0.
 */
import { isJsonObject } from '../api/object.ts';
import {
  BOOL,
  BYTES,
  type CelType,
  DOUBLE,
  DURATION,
  DYN,
  ERROR,
  INT,
  listType,
  mapType,
  NULL,
  optionalType,
  STRING,
  TIMESTAMP,
  TYPE,
  UINT,
} from './cel-type.ts';

export type CelValue =
  | null
  | boolean
  | bigint
  | number
  | string
  | Uint8Array
  | Uint
  | Timestamp
  | Duration
  | readonly CelValue[]
  | CelMap
  | Optional
  | TypeValue
  | Opaque
  | CelError;

export class Uint {
  readonly value: bigint;
  constructor(value: bigint) {
    this.value = value;
  }
}

/** A point in time, in nanoseconds since 1970. */
export class Timestamp {
  readonly nanos: bigint;
  /** The UTC offset that the timestamp was written with, such as 120 for `+02:00`. */
  readonly offsetMinutes: number;
  constructor(nanos: bigint, offsetMinutes = 0) {
    this.nanos = nanos;
    this.offsetMinutes = offsetMinutes;
  }
}

export class Duration {
  readonly nanos: bigint;
  constructor(nanos: bigint) {
    this.nanos = nanos;
  }
}

export class Optional {
  static readonly none = new Optional(undefined);
  readonly value: CelValue | undefined;
  private constructor(value: CelValue | undefined) {
    this.value = value;
  }
  static of(value: CelValue | undefined): Optional {
    return value === undefined ? Optional.none : new Optional(value);
  }
}

export class TypeValue {
  readonly type: CelType;
  constructor(type: CelType) {
    this.type = type;
  }
}

/**
 * A value of a library's type, such as a quantity or a URL. Only that library's functions can look inside.
 */
export class Opaque<T = unknown> {
  readonly type: CelType;
  readonly value: T;
  readonly #equals: (other: T) => boolean;

  constructor(type: CelType, value: T, equals: (other: T) => boolean = (other) => other === value) {
    this.type = type;
    this.value = value;
    this.#equals = equals;
  }

  equals(other: Opaque<T>): boolean {
    return this.type.name === other.type.name && this.#equals(other.value);
  }
}

/** An evaluation error. It's returned as a value, not thrown. */
export class CelError {
  readonly message: string;
  constructor(message: string) {
    this.message = message;
  }
}

export const noSuchOverload = new CelError('no such overload');
export const noSuchKey = (key: CelValue): CelError => new CelError(`no such key: ${formatForError(key)}`);

/** The contents of a map. Equal numbers such as `1`, `1u` and `1.0` are the same key. */
export interface CelMapEntries {
  readonly size: number;
  keys(): Iterable<CelValue>;
  get(key: CelValue): CelValue | undefined;
}

export class CelMap {
  readonly entries: CelMapEntries;
  /** A map type, or a struct type if the entries are a struct's fields. */
  readonly type: CelType;

  constructor(entries: CelMapEntries, type: CelType = mapType(DYN, DYN)) {
    this.entries = entries;
    this.type = type;
  }

  pairs(): [key: CelValue, value: CelValue][] {
    return Array.from(this.entries.keys(), (key) => [key, this.entries.get(key) ?? null]);
  }

  static of(pairs: Iterable<readonly [CelValue, CelValue]>): CelMap {
    const all = new Map([...pairs].map(([key, value]) => [keyOf(key), [key, value] as const]));
    return new CelMap({
      size: all.size,
      keys: () => [...all.values()].map(([key]) => key),
      get: (key) => all.get(keyOf(key))?.[1],
    });
  }
}

/** Converts a map key to a string, which is identical for keys that CEL considers equal. */
function keyOf(key: CelValue): string {
  if (typeof key === 'string') return `s${key}`;
  if (typeof key === 'bigint') return `n${key}`;
  if (key instanceof Uint) return `n${key.value}`;
  if (typeof key === 'number') return `n${Number.isInteger(key) ? BigInt(key) : key}`;
  return `${typeof key}${String(key)}`;
}

/** Converts JSON to a CEL value. Whole numbers become ints. */
export function fromJson(json: unknown): CelValue {
  if (typeof json === 'number') return Number.isInteger(json) ? BigInt(json) : json;
  if (typeof json === 'string' || typeof json === 'boolean' || typeof json === 'bigint') return json;
  if (Array.isArray(json)) return json.map(fromJson);
  return isJsonObject(json) ? objectValue(json) : null;
}

function objectValue(object: Readonly<Record<string, unknown>>): CelMap {
  const names = Object.keys(object).filter((name) => object[name] !== undefined);
  return new CelMap({
    size: names.length,
    keys: () => names,
    get(key) {
      const value = typeof key === 'string' && Object.hasOwn(object, key) ? object[key] : undefined;
      return value === undefined ? undefined : fromJson(value);
    },
  });
}

export function typeOf(value: CelValue): CelType {
  if (typeof value === 'boolean') return BOOL;
  if (typeof value === 'bigint') return INT;
  if (typeof value === 'number') return DOUBLE;
  if (typeof value === 'string') return STRING;
  if (value === null) return NULL;
  if (value instanceof CelMap || value instanceof Opaque) return value.type;
  if (Array.isArray(value)) return listType(DYN);
  if (value instanceof Uint) return UINT;
  if (value instanceof Uint8Array) return BYTES;
  if (value instanceof Timestamp) return TIMESTAMP;
  if (value instanceof Duration) return DURATION;
  if (value instanceof Optional) return optionalType(DYN);
  if (value instanceof TypeValue) return TYPE;
  return ERROR;
}

const isNumber = (value: CelValue): value is bigint | number | Uint =>
  typeof value === 'bigint' || typeof value === 'number' || value instanceof Uint;

/** Whether two values are equal. Only numbers can be equal across types. */
export function isEqual(a: CelValue, b: CelValue): boolean {
  if (isNumber(a) && isNumber(b)) return compareNumbers(a, b) === 0;
  if (a === null || b === null || typeof a !== 'object' || typeof b !== 'object') return a === b;
  if (Array.isArray(a)) return Array.isArray(b) && isSameList(a, b);
  if (a instanceof CelMap) return b instanceof CelMap && isSameMap(a, b);
  if (a instanceof Uint8Array || a instanceof Timestamp || a instanceof Duration) return compare(a, b) === 0;
  if (a instanceof TypeValue) return b instanceof TypeValue && a.type.name === b.type.name;
  if (a instanceof Optional) {
    if (!(b instanceof Optional)) return false;
    return a.value === undefined || b.value === undefined ? a.value === b.value : isEqual(a.value, b.value);
  }
  return a instanceof Opaque && b instanceof Opaque && a.equals(b);
}

/** The lists whose order is ignored by `==`: those whose `x-kubernetes-list-type` is `set` or `map`. */
export const unorderedLists: WeakSet<readonly CelValue[]> = new WeakSet();

function isSameList(a: readonly CelValue[], b: readonly CelValue[]): boolean {
  const isUnordered = unorderedLists.has(a);
  return (
    a.length === b.length &&
    b.every(
      (item, index) =>
        isEqual(a[index] ?? null, item) || (isUnordered && a.some((each) => isEqual(each, item))),
    )
  );
}

function isSameMap(a: CelMap, b: CelMap): boolean {
  if (a.type.name !== b.type.name || a.entries.size !== b.entries.size) return false;
  return [...a.entries.keys()].every((key) => {
    const other = b.entries.get(key);
    return other !== undefined && isEqual(a.entries.get(key) as CelValue, other);
  });
}

/** Compares numbers of any type. Returns -1, 0 or 1, or undefined if either number is NaN. */
function compareNumbers(a: bigint | number | Uint, b: bigint | number | Uint): number | undefined {
  const left = a instanceof Uint ? a.value : a;
  const right = b instanceof Uint ? b.value : b;
  if (left < right) return -1;
  if (left > right) return 1;
  // NaN is neither less than, greater than nor equal to any number.
  return left >= right ? 0 : undefined;
}

/** Compares two values. Returns -1, 0 or 1, or undefined if the values can't be ordered. */
export function compare(a: CelValue, b: CelValue): number | undefined {
  if (isNumber(a) && isNumber(b)) return compareNumbers(a, b);
  if (typeof a === 'string' && typeof b === 'string') return compareSequences(codePoints(a), codePoints(b));
  if (typeof a === 'boolean' && typeof b === 'boolean') return order(a, b);
  if (a instanceof Timestamp && b instanceof Timestamp) return order(a.nanos, b.nanos);
  if (a instanceof Duration && b instanceof Duration) return order(a.nanos, b.nanos);
  return a instanceof Uint8Array && b instanceof Uint8Array ? compareSequences(a, b) : undefined;
}

/** Returns -1 if `a` comes first, 1 if `b` does, and otherwise 0. */
export const order = <T>(a: T, b: T): number => Number(a > b) - Number(a < b);

/** Splits a string into code points, which sort in the same order as the UTF-8 bytes that Go compares. */
const codePoints = (text: string): number[] => Array.from(text, (character) => character.codePointAt(0) ?? 0);

function compareSequences(a: ArrayLike<number>, b: ArrayLike<number>): number {
  for (let at = 0; at < a.length && at < b.length; at++) if (a[at] !== b[at]) return order(a[at], b[at]);
  return order(a.length, b.length);
}

/** Counts a value's characters, bytes, elements or entries. Returns undefined if its type has no size. */
export function sizeOf(value: CelValue): number | undefined {
  if (typeof value === 'string') return [...value].length;
  if (value instanceof Uint8Array || Array.isArray(value)) return value.length;
  return value instanceof CelMap && value.type.kind === 'map' ? value.entries.size : undefined;
}

/** Formats a value for an error message, as Go would print it. */
export const formatForError = (value: CelValue): string =>
  String(value instanceof Uint ? value.value : value);
