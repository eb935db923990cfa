/**
 * Reads, sets and deletes values at a path in JSON, for jq's `del`, `=` and `|=`. Source: the manual of jq
 * 1.7.
 */
import { compare, type Json, typeOf } from './jq-values.ts';

export type Path = readonly Json[];

type Entries = Readonly<Record<string, Json>>;

/**
 * The maximum length of a generated array. It's much lower than jq's, so that a typo can't exhaust the page's
 * memory.
 */
export const LENGTH_MAX = 100_000;

export function field(value: Json, key: Json): Json {
  if (value === null) return null;
  if (Array.isArray(value) && typeof key === 'number') return value.at(key) ?? null;
  if (typeOf(value) !== 'object' || typeof key !== 'string')
    throw new Error(
      `Cannot index ${typeOf(value)} with ${typeof key === 'string' ? JSON.stringify(key) : typeOf(key)}`,
    );
  return Object.hasOwn(value as Entries, key) ? (value as Entries)[key] : null;
}

export const valueAt = (value: Json, path: Path): Json => path.reduce(field, value);

/** A copy with another value at `path`. Objects and lists that are missing on the way are created. */
export function withValueAt(value: Json, [key, ...rest]: Path, replacement: Json): Json {
  if (key === undefined) return replacement;
  const inner = withValueAt(field(value, key), rest, replacement);
  if (typeof key !== 'number') return { ...(value as Entries), [String(key)]: inner };
  const items = (value ?? []) as readonly Json[];
  const at = Math.floor(key < 0 ? items.length + key : key);
  if (at < 0) throw new Error('Out of bounds negative array index');
  if (!(at < LENGTH_MAX)) throw new Error('Array index too large');
  return Array.from({ length: Math.max(items.length, at + 1) }, (_, index) =>
    index === at ? inner : (items[index] ?? null),
  );
}

/**
 * Returns a copy without the values at `paths`. It deletes from the end, so that the remaining indexes stay
 * valid.
 */
export const withoutPaths = (value: Json, paths: readonly Path[]): Json =>
  paths.toSorted((a, b) => compare(b, a)).reduce(withoutPath, value);

function withoutPath(value: Json, path: Path): Json {
  if (path.length === 0) return null;
  const [outer, key] = [path.slice(0, -1), path.at(-1)];
  const holder = valueAt(value, outer);
  if (holder === null) return value;
  field(holder, key);
  const left = Array.isArray(holder)
    ? holder.filter((_, index) => index !== key && index - holder.length !== key)
    : Object.fromEntries(Object.entries(holder as Entries).filter(([name]) => name !== key));
  return withValueAt(value, outer, left);
}
