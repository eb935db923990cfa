/** Hands a large cluster's next run the default scheduler's days from the last ones, which halves its time. */
import type { Comparison } from '#engine';
import { KNOWN_DAYS_FILE, knownDaysText } from '../../../engine/workbench/comparison/known-days.ts';
import { comparisonOf } from '../../../explain/questions/comparison.ts';
import type { Program } from '../../../runtime/protocol.ts';
import type { PageStore } from '../../state/run/page-store.ts';

/** A run that was stopped early may know fewer days than the one before it. */
let longest: Comparison | undefined;

export function withKnownDays(program: Program, { run }: PageStore): Program {
  const last = comparisonOf(run.peek() ?? { events: [] });
  if (last && (last.digest !== longest?.digest || last.days.length > longest.days.length)) longest = last;
  return longest
    ? { ...program, files: { ...program.files, [KNOWN_DAYS_FILE]: knownDaysText(longest) } }
    : program;
}
