/**
 * The types and the loader for the checks that grade exercises. A check inspects the trace of the reader's
 * run, never their source code, and explains what was missing.
 */
import type { TraceEvent } from '#engine';
import type { Output } from '../../runtime/protocol.ts';

export interface CheckResult {
  readonly passed: boolean;
  /** Whether the check couldn't be tried, because an earlier failure ended the run. */
  readonly isUntried?: boolean;
  /** One sentence that says what worked, or what's missing and where to look. */
  readonly words: string;
  /**
   * The text after "Solved:", set on the one result that proves it. It's shown once every result has passed,
   * so it must be computed from the events, or be true of every solution.
   */
  readonly outcome?: string;
}

/** Grades a run. A program without a Cluster has no trace, so its check reads `outputs`. */
export type Check = (events: readonly TraceEvent[], outputs?: readonly Output[]) => readonly CheckResult[];

const files: Record<string, () => Promise<{ readonly check: Check }>> = {
  ...import.meta.glob<{ readonly check: Check }>('/content/cells/*/*/check.ts'),
  '/content/cells/small/driver/check.ts': () => import('../../compact/driver/check.ts'),
};

/** Loads an exercise's check. `file` is relative to content/cells. */
export async function loadCheck(file: string): Promise<Check> {
  const load = files[`/content/cells/${file}`];
  if (!load) throw new Error(`There is no check ${file} below content/cells.`);
  return (await load()).check;
}
