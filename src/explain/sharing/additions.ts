/** What a reader has added to a file: objects, and lines of YAML. They count in a program and in comments too. */
import { isYaml } from '../../runtime/card-text.ts';
import { type Line, outlineOf } from './outline.ts';

export interface Additions {
  readonly objects: number;
  /** Empty lines don't count. */
  readonly lines: number;
  readonly yamlLines: number;
}

/** @param known the book's own files. The closest one is taken as the file that the reader started from. */
export function additionsTo(name: string, text: string, known: readonly string[]): Additions {
  const [own, books] = [rowsOf(text), ['', ...known].map((book) => ({ book, rows: rowsOf(book) }))];
  const { book, added } = books
    .map((each) => ({ book: each.book, added: without(own, each.rows) }))
    .reduce((best, each) => (each.added.length < best.added.length ? each : best));
  // A starter puts lines from two of the book's files together.
  const bookRows = new Set(books.flatMap(({ rows }) => rows));
  if (added.every((row) => bookRows.has(row))) return { objects: 0, lines: 0, yamlLines: 0 };

  const [lines, bookLines] = [outlineOf(text), outlineOf(book)];
  const bookCode = new Set(bookLines.map(({ code }) => code));
  const isNew = ({ code }: Line): boolean => !bookCode.has(code);
  const [objects, bookObjects] = [objectsIn(lines), objectsIn(bookLines)];
  const [ids, bookIds] = [objects.map(({ id }) => id), bookObjects.map(({ id }) => id)];
  const isOnlyRenamed =
    added.length === 1 && ids.length === bookIds.length && !objects.some(({ line }) => isNew(line));
  // A whole object can be on one line, under a name that the book uses too.
  const rewritten = isYaml(name) ? objects.filter(({ line }) => isNew(line)).length : 0;
  const inProgram = lines.filter((line) => isNew(line) && looksLikeYaml(line)).length;
  return {
    objects: isOnlyRenamed ? 0 : Math.max(without(ids, bookIds).length, rewritten),
    lines: added.length,
    // One such line is usually the end of an object in TypeScript.
    yamlLines: isYaml(name) ? added.length : inProgram > 1 ? inProgram : 0,
  };
}

const rowsOf = (text: string): string[] =>
  text
    .split(/[\r\n]/)
    .map((row) => row.trim())
    .filter(Boolean);

/** Each of `others` takes away one equal item. */
function without(items: readonly string[], others: readonly string[]): string[] {
  const left = new Map<string, number>();
  for (const other of others) left.set(other, (left.get(other) ?? 0) + 1);
  return items.filter((item) => {
    const count = left.get(item) ?? 0;
    if (count > 0) left.set(item, count - 1);
    return count === 0;
  });
}

/** In a program, a line with a key ends in a comma or a bracket. */
const looksLikeYaml = ({ key, isItem, code, parent }: Line): boolean =>
  ((key !== undefined || isItem) && !/[,;{([]$/.test(code)) || /^[|>][+-]?$/.test(parent?.value ?? '');

const KIND = /\bkind["']? *: *["']?([A-Z]\w*)/g;
const ENVELOPE = /\b(?:apiVersion|metadata)["']? *:/;
const NAME = /\b(?:name|generateName)["']? *: *["']?([\w.:-]+)/;

interface Found {
  /** Its kind and its name. */
  readonly id: string;
  /** The line with its kind. */
  readonly line: Line;
}

/** An object has a `kind` next to an `apiVersion` or `metadata`. A List isn't one, and neither is a copy in an annotation. */
function objectsIn(lines: readonly Line[]): Found[] {
  const names = new Map<Line['fields'], string | undefined>();
  for (const { key, code, fields, parent } of lines) {
    if (key === 'metadata') names.set(fields, NAME.exec(code)?.[1]);
    else if (parent?.key === 'metadata' && /^(?:name|generateName)$/.test(key ?? ''))
      names.set(parent.fields, NAME.exec(code)?.[1]);
  }
  const objects = lines.flatMap((line): Found[] => {
    const { code, fields } = line;
    if (!code.includes('kind')) return [];
    const isInline = ENVELOPE.test(code);
    if (!isInline && !fields.has('apiVersion') && !fields.has('metadata')) return [];
    const name = isInline ? NAME.exec(code)?.[1] : names.get(fields);
    return Array.from(code.matchAll(KIND), ([, kind]) => ({ id: `${kind}/${name}`, line }));
  });
  return objects.filter(({ id, line }) => !id.includes('List/') && !isPartOfObject(line));
}

/** A reference, such as an owner, has no metadata. */
function isPartOfObject({ code, fields, parent }: Line): boolean {
  const key = parent?.key ?? '';
  if (key.endsWith('last-applied-configuration')) return true;
  return /(?:Refs?|References)$/.test(key) && !fields.has('metadata') && !code.includes('metadata');
}
