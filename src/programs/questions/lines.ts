/** An object as a document: its lines of YAML, and who wrote each one. */
import { toYaml } from '../object-text.ts';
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

/** The lines of the last version. A line belongs to the last author who changed it. */
export function linesOf(versions: readonly Omit<PodVersion, 'event'>[]): PodLine[] {
  let lines: PodLine[] = [];
  for (const [version, { object, author }] of versions.entries()) {
    const before = new Map(lines.map((line) => [line.path, line]));
    lines = flatten(object, '', '').map(({ path, text }) => {
      const old = before.get(path);
      return old && contentOf(old.text) === contentOf(text)
        ? { ...old, text }
        : { path, text, author, version };
    });
  }
  return lines;
}

/** A line stays the same when it stops being the first of its item. */
const contentOf = (text: string): string => text.replace(/^[ -]*/, '');

type Line = Pick<PodLine, 'path' | 'text'>;

const hasParts = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && Object.keys(value).length > 0;

function flatten(value: unknown, path: string, indent: string): Line[] {
  if (!hasParts(value)) return [{ path, text: indent + scalar(value) }];
  if (Array.isArray(value))
    return value.flatMap((item, index) =>
      flatten(item, `${path}.${keyOf(item) ?? index}`, `${indent}  `).map((line, at) =>
        at === 0 ? { ...line, text: `${indent}- ${line.text.slice(indent.length + 2)}` } : line,
      ),
    );
  return Object.entries(value).flatMap(([key, field]) => {
    // kubectl leaves managedFields out, too.
    if (field === undefined || key === 'managedFields') return [];
    const own = path ? `${path}.${key}` : key;
    if (!hasParts(field)) return [{ path: own, text: `${indent}${key}: ${scalar(field)}` }];
    const inner = flatten(field, own, Array.isArray(field) ? indent : `${indent}  `);
    return [{ path: own, text: `${indent}${key}:` }, ...inner];
  });
}

const scalar = (value: unknown): string =>
  typeof value === 'string' && value.includes('\n') ? JSON.stringify(value) : toYaml(value);

function keyOf(item: unknown): unknown {
  if (!hasParts(item)) return undefined;
  const { name, type, key } = item as Record<string, unknown>;
  return name ?? type ?? key;
}
