/** Checks the values that custom code passes to the engine, because custom code runs without a type check. */
import { isJsonObject } from '../object.ts';
import { nearest } from './spelling.ts';

/** A check that throws a TypeError for a wrong value. `path` names the value, such as `options.nodes`. */
export type Shape = (value: unknown, path: string) => void;

/** One check for each field of the type `T`. */
export type Fields<T> = { readonly [Key in keyof T]-?: Shape };

function describeValue(value: unknown): string {
  if (value === undefined) return 'missing';
  if (typeof value === 'string') return `the string '${value.slice(0, 40)}'`;
  if (typeof value === 'number') return `the number ${value}`;
  if (typeof value === 'function') return 'a function';
  if (Array.isArray(value)) return 'a list';
  if (value instanceof Promise) return 'a Promise (is an await missing?)';
  return typeof value === 'object' && value !== null ? 'an object' : String(value);
}

/** Builds a check that throws if `isRight` returns false. The error says "… must be `expected`". */
export const shape =
  (expected: string, isRight: (value: unknown) => boolean): Shape =>
  (value, path) => {
    if (!isRight(value))
      throw new TypeError(`${path} must be ${expected}, but it's ${describeValue(value)}.`);
  };

export const anything: Shape = () => {};
export const string = shape('a string', (value) => typeof value === 'string');
export const number = shape('a number', (value) => typeof value === 'number');
export const boolean = shape('true or false', (value) => typeof value === 'boolean');
export const callback = shape('a function', (value) => typeof value === 'function');
export const duration = shape("a duration such as '2s'", (value) =>
  ['string', 'number'].includes(typeof value),
);
export const object = shape('an object', (value) => isJsonObject(value) && !(value instanceof Promise));
const list = shape('a list', Array.isArray);

export const optional =
  (check: Shape): Shape =>
  (value, path) => {
    if (value !== undefined) check(value, path);
  };

export const listOf =
  (item: Shape): Shape =>
  (value, path) => {
    list(value, path);
    for (const [index, each] of (value as unknown[]).entries()) item(each, `${path}[${index}]`);
  };

/** Checks each value of an object that can have any keys. */
export const recordOf =
  (item: Shape): Shape =>
  (value, path) => {
    object(value, path);
    for (const [key, each] of Object.entries(value as object)) item(each, `${path}['${key}']`);
  };

/** Checks the given fields of an object, and allows other fields. */
export const objectWith =
  (fields: Readonly<Record<string, Shape>>): Shape =>
  (value, path) => {
    object(value, path);
    for (const [key, check] of Object.entries(fields))
      check((value as Record<string, unknown>)[key], `${path}.${key}`);
  };

/** Builds a check for an options object. The check throws on an unknown field or a missing `required` field. */
export function options<T>(fields: Fields<T>, ...required: (keyof T)[]): Shape {
  const known = Object.keys(fields) as (keyof T & string)[];
  const shapes = known.map((key) => [key, required.includes(key) ? fields[key] : optional(fields[key])]);
  const checkFields = objectWith(Object.fromEntries(shapes));
  return (value, path) => {
    object(value, path);
    const unknown = Object.keys(value as object).find((key) => !Object.hasOwn(fields, key));
    if (unknown !== undefined) throw new TypeError(unknownOption(path, unknown, known));
    checkFields(value, path);
  };
}

export function unknownOption(owner: string, key: string, known: readonly string[]): string {
  const meant = nearest(key, known);
  const advice = meant ? `Did you mean ${meant}?` : `It can have ${known.join(', ')}.`;
  return `${owner} has an unknown option, ${key}. ${advice}`;
}

/**
 * Names shorter than this aren't checked for one-letter typos. Otherwise, a custom plugin's `store` field
 * would be reported as a typo for `score`.
 */
const DISTINCTIVE_LENGTH = 8;

/**
 * Builds a check that catches misspelled fields in custom code, such as `prefilter` for `preFilter`.
 * Other extra fields are allowed.
 */
export const noMisspelledKeys =
  (names: readonly string[]): Shape =>
  (value, path) => {
    object(value, path);
    for (const key of Object.keys(value as object)) {
      const meant = nearest(key, names);
      if (meant === undefined || meant in (value as object) || key.startsWith(meant)) continue;
      const isClose = meant.length >= DISTINCTIVE_LENGTH && key[0] === meant[0];
      if (isClose || key.toLowerCase() === meant.toLowerCase())
        throw new TypeError(unknownOption(path, key, names));
    }
  };

/** Combines several checks. A value must pass all of them. */
export const all =
  (...shapes: readonly Shape[]): Shape =>
  (value, path) => {
    for (const check of shapes) check(value, path);
  };
