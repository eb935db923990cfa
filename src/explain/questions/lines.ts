/** An object as a document: its lines of YAML, and who wrote each one. */

import { toYaml } from '../../engine/api/encoding/yaml.ts';
import { diffLines } from '../../engine/display/display.ts';
import type { Author, PodVersion } from './versions.ts';

export interface PodLine {
  /** Such as `spec.containers.nginx.image`. A list's item goes by its name, type or key, or else by its index. */
  readonly path: string;
  /** With its indentation. */
  readonly text: string;
  readonly author: Author;
  /** Which of the versions wrote it, counted from 0. */
  readonly version: number;
}

/** A line of one of the versions, and the range of versions that have it. */
export interface LineInTime extends PodLine {
  /** Later than `version` if the line only got or lost its item's dash. */
  readonly from: number;
  readonly until?: number;
}

type Draft = Omit<PodVersion, 'event'>;

/** The lines of the last version. A line belongs to the last author who changed it. */
export const linesOf = (versions: readonly Draft[]): PodLine[] => versions.reduce(revised, []);

/** Every line that the object ever had, up to `max` for each version. A line that was removed keeps its place. */
export function everyLineOf(versions: readonly Draft[], max: number): LineInTime[] {
  const identity = ({ path, text }: PodLine): string => `${path} ${text}`;
  let [all, lines]: [LineInTime[], PodLine[]] = [[], []];
  for (const [index, version] of versions.entries()) {
    const before = lines;
    lines = revised(before, version, index);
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

function revised(lines: readonly PodLine[], { object, author }: Draft, version: number): PodLine[] {
  const before = new Map(lines.map((line) => [line.path, line]));
  return flatten(object, '', '').map(({ path, text }) => {
    const old = before.get(path);
    return old && contentOf(old.text) === contentOf(text)
      ? { ...old, text }
      : { path, text, author, version };
  });
}

/** A line stays the same when it stops being the first of its item. */
const contentOf = (text: string): string => text.replace(/^[ -]*/, '');

type Line = Pick<PodLine, 'path' | 'text'>;

const hasParts = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && Object.keys(value).length > 0;

function flatten(value: unknown, path: string, indent: string): Line[] {
  if (!hasParts(value)) return printed(value, path, indent);
  if (Array.isArray(value)) {
    const taken = new Set<unknown>();
    return value.flatMap((item, index) => {
      // Two mounts of a volume have the same name.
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
    const own = path ? `${path}.${key}` : key;
    if (!hasParts(field)) return printed({ [key]: field }, own, indent);
    const inner = flatten(field, own, Array.isArray(field) ? indent : `${indent}  `);
    return [{ path: own, text: `${indent}${key}:` }, ...inner];
  });
}

/** As kubectl prints it. A long string takes several lines. */
const printed = (value: unknown, path: string, indent: string): Line[] =>
  toYaml(value)
    .trimEnd()
    .split('\n')
    .map((text, at) => ({ path: at === 0 ? path : `${path}#${at}`, text: indent + text }));

function keyOf(item: unknown): unknown {
  if (!hasParts(item)) return undefined;
  const { name, type, key } = item as Record<string, unknown>;
  return name ?? type ?? key;
}
