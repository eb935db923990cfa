/**
 * Counts the Kubernetes objects and lines of YAML that a reader has added to a file, including those inside a
 * program or a comment.
 */
import { isYaml } from '../../runtime/card-text.ts';
import { buildOutline, type OutlineLine } from './outline.ts';

export interface Additions {
  readonly objects: number;
  /** The number of added lines, not counting empty ones. */
  readonly lines: number;
  readonly yamlLines: number;
}

/**
 * Counts what the reader added to a file. `known` has the texts of the book's own files, of which the most
 * similar is taken as the starting point.
 */
export function countAdditions(name: string, text: string, known: readonly string[]): Additions {
  const [fileRows, books] = [rowsOf(text), ['', ...known].map((book) => ({ book, rows: rowsOf(book) }))];
  const { book, added } = books
    .map((each) => ({ book: each.book, added: subtract(fileRows, each.rows) }))
    .reduce((best, each) => (each.added.length < best.added.length ? each : best));
  // Nothing is new if every line is from the book. A starter program may combine two of the book's files.
  const bookRows = new Set(books.flatMap(({ rows }) => rows));
  if (added.every((row) => bookRows.has(row))) return { objects: 0, lines: 0, yamlLines: 0 };

  const [lines, bookLines] = [buildOutline(text), buildOutline(book)];
  const bookCode = new Set(bookLines.map(({ code }) => code));
  const isNew = ({ code }: OutlineLine): boolean => !bookCode.has(code);
  const [objects, bookObjects] = [objectsIn(lines), objectsIn(bookLines)];
  const [ids, bookIds] = [objects.map(({ id }) => id), bookObjects.map(({ id }) => id)];
  const isOnlyRenamed =
    added.length === 1 && ids.length === bookIds.length && !objects.some(({ line }) => isNew(line));
  // Also count objects whose `kind` line changed, because a one-line object may reuse a name from the book.
  const rewritten = isYaml(name) ? objects.filter(({ line }) => isNew(line)).length : 0;
  const inProgram = lines.filter((line) => isNew(line) && looksLikeYaml(line)).length;
  return {
    objects: isOnlyRenamed ? 0 : Math.max(subtract(ids, bookIds).length, rewritten),
    lines: added.length,
    // In a program, ignore a single YAML-like line, which is usually an object literal's last property.
    yamlLines: isYaml(name) ? added.length : inProgram > 1 ? inProgram : 0,
  };
}

const rowsOf = (text: string): string[] =>
  text
    .split(/[\r\n]/)
    .map((row) => row.trim())
    .filter(Boolean);

/** Subtracts `others` from `items`. Each element of `others` removes at most one equal item. */
function subtract(items: readonly string[], others: readonly string[]): string[] {
  const left = new Map<string, number>();
  for (const other of others) left.set(other, (left.get(other) ?? 0) + 1);
  return items.filter((item) => {
    const count = left.get(item) ?? 0;
    if (count > 0) left.set(item, count - 1);
    return count === 0;
  });
}

/** Whether a line in a program looks like YAML. A TypeScript property would end in a comma or a bracket. */
const looksLikeYaml = ({ key, isItem, code, parent }: OutlineLine): boolean =>
  ((key !== undefined || isItem) && !/[,;{([]$/.test(code)) || /^[|>][+-]?$/.test(parent?.value ?? '');

const KIND = /\bkind["']? *: *["']?([A-Z]\w*)/g;
const ENVELOPE = /\b(?:apiVersion|metadata)["']? *:/;
const NAME = /\b(?:name|generateName)["']? *: *["']?([\w.:-]+)/;

interface DetectedObject {
  /** The object's `Kind/name`. */
  readonly id: string;
  /** The line with the object's `kind`. */
  readonly line: OutlineLine;
}

/**
 * Finds Kubernetes objects by looking for a `kind` next to `apiVersion` or `metadata`. Skips Lists,
 * references and copies in annotations.
 */
function objectsIn(lines: readonly OutlineLine[]): DetectedObject[] {
  const names = new Map<OutlineLine['fields'], string | undefined>();
  for (const { key, code, fields, parent } of lines) {
    if (key === 'metadata') names.set(fields, NAME.exec(code)?.[1]);
    else if (parent?.key === 'metadata' && /^(?:name|generateName)$/.test(key ?? ''))
      names.set(parent.fields, NAME.exec(code)?.[1]);
  }
  const objects = lines.flatMap((line): DetectedObject[] => {
    const { code, fields } = line;
    if (!code.includes('kind')) return [];
    const isInline = ENVELOPE.test(code);
    if (!isInline && !fields.has('apiVersion') && !fields.has('metadata')) return [];
    const name = isInline ? NAME.exec(code)?.[1] : names.get(fields);
    return Array.from(code.matchAll(KIND), ([, kind]) => ({ id: `${kind}/${name}`, line }));
  });
  return objects.filter(({ id, line }) => !id.includes('List/') && !isPartOfObject(line));
}

/**
 * Whether a `kind` line is part of another object: its last-applied annotation, or a reference such as an
 * owner.
 */
function isPartOfObject({ code, fields, parent }: OutlineLine): boolean {
  const key = parent?.key ?? '';
  if (key.endsWith('last-applied-configuration')) return true;
  return /(?:Refs?|References)$/.test(key) && !fields.has('metadata') && !code.includes('metadata');
}
