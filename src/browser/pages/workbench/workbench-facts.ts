/** Gives typed access to the facts that a workbench reads from a close-up's scene. */
import type { Scene } from '../../pictures/close-ups/scene.ts';
import type { TrialTable } from '../../pictures/close-ups/steps/admission/rows.ts';
import type { DayFacts } from '../../pictures/close-ups/steps/scheduling/day/facts.ts';
import type { DaysReport } from './days/with-report.ts';

interface WorkbenchFacts {
  readonly day?: DayFacts;
  readonly report?: DaysReport;
  readonly table?: TrialTable;
}

/**
 * Returns a scene's scheduler comparison (`day` and `report`) or admission `table`. A program that the reader
 * has rewritten may produce neither.
 */
export const workbenchFactsOf = ({ facts }: Scene): WorkbenchFacts => facts ?? {};

/** Whether a scene shows a comparison that's still running, or that was interrupted. */
export function isPartial(scene: Scene): boolean {
  const { day } = workbenchFactsOf(scene);
  return day !== undefined && day.repeats === undefined;
}
