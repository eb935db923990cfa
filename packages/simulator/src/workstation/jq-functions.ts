/** jq's built-in functions. Each gets its input, followed by the values of its arguments. Source: the manual of jq 1.7. */
import { base64 } from '../api/encoding/base64.ts';
import { fromBase64, textOrBytes } from '../api/encoding/base64-text.ts';
import { EPOCH_SECONDS, parseRfc3339, rfc3339, seconds } from '../sim/time.ts';
import { valueAt, withoutPaths, withValueAt } from './jq-paths.ts';
import { compare, type Json, textOf, typeOf } from './jq-values.ts';

type Entries = Readonly<Record<string, Json>>;
type Function = (input: Json, ...args: Json[]) => Json;

export const describeValue = (value: Json): string => {
  const text = JSON.stringify(value) ?? 'null';
  return `${typeOf(value)} (${text.length > 11 ? `${text.slice(0, 10)}...` : text})`;
};

export const list = (value: Json): readonly Json[] => {
  if (Array.isArray(value)) return value;
  if (typeOf(value) === 'object') return Object.values(value as Entries);
  throw new Error(`Cannot iterate over ${value === null ? 'null (null)' : describeValue(value)}`);
};

export function keysOf(value: Json): (string | number)[] {
  if (typeof value !== 'object' || value === null) throw new Error(`${describeValue(value)} has no keys`);
  return Array.isArray(value) ? [...value.keys()] : Object.keys(value);
}

const entriesOf = (value: Json): Json[] =>
  keysOf(value).map((key) => ({ key, value: valueAt(value, [key]) }));

/** Throws if the function needs a string and its input isn't one. */
export function checkStringInput(name: string, input: Json): Json {
  if (typeof input === 'string') return input;
  if (/^(test|g?sub)$/.test(name))
    throw new Error(`${describeValue(input)} cannot be matched, as it is not a string`);
  if (/^(starts|ends)with$/.test(name)) throw new Error(`${name}() requires string inputs`);
  if (name === 'split') throw new Error('split input and separator must be strings');
  return input;
}

function regExp(pattern: Json, flags: string): RegExp {
  try {
    return new RegExp(String(pattern), flags);
  } catch {
    throw new Error(`Regex failure: ${pattern} isn't a regular expression`);
  }
}

function fromDate(input: Json): number {
  const time = parseRfc3339(String(input));
  if (time === undefined)
    throw new Error(`date ${JSON.stringify(input)} does not match format "%Y-%m-%dT%H:%M:%SZ"`);
  return time;
}

const fromEntries = (value: Json): Json =>
  Object.fromEntries(
    list(value).map((entry) => {
      const { key, k, name, value: entryValue, v = null } = (entry ?? {}) as Entries;
      return [textOf(key ?? k ?? name), entryValue ?? v];
    }),
  );

const unique = (items: readonly Json[]): Json[] =>
  [...items].sort(compare).filter((item, index, all) => index === 0 || compare(item, all[index - 1]) !== 0);

const contains = (value: Json, part: Json): boolean => {
  if (typeof value === 'string' && typeof part === 'string') return value.includes(part);
  if (Array.isArray(value) && Array.isArray(part))
    return part.every((each) => value.some((item) => contains(item, each)));
  if (typeOf(value) === 'object' && typeOf(part) === 'object')
    return Object.entries(part as Entries).every(([key, each]) =>
      contains((value as Entries)[key] ?? null, each),
    );
  return compare(value, part) === 0;
};

const row = (input: Json, cell: (value: Json) => string, separator: string): string =>
  list(input)
    .map((value) => (value === null ? '' : cell(value)))
    .join(separator);

const csvCell = (value: Json): string =>
  typeof value === 'string' ? `"${value.replaceAll('"', '""')}"` : textOf(value);
const tsvCell = (value: Json): string =>
  textOf(value).replace(/[\t\n\\]/g, (char) => JSON.stringify(char).slice(1, -1));
const shellWord = (value: Json): string =>
  typeof value === 'string' ? `'${value.replaceAll("'", String.raw`'\''`)}'` : textOf(value);

const extreme = (input: Json, sign: number): Json =>
  list(input).reduce((best, item) => (best === null || sign * compare(item, best) > 0 ? item : best), null);

export const add = (a: Json, b: Json): Json => {
  if (a === null || a === undefined) return b;
  if (b === null || b === undefined) return a;
  if (Array.isArray(a) && Array.isArray(b)) return [...a, ...b];
  if (typeOf(a) !== typeOf(b)) throw new Error(`${describeValue(a)} and ${describeValue(b)} cannot be added`);
  return typeOf(a) === 'object' ? { ...(a as object), ...(b as object) } : (a as number) + (b as number);
};

export const functions: Readonly<Record<string, Function>> = {
  length: (input) => {
    if (typeof input === 'number') return Math.abs(input);
    return typeof input === 'string' ? Array.from(input).length : input === null ? 0 : list(input).length;
  },
  keys: (input) => keysOf(input).sort(compare),
  keys_unsorted: keysOf,
  getpath: (input, path) => valueAt(input, list(path)),
  setpath: (input, path, value) => withValueAt(input, list(path), value),
  delpaths: (input, paths) => withoutPaths(input, list(paths).map(list)),
  fromdate: fromDate,
  fromdateiso8601: fromDate,
  todate: (input) => rfc3339(seconds(Math.floor(Number(input)) - EPOCH_SECONDS)),
  round: (input) => Math.round(Number(input)),
  ceil: (input) => Math.ceil(Number(input)),
  not: (input) => input === false || input === null,
  type: typeOf,
  add: (input) => list(input).reduce(add, null),
  any: (input) => list(input).some((item) => item !== false && item !== null),
  all: (input) => list(input).every((item) => item !== false && item !== null),
  first: (input) => list(input)[0] ?? null,
  last: (input) => list(input).at(-1) ?? null,
  sort: (input) => [...list(input)].sort(compare),
  unique: (input) => unique(list(input)),
  reverse: (input) => [...list(input)].reverse(),
  min: (input) => extreme(input, -1),
  max: (input) => extreme(input, 1),
  flatten: (input) => (list(input) as Json[]).flat(Number.POSITIVE_INFINITY),
  to_entries: entriesOf,
  from_entries: fromEntries,
  tostring: textOf,
  tonumber: (input) => {
    const number = Number(input);
    if (Number.isNaN(number)) throw new Error(`${describeValue(input)} cannot be parsed as a number`);
    return number;
  },
  tojson: (input) => JSON.stringify(input),
  fromjson: (input) => JSON.parse(String(input)),
  ascii_downcase: (input) => String(input).toLowerCase(),
  ascii_upcase: (input) => String(input).toUpperCase(),
  floor: (input) => Math.floor(Number(input)),
  has: (input, key) =>
    Array.isArray(input) ? Number(key) < input.length : Object.hasOwn(Object(input), String(key)),
  contains,
  inside: (input, whole) => contains(whole, input),
  index: (input, part) => {
    const position = Array.isArray(input)
      ? input.findIndex((item) => compare(item, part) === 0)
      : String(input ?? '').indexOf(String(part));
    return position < 0 ? null : position;
  },
  startswith: (input, part) => String(input).startsWith(String(part)),
  endswith: (input, part) => String(input).endsWith(String(part)),
  ltrimstr: (input, part) =>
    typeof input === 'string' && input.startsWith(String(part)) ? input.slice(String(part).length) : input,
  rtrimstr: (input, part) =>
    typeof input === 'string' && input.endsWith(String(part))
      ? input.slice(0, input.length - String(part).length)
      : input,
  split: (input, separator) => String(input).split(String(separator)),
  join: (input, separator) => row(input, textOf, String(separator)),
  test: (input, pattern, flags = '') => regExp(pattern, String(flags ?? '')).test(String(input)),
  sub: (input, pattern, text) => String(input).replace(regExp(pattern, ''), String(text)),
  gsub: (input, pattern, text) => String(input).replace(regExp(pattern, 'g'), String(text)),
  '@text': textOf,
  '@uri': (input) => encodeURIComponent(textOf(input)),
  '@json': (input) => JSON.stringify(input),
  '@base64': (input) => base64(textOf(input)),
  '@base64d': (input) => textOrBytes(fromBase64(textOf(input))),
  '@csv': (input) => row(input, csvCell, ','),
  '@tsv': (input) => row(input, tsvCell, '\t'),
  '@sh': (input) => (Array.isArray(input) ? input : [input]).map(shellWord).join(' '),
};
