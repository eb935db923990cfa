/** Describes one row of a chapter's log, for the picture's caption and the slider. */
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import { rowsOf } from './cluster-at.ts';

/** Says what has just happened at a moment. Backticks mark code. */
export function describeMoment(log: ChapterLog, moment: number): string {
  const row = rowsOf(log)[moment - 1];
  return row ? `${log.columns[row.column]?.title}: ${row.words}.` : 'Nothing has been sent yet.';
}
