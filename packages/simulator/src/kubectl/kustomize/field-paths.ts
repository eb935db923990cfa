/** Follows Kustomize's field paths, such as `spec/containers/image`. At a list, a path visits every item. */

import { isJsonObject } from '../../api/object.ts';

export type Fields = Record<string, unknown>;

/**
 * Returns the maps at a path. With `create`, missing maps are added, except at a step that ends with `[]` (a
 * list).
 */
export function mapsAt(root: unknown, path: string, create = false): Fields[] {
  let maps = [root].filter(isJsonObject);
  for (const step of path.split('/').filter(Boolean)) {
    const key = step.replace('[]', '').replaceAll('|', '/');
    if (create && !step.endsWith('[]')) for (const map of maps) map[key] ??= {};
    maps = maps.flatMap((map) => map[key]).filter(isJsonObject);
  }
  return maps;
}

/** Changes the string at a path, or each string of the list there. `|` stands for a slash in a key. */
export function changeStrings(
  root: unknown,
  path: string,
  change: (text: string, map: Fields) => string,
): void {
  const slash = path.lastIndexOf('/');
  const key = path.slice(slash + 1).replaceAll('|', '/');
  for (const map of mapsAt(root, path.slice(0, slash + 1))) {
    const each = (value: unknown): unknown => (typeof value === 'string' ? change(value, map) : value);
    const value = map[key];
    if (value !== undefined) map[key] = Array.isArray(value) ? value.map(each) : each(value);
  }
}
