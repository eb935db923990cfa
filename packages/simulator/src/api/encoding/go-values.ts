/** Formats JSON values the way Go's `fmt` and `encoding/json` packages do. */
import { isJsonObject } from '../object.ts';
import { goQuote as quote } from './go-quote.ts';

type Json = Readonly<Record<string, unknown>>;

/** An object's keys, sorted by character code (`Z` before `a`), as Go sorts them. */
export const sortedKeys = (value: Json): string[] => Object.keys(value).sort();

/** Formats a value like Go's `fmt.Sprint`: `map[a:1 b:[x y]]`. */
export function goText(value: unknown): string {
  if (value === null || value === undefined) return '<nil>';
  if (Array.isArray(value)) return `[${value.map(goText).join(' ')}]`;
  if (!isJsonObject(value)) return String(value);
  const entries = sortedKeys(value).map((key) => `${key}:${goText(value[key])}`);
  return `map[${entries.join(' ')}]`;
}

/** Formats a JSON value like Go's `%#v`. `keys` is the Go type to print for the keys of maps. */
export function goSyntax(value: unknown, keys = 'string'): string {
  if (value === null || value === undefined) return 'interface {}(nil)';
  if (typeof value === 'string') return quote(value);
  if (Array.isArray(value)) return `[]interface {}{${value.map((item) => goSyntax(item, keys)).join(', ')}}`;
  if (!isJsonObject(value)) return String(value);
  const entries = sortedKeys(value).map((key) => `${quote(key)}:${goSyntax(value[key], keys)}`);
  return `map[${keys}]interface {}{${entries.join(', ')}}`;
}

/** The name of the Go type that holds a JSON value, such as `int64` for 3. */
export function goType(value: unknown): string {
  if (Array.isArray(value)) return '[]interface {}';
  if (isJsonObject(value)) return 'map[string]interface {}';
  if (typeof value === 'number') return Number.isInteger(value) ? 'int64' : 'float64';
  return typeof value === 'boolean' ? 'bool' : 'string';
}

/**
 * Formats a value like Go's encoding/json. `indent` is one level of indentation, or '' for none. Set `sorted` to sort
 * the keys, as Go does for maps but not for structs.
 */
export function goJson(value: unknown, indent: string, sorted: boolean): string {
  const write = (item: unknown, margin: string): string => {
    const inner = margin + indent;
    const wrap = (open: string, parts: string[], close: string): string => {
      if (parts.length === 0) return open + close;
      return indent
        ? `${open}\n${inner}${parts.join(`,\n${inner}`)}\n${margin}${close}`
        : open + parts.join(',') + close;
    };
    if (Array.isArray(item)) {
      const elements = item.map((element) => write(element, inner));
      return wrap('[', elements, ']');
    }
    if (!isJsonObject(item)) return item === undefined ? 'null' : goJsonText(item);
    // Go sorts a map's keys, but not a struct's fields. Only a map can have a key that starts with a digit.
    // JavaScript lists integer keys first, so we check the first key.
    const itemKeys = Object.keys(item);
    const keys = sorted || /^\d/.test(itemKeys[0] ?? '') ? itemKeys.sort() : itemKeys;
    const colon = indent ? ': ' : ':';
    const fields = keys.map((key) => `${goJsonText(key)}${colon}${write(item[key], inner)}`);
    return wrap('{', fields, '}');
  };
  return write(value, '');
}

/** Like `JSON.stringify`, but also escapes `<`, `>`, `&`, U+2028 and U+2029, as Go does. */
export const goJsonText = (value: unknown): string =>
  JSON.stringify(value).replace(
    /[<>&\u2028\u2029]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
