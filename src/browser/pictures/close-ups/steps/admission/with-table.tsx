/** Adds the table of requests to a close-up of one Pod's admission. */
import {
  type Admission,
  hasSentObjects,
  readAdmissions,
} from '../../../../../explain/questions/admission.ts';
import { podsOf } from '../../../../../explain/questions/requests.ts';
import { isNotable } from '../../../../../explain/questions/rule-verdicts.ts';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { BUSY_DAY, type CloseUp } from '../../close-up.ts';
import { type AdmissionsByTitle, isSampleObject, type Judgment } from './book-objects.ts';
import { buildTrialTable, findFileError, indexByTitle, type TrialTable } from './rows.ts';
import { Summary, tableStops } from './summary.tsx';
import { TablePanel } from './table.tsx';

export type WithTable<Facts> = ((Facts & { readonly table?: undefined }) | { readonly table: TrialTable }) & {
  /** The results of the goals that are checked against the sample objects, keyed by goal name. */
  readonly judgments: Readonly<Record<string, Judgment>>;
};

const hasSentFile = (run: Run): boolean =>
  ofKind(run.events, 'trial.started').some(({ data }) => data.wanted === 'objects') ||
  findFileError(run) !== undefined;

const isBooksPod = ({ kind, namespace, name, operation, isFromFile }: Admission): boolean =>
  !isFromFile && `${operation} ${kind} ${namespace}/${name}` === 'create Pod default/nginx';

/**
 * Returns the requests to list. If the run sent a file, omits the book's nginx Pod, which would look like
 * part of that file.
 */
const rowsOf = (run: Run, admissions = readAdmissions(run, isSampleObject)): AdmissionsByTitle =>
  indexByTitle(hasSentFile(run) ? admissions.filter((each) => !isBooksPod(each)) : admissions);

/**
 * Whether to show the table. The single-Pod drawing can't show a file of objects, other kinds, updates or
 * mutating policies.
 */
function needsTable(run: Run, requests: AdmissionsByTitle): boolean {
  if (hasSentFile(run)) return true;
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
  {
    read,
    stops,
    findStopEvents,
    table,
    Drawing,
  }: Pick<CloseUp<Facts>, 'read' | 'stops' | 'findStopEvents' | 'table' | 'Drawing'>,
  judge: (requests: AdmissionsByTitle, run: Run) => Record<string, Judgment>,
): Required<
  Pick<
    CloseUp<WithTable<Facts>>,
    'subjects' | 'read' | 'stops' | 'findStopEvents' | 'table' | 'Drawing' | 'panel'
  >
> {
  return {
    subjects(run) {
      const requests = rowsOf(run);
      if (!needsTable(run, requests)) return podsOf(run);
      return [BUSY_DAY, ...requests.keys(), ...(hasSentObjects(run) || hasSentFile(run) ? [] : podsOf(run))];
    },
    read(run, subject) {
      const admissions = readAdmissions(run, isSampleObject);
      const requests = rowsOf(run, admissions);
      const facts =
        subject === BUSY_DAY || requests.has(subject)
          ? { table: buildTrialTable(run, requests, subject) }
          : read(run, subject);
      return facts && { ...facts, judgments: judge(indexByTitle(admissions), run) };
    },
    stops: (facts) => (facts.table ? tableStops(facts.table) : stops(facts)),
    findStopEvents: (run, subject, facts) =>
      facts.table ? {} : (findStopEvents?.(run, subject, facts) ?? {}),
    table: (facts) => (facts.table ? undefined : table?.(facts)),
    Drawing: ({ facts, ...props }) =>
      facts.table ? (
        <Summary table={facts.table} width={props.width} />
      ) : (
        <Drawing {...props} facts={facts} />
      ),
    panel: ({ table }) => table && ((time) => <TablePanel table={table} time={time} />),
  };
}
