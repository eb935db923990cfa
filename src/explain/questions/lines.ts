/** Prints an object as lines of YAML, and tracks who wrote each line, like `git blame`. */

import { byNaturalOrder, toYaml } from '@one-pod/simulator/api/encoding/yaml.ts';
import { isJsonObject } from '@one-pod/simulator/api/object.ts';
import { diffLines } from '@one-pod/simulator/display/display.ts';
import type { Author, PodVersion } from './versions.ts';

export interface PodLine {
  /**
   * The field's path, such as `spec.containers.nginx.image`. List items are identified by their name, type or
   * key, or else by their index.
   */
  readonly path: string;
  /** The line's text, including its indentation. */
  readonly text: string;
  readonly author: Author;
  /** The index of the version that last changed the line. */
  readonly version: number;
}

/** A line of one of the versions, and the range of versions that have it. */
export interface LineInTime extends PodLine {
  /**
   * The first version with this exact text. Later than `version` if the line only gained or lost a list dash.
   */
  readonly from: number;
  readonly until?: number;
}

type Draft = Omit<PodVersion, 'event'>;

/** Returns the lines of the last version, each attributed to the last author who changed it. */
export const linesOf = (versions: readonly Draft[]): PodLine[] => versions.reduce(applyVersion, []);

/**
 * Returns every line that the object ever had, up to `max` per version. Removed lines keep their position.
 */
export function everyLineOf(versions: readonly Draft[], max: number): LineInTime[] {
  const identity = ({ path, text }: PodLine): string => `${path} ${text}`;
  let [all, lines]: [LineInTime[], PodLine[]] = [[], []];
  for (const [index, version] of versions.entries()) {
    const before = lines;
    lines = applyVersion(before, version, index);
    const cut = lines[max];
    if (cut) lines = [...lines.slice(0, max), { ...cut, path: '…', text: '…' }];
    const [old, added] = [all.values(), new Map(lines.map((line) => [identity(line), line]))];
    all = [];
    for (const { change, text } of diffLines(before.map(identity), lines.map(identity))) {
      if (change === 'added') {
        all.push({ ...(added.get(text) as PodLine), from: index });
        continue;
      }
      let line = old.next().value;
      for (; line?.until !== undefined; line = old.next().value) all.push(line);
      if (line) all.push(change === 'same' ? line : { ...line, until: index });
    }
    all.push(...old);
  }
  return all;
}

/** Sorts an object's keys as kubectl does, and removes the last-applied-configuration annotation. */
export function asKubectlShowsIt(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(asKubectlShowsIt);
  if (!isJsonObject(value)) return value;
  const fields = Object.keys(value)
    .filter((key) => key !== 'kubectl.kubernetes.io/last-applied-configuration')
    .sort(byNaturalOrder)
    .map((key) => [key, asKubectlShowsIt(value[key])] as const);
  return Object.fromEntries(
    fields.filter(([key, field]) => key !== 'annotations' || JSON.stringify(field) !== '{}'),
  );
}

function applyVersion(lines: readonly PodLine[], { object, author }: Draft, version: number): PodLine[] {
  const before = new Map(lines.map((line) => [line.path, line]));
  return flatten(object, '', '').map(({ path, text }) => {
    const old = before.get(path);
    return old && contentOf(old.text) === contentOf(text)
      ? { ...old, text }
      : { path, text, author, version };
  });
}

/**
 * Strips the indentation and list dash, so that a line counts as unchanged if it only gains or loses the
 * dash.
 */
const contentOf = (text: string): string => text.replace(/^[ -]*/, '');

type Line = Pick<PodLine, 'path' | 'text'>;

const hasParts = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && Object.keys(value).length > 0;

function flatten(value: unknown, path: string, indent: string): Line[] {
  if (!hasParts(value)) return printLeaf(value, path, indent);
  if (Array.isArray(value)) {
    const taken = new Set<unknown>();
    return value.flatMap((item, index) => {
      // Fall back to the index for a duplicate key, such as two mounts of one volume.
      const key = taken.has(keyOf(item)) ? index : (keyOf(item) ?? index);
      taken.add(key);
      return flatten(item, `${path}.${key}`, `${indent}  `).map((line, at) =>
        at === 0 ? { ...line, text: `${indent}- ${line.text.slice(indent.length + 2)}` } : line,
      );
    });
  }
  return Object.entries(value).flatMap(([key, field]) => {
    // kubectl leaves managedFields out, too.
    if (field === undefined || key === 'managedFields') return [];
    const fieldPath = path ? `${path}.${key}` : key;
    if (!hasParts(field)) return printLeaf({ [key]: field }, fieldPath, indent);
    const inner = flatten(field, fieldPath, Array.isArray(field) ? indent : `${indent}  `);
    return [{ path: fieldPath, text: `${indent}${key}:` }, ...inner];
  });
}

/** Prints a leaf value as kubectl does. A long string takes several lines. */
const printLeaf = (value: unknown, path: string, indent: string): Line[] =>
  toYaml(value)
    .trimEnd()
    .split('\n')
    .map((text, at) => ({ path: at === 0 ? path : `${path}#${at}`, text: indent + text }));

function keyOf(item: unknown): unknown {
  if (!hasParts(item)) return undefined;
  const { name, type, key } = item as Record<string, unknown>;
  return name ?? type ?? key;
}
