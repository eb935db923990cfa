/** The result on the Mutate and Validate workbenches. */
import type { ComponentChildren, VNode } from 'preact';
import { headlineFor, resultLines } from '../../pictures/close-ups/steps/admission/outcome-words.ts';
import type { Table } from '../../pictures/close-ups/steps/admission/rows.ts';
import { Finding, withCode } from './finding.tsx';

interface FindingProps {
  readonly table: Table;
  /** The button "Paste your manifests". */
  readonly paste: ComponentChildren;
}

export const AdmissionFinding = ({ table, paste }: FindingProps): VNode => (
  <Finding headline={table.failure ? `Couldn’t use ${table.failure.file}.` : headlineFor(table.outcome)}>
    <p>
      {withCode(resultLines(table.outcome).join(' '))} {paste}
    </p>
  </Finding>
);
