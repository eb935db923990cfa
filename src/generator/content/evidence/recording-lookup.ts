/** Looks up the parts of recordings that the book cites as evidence. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readText } from '../read-text.ts';

/**
 * `recordings` has the recordings that the engine must match. `cited` has those that only the text relies on.
 */
const folders = ['packages/simulator/tests/golden/recordings', 'packages/simulator/tests/golden/cited'];
const cache = new Map<string, unknown>();

/**
 * Returns the value at each of `places`, which are IDs, names or paths such as `setup.nodes`. Without places,
 * returns the whole recording. `file` is a path such as `story/nginx.json`. Throws if a place doesn't exist.
 */
export function findInRecording(file: string, places: readonly string[]): unknown {
  const recording = loadRecording(file);
  if (places.length === 0) return recording;
  return places.map((place) => {
    const value = atPath(recording, place) ?? findByName(recording, place);
    if (value === undefined) throw new Error(`${file} has no entry or path '${place}'`);
    return value;
  });
}

function loadRecording(file: string): unknown {
  if (cache.has(file)) return cache.get(file);
  const path = folders.map((folder) => join(folder, file)).find(existsSync);
  if (!path) throw new Error(`there is no recording ${file} in ${folders.join(' or ')}`);
  const value: unknown = path.endsWith('.json') ? JSON.parse(readText(path)) : readText(path);
  cache.set(file, value);
  return value;
}

/** Returns the value at a path such as `a.b.0.c`. A key may itself contain dots. */
function atPath(value: unknown, path: string): unknown {
  if (typeof value !== 'object' || value === null) return undefined;
  const record = value as Record<string, unknown>;
  if (Object.hasOwn(record, path)) return record[path];
  for (let dot = path.indexOf('.'); dot > 0; dot = path.indexOf('.', dot + 1)) {
    const key = path.slice(0, dot);
    const below = Object.hasOwn(record, key) ? atPath(record[key], path.slice(dot + 1)) : undefined;
    if (below !== undefined) return below;
  }
  return undefined;
}

/** Searches breadth-first for an object with this `id`, `name` or `case`. Timeline entries take priority. */
function findByName(recording: unknown, name: string): unknown {
  const queue = [(recording as { readonly timeline?: unknown }).timeline, recording];
  for (const value of queue) {
    if (typeof value !== 'object' || value === null) continue;
    const { id, name: entryName, case: caseName } = value as Record<string, unknown>;
    if ([id, entryName, caseName].includes(name)) return value;
    queue.push(...Object.values(value));
  }
  return undefined;
}

/**
 * Flattens a value into searchable text: its JSON, followed by an unescaped `key: value` line for each leaf.
 */
export function toSearchableText(value: unknown): string {
  const lines = [JSON.stringify(value)];
  const read = (each: unknown, key = ''): void => {
    if (typeof each === 'object' && each !== null)
      for (const [name, inner] of Object.entries(each)) read(inner, name);
    else lines.push(`${key}: ${each}`);
  };
  read(value);
  return lines.join('\n');
}
