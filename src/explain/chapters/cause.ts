/** Finds the reader's lines that caused a row of a chapter's log. */
import type { ChapterRow } from '../../compact/chapters/chapter-log.ts';
import { CHAPTER_FILES, type ChapterFile } from './chapters.ts';
import { findFunctionBody, findStatement, type LineRange } from './code-ranges.ts';
import type { ChapterFiles } from './files.ts';

export interface RowCause {
  readonly file: ChapterFile;
  /** Missing if the browser's stack had no line. */
  readonly lines?: LineRange;
}

/**
 * Returns undefined if none of the reader's files caused the row, as with `curl`.
 * @param files the text of each file that ran, by a name such as `run.ts`
 */
export function readCause(row: ChapterRow, files: Readonly<Record<string, string>>): RowCause | undefined {
  const file = CHAPTER_FILES.find((name) => name === row.file);
  if (!file) return undefined;
  const code = files[file] ?? '';
  const body = row.functionName ? findFunctionBody(code, row.functionName) : undefined;
  const lines = body ?? (row.line ? findStatement(code, row.line) : undefined);
  return lines ? { file, lines } : { file };
}

export interface CodeLine {
  readonly number: number;
  readonly text: string;
}

export interface CauseLines {
  readonly file: ChapterFile;
  /** Without comments and empty lines. The list is empty if the browser named no line. */
  readonly lines: readonly CodeLine[];
}

export const hasCode = ({ text }: CodeLine): boolean => !/^\s*(\/\/|$)/.test(text);
export const listLines = (code = ''): CodeLine[] =>
  code.split(/\r?\n/).map((text, at) => ({ number: at + 1, text }));

/** Returns the reader's code that caused a row. */
export function quoteCause(row: ChapterRow | undefined, files: ChapterFiles): CauseLines | undefined {
  const cause = row && readCause(row, files);
  if (!cause) return undefined;
  const { from, to } = cause.lines ?? { from: 1, to: 0 };
  // A watch's statement includes its whole callback, whose lines have events of their own.
  const last = row.event?.type === 'watched' ? Math.min(from, to) : to;
  return {
    file: cause.file,
    lines: listLines(files[cause.file])
      .slice(from - 1, last)
      .filter(hasCode),
  };
}
