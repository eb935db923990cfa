/** The headline for a run in which a hook failed. While the reader types, the table may still show an older run. */
import { admissionsOf } from '../../../explain/questions/admission.ts';
import { ofKind } from '../../../explain/questions/run.ts';
import { isBooksObject } from '../../pictures/close-ups/steps/admission/book-objects.ts';
import { headlineFor } from '../../pictures/close-ups/steps/admission/outcome-words.ts';
import { byTitle, tableOf } from '../../pictures/close-ups/steps/admission/rows.ts';
import type { PageRun } from '../../state/run/run.ts';

/** Undefined if the program itself failed, or if no hook did. */
export function hookFailureIn(run: PageRun | undefined): { headline: string; clues: string } | undefined {
  if (run?.status !== 'done' || ofKind(run.events, 'admission.failed').length === 0) return undefined;
  const { outcome, reads } = tableOf(run, byTitle(admissionsOf(run, isBooksObject)), '');
  return { headline: headlineFor(outcome), clues: reads.join(' ') };
}
