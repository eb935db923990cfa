/**
 * Caches the default scheduler's results in a comparison, and passes them to the next run. For a large
 * cluster, that halves the run's time.
 */

import { KNOWN_DAYS_FILE, serializeKnownDays } from '@one-pod/simulator/workbench/comparison/known-days.ts';
import type { Comparison } from '#engine';
import { readComparison } from '../../../explain/questions/comparison.ts';
import type { Program } from '../../../runtime/protocol.ts';
import type { PageRun } from '../../state/run/run.ts';

/** The current input's comparison with the most completed rounds. A later one may have stopped early. */
let longest: Comparison | undefined;

export function withKnownDays(program: Program, lastRun: PageRun | undefined): Program {
  const last = readComparison(lastRun ?? { events: [] });
  if (last && (last.digest !== longest?.digest || last.days.length > longest.days.length)) longest = last;
  return longest
    ? { ...program, files: { ...program.files, [KNOWN_DAYS_FILE]: serializeKnownDays(longest) } }
    : program;
}
