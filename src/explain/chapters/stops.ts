/** Finds the place in a run that a chapter's `<Cue>` names. */
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import { clusterAt, rowsOf } from './cluster-at.ts';
import type { ChapterStop } from './definitions/definition.ts';

/** The part of a run that the picture plays, between two moments. */
export interface MomentRange {
  readonly from: number;
  readonly to: number;
}

/** Returns undefined if one of the stop's events didn't happen, or its passage would be untrue. */
export function findStop(log: ChapterLog, { at, from = at, isTrueOf }: ChapterStop): MomentRange | undefined {
  if (!at) return { from: 0, to: 0 };
  const [first = 0, last = 0] = [from, at].map((matches) =>
    rowsOf(log).findIndex(({ event }) => event && matches?.(event)),
  );
  if (first < 0 || last < 0 || isTrueOf?.(clusterAt(log, last + 1)) === false) return undefined;
  return { from: first, to: last + 1 };
}
