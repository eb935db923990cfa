/** What a workbench reads from a scene. */
import type { Scene } from '../../pictures/close-ups/scene.ts';
import type { Table } from '../../pictures/close-ups/steps/admission/rows.ts';
import type { Day } from '../../pictures/close-ups/steps/scheduling/day/facts.ts';
import type { DaysReport } from './days/with-report.ts';

interface WorkbenchFacts {
  readonly day?: Day;
  readonly report?: DaysReport;
  readonly table?: Table;
}

/** A program that the reader has rewritten may have neither days nor a table. */
export const busyDayIn = ({ facts }: Scene): WorkbenchFacts => facts ?? {};
