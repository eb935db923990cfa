/** Adds the table of requests to a close-up of one Pod's admission. */
import { admissionsOf, hasSentObjects, isNotable } from '../../../../../explain/questions/admission.ts';
import { podsOf } from '../../../../../explain/questions/requests.ts';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { BUSY_DAY, type CloseUp } from '../../close-up.ts';
import type { Judgment, Requests } from './book-objects.ts';
import { byTitle, type Table, tableOf } from './rows.ts';
import { Summary, tableStops } from './summary.tsx';
import { OpenRow, RequestTable } from './table.tsx';

export type WithTable<Facts> = ((Facts & { readonly table?: undefined }) | { readonly table: Table }) & {
  /** The goals that are judged on the book's objects, by their names. */
  readonly judgments: Readonly<Record<string, Judgment>>;
};

/** The drawing of one Pod can't show other kinds, updates, or what a mutating policy in policy.yaml did. */
function needsTable(run: Run, requests: Requests): boolean {
  const others = [...requests.values()].filter(
    ({ kind, operation }) => kind !== 'Pod' || operation !== 'create',
  );
  return (
    requests.size > 0 &&
    (hasSentObjects(run) ||
      others.length === requests.size ||
      others.some(({ verdicts, dependent }) => verdicts.some(isNotable) || dependent?.isAccepted === false) ||
      ofKind(run.events, 'manifest.sent').some(({ data }) => data.object.kind === 'MutatingAdmissionPolicy'))
  );
}

export function withTable<Facts extends object>(
  { read, stops, Drawing }: Pick<CloseUp<Facts>, 'read' | 'stops' | 'Drawing'>,
  judge: (requests: Requests, run: Run) => Record<string, Judgment>,
): Pick<CloseUp<WithTable<Facts>>, 'subjects' | 'read' | 'stops' | 'Drawing' | 'panel'> {
  return {
    subjects(run) {
      const requests = byTitle(admissionsOf(run));
      if (!needsTable(run, requests)) return podsOf(run);
      return [BUSY_DAY, ...requests.keys(), ...(hasSentObjects(run) ? [] : podsOf(run))];
    },
    read(run, subject) {
      const requests = byTitle(admissionsOf(run));
      const facts =
        subject === BUSY_DAY || requests.has(subject)
          ? { table: tableOf(run, requests, subject) }
          : read(run, subject);
      return facts && { ...facts, judgments: judge(requests, run) };
    },
    stops: (facts) => (facts.table ? tableStops(facts.table) : stops(facts)),
    Drawing: ({ facts, ...props }) =>
      facts.table ? (
        <Summary table={facts.table} width={props.width} />
      ) : (
        <Drawing {...props} facts={facts} />
      ),
    panel: ({ table }) =>
      table &&
      ((time) =>
        table.details ? <OpenRow details={table.details} /> : <RequestTable table={table} time={time} />),
  };
}
