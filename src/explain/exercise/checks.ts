/**
 * Checks of an exercise: functions over the trace of the reader's run. They look at what happened, never at the text,
 * and say in words that teach what was missing.
 */
import type { TraceEvent } from '#engine';
import type { Output } from '../../runtime/protocol.ts';

export interface CheckResult {
  readonly passed: boolean;
  /** It hasn't passed, but only because an earlier failure ended the run. */
  readonly isUntried?: boolean;
  /** One sentence: what is so, or what is missing and where to look. */
  readonly words: string;
  /**
   * The words after "Solved:", on the one result that proves them. They're shown only if every result has passed, so
   * they have to be computed from the events, or be true of every solution.
   */
  readonly outcome?: string;
}

/** `outputs` is for programs without a Cluster, and so without a trace. */
export type Check = (events: readonly TraceEvent[], outputs?: readonly Output[]) => readonly CheckResult[];

const files = import.meta.glob<{ readonly check: Check }>('/content/cells/*/*/check.ts');

/** The check of an exercise, by its file below content/cells. */
export async function checksOf(file: string): Promise<Check> {
  const load = files[`/content/cells/${file}`];
  if (!load) throw new Error(`There is no check ${file} below content/cells.`);
  return (await load()).check;
}
