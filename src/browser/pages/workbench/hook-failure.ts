/**
 * Builds the headline for a run in which an admission hook failed. It reads the run directly, because the
 * results on screen may still be from an older run.
 */
import { readAdmissions } from '../../../explain/questions/admission.ts';
import { ofKind } from '../../../explain/questions/run.ts';
import { isSampleObject } from '../../pictures/close-ups/steps/admission/book-objects.ts';
import { describeTrialOutcome } from '../../pictures/close-ups/steps/admission/outcome-messages.ts';
import { buildTrialTable, indexByTitle } from '../../pictures/close-ups/steps/admission/rows.ts';
import type { PageRun } from '../../state/run/run.ts';

/**
 * Returns the headline, and hints about the cause. Undefined if no hook failed, or if the whole program did.
 */
export function readHookFailure(run: PageRun | undefined): { headline: string; clues: string } | undefined {
  if (run?.status !== 'done' || ofKind(run.events, 'admission.failed').length === 0) return undefined;
  const { outcome, reads } = buildTrialTable(run, indexByTitle(readAdmissions(run, isSampleObject)), '');
  return { headline: describeTrialOutcome(outcome), clues: reads.join(' ') };
}
