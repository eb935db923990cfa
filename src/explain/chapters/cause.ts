/** Finds the reader's lines that caused a row of a chapter's log. */
import type { ChapterRow } from '../../compact/chapters/chapter-log.ts';
import { CHAPTER_FILES, type ChapterFile } from './chapters.ts';
import { findFunctionBody, findStatement, type LineRange } from './code-ranges.ts';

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
