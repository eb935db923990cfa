/**
 * Values at simple JSON paths, such as `.spec.replicas` or `.status.conditions[?(@.type=="Ready")].status`, which printer
 * columns, scales and selectable fields name. Source: k8s.io/client-go/util/jsonpath.
 */

import { ownValue, setOwn } from '../../api/own-value.ts';
import { additionalOf, below, isObject, type Json, propertyOf, type Schema } from './schema.ts';

/** Returns all values that the path matches, in order. */
export function valuesAt(value: unknown, path: string): unknown[] {
  let found: unknown[] = [value];
  for (const [, name, quoted, index, star, filter] of path.matchAll(step)) {
    const key = name ?? quoted?.replace(/\\(.)/g, '$1');
    found = found.flatMap((each) => {
      if (key !== undefined) return isObject(each) && ownValue(each, key) !== undefined ? [each[key]] : [];
      if (star !== undefined) return isObject(each) ? Object.values(each) : Array.isArray(each) ? each : [];
      if (!Array.isArray(each)) return [];
      if (index !== undefined) return each.slice(Number(index)).slice(0, 1);
      return each.filter((item) => passes(item, filter ?? ''));
    });
  }
  return found;
}

/** `.name`, `['name']`, `[0]`, `[*]` or `[?(@.type=="Ready")]`. */
const step = /\.((?:[^.[\]\\]|\\.)+)|\['((?:[^'\\]|\\.)+)'\]|\[(-?\d+)\]|(\[\*\]|\.\*)|\[\?\(@(.*?)\)\]/g;

function passes(item: unknown, filter: string): boolean {
  const [, path = filter, operator, text = ''] = /^(.*?)\s*(==|!=)\s*(.*)$/.exec(filter) ?? [];
  const [actual] = valuesAt(item, path);
  if (!operator) return actual !== undefined;
  const wanted = /^(["']).*\1$/.test(text.trim()) ? text.trim().slice(1, -1) : JSON.parse(text);
  return (actual === wanted) === (operator === '==');
}

/** Sets a value at a path of names, with the objects on the way there. */
export function setAt(object: Json, path: string, value: unknown): void {
  const names = path.split('.').slice(1);
  let at = object;
  for (const name of names.slice(0, -1)) {
    const next = isObject(at[name]) ? { ...at[name] } : {};
    setOwn(at, name, next);
    at = next;
  }
  setOwn(at, names.at(-1) as string, value);
}

/** Where a path of names leads in a schema, and how errors name that field. Undefined if there's no such field. */
export function followPath(
  text: string,
  root: Schema,
  from = '',
): { schema: Schema; path: string } | undefined {
  let found = { schema: root, path: from };
  let length = 0;
  for (const [whole, plain, quoted] of text.matchAll(step)) {
    const name = plain ?? quoted?.replace(/\\(.)/g, '$1');
    if (name === undefined) return undefined;
    const property = propertyOf(found.schema, name);
    const schema = property ?? additionalOf(found.schema);
    if (!schema) return undefined;
    found = { schema, path: property ? below(found.path, name) : `${found.path}[${name}]` };
    length += whole.length;
  }
  return length === text.length ? found : undefined;
}
