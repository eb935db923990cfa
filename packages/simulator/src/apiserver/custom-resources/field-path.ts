/**
 * Reads and writes values at simple JSONPaths, such as `.status.conditions[?(@.type=="Ready")].status`.
 * Printer columns, the scale subresource and selectable fields use these paths.
 * Source: k8s.io/client-go/util/jsonpath.
 */

import { isJsonObject } from '../../api/object.ts';
import { ownValue, setOwn } from '../../api/own-value.ts';
import { additionalOf, childPath, type Json, propertyOf, type Schema } from './schema.ts';

/** Returns all values that the path matches, in order. */
export function valuesAt(value: unknown, path: string): unknown[] {
  let matches: unknown[] = [value];
  for (const [, name, quoted, index, star, filter] of path.matchAll(pathSegment)) {
    const key = (name ?? quoted)?.replace(/\\(.)/g, '$1');
    matches = matches.flatMap((each) => {
      if (key !== undefined)
        return isJsonObject(each) && ownValue(each, key) !== undefined ? [each[key]] : [];
      if (star !== undefined)
        return isJsonObject(each) ? Object.values(each) : Array.isArray(each) ? each : [];
      if (!Array.isArray(each)) return [];
      if (index !== undefined) return each.slice(Number(index)).slice(0, 1);
      return each.filter((item) => matchesFilter(item, filter ?? ''));
    });
  }
  return matches;
}

/** Matches one segment of a path: `.name`, `['name']`, `[0]`, `[*]` or `[?(@.type=="Ready")]`. */
const pathSegment =
  /\.((?:[^.[\]\\]|\\.)+)|\['((?:[^'\\]|\\.)+)'\]|\[(-?\d+)\]|(\[\*\]|\.\*)|\[\?\(@(.*?)\)\]/g;

function matchesFilter(item: unknown, filter: string): boolean {
  const [, path = filter, operator, text = ''] = /^(.*?)\s*(==|!=)\s*(.*)$/.exec(filter) ?? [];
  const [actual] = valuesAt(item, path);
  if (!operator) return actual !== undefined;
  const wanted = /^(["']).*\1$/.test(text.trim()) ? text.trim().slice(1, -1) : JSON.parse(text);
  return (actual === wanted) === (operator === '==');
}

/** Sets the value at a dotted path such as `.spec.replicas`, creating any missing parent objects. */
export function setAt(object: Json, path: string, value: unknown): void {
  const names = path.split('.').slice(1);
  let at = object;
  for (const name of names.slice(0, -1)) {
    const next = isJsonObject(at[name]) ? { ...at[name] } : {};
    setOwn(at, name, next);
    at = next;
  }
  setOwn(at, names.at(-1) as string, value);
}

/**
 * Resolves a path such as `.spec.size` in a schema. Returns the field's schema and its path for error
 * messages, or undefined if there's no such field.
 */
export function followPath(
  text: string,
  root: Schema,
  from = '',
): { schema: Schema; path: string } | undefined {
  let current = { schema: root, path: from };
  let length = 0;
  for (const [whole, plain, quoted] of text.matchAll(pathSegment)) {
    const name = plain ?? quoted?.replace(/\\(.)/g, '$1');
    if (name === undefined) return undefined;
    const property = propertyOf(current.schema, name);
    const schema = property ?? additionalOf(current.schema);
    if (!schema) return undefined;
    current = { schema, path: property ? childPath(current.path, name) : `${current.path}[${name}]` };
    length += whole.length;
  }
  return length === text.length ? current : undefined;
}
