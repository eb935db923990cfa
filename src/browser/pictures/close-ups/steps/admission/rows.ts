/** The table of steps 7 and 9: one row for each of the reader's requests. */
import { adviceFor, clusterUseWarning } from '../../../../../explain/admission/advice.ts';
import {
  type Admission,
  authorOf,
  isNotable,
  type Result,
  type RuleVerdict,
} from '../../../../../explain/questions/admission.ts';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { changesIn, changeWords } from './changes.ts';
import { type MarkedLine, markedLines } from './marked-lines.ts';

export interface RowAnswer {
  readonly result: Result;
  readonly by: string;
  /** The message, or what was changed. */
  readonly words: string;
}

export interface Row {
  /** Such as `Deployment shop (update)`. It's also the subject that opens the row. */
  readonly title: string;
  readonly isAccepted: boolean;
  readonly answers: readonly RowAnswer[];
  /** Such as a Deployment's Pods. */
  readonly dependent?: Row | undefined;
}

/** A request in an open row. */
export interface Detail extends Row {
  readonly answers: readonly (RowAnswer & {
    readonly expression?: string | undefined;
    readonly otherReads: readonly string[];
  })[];
  readonly advice: readonly string[];
  readonly lines: readonly MarkedLine[];
}

export interface Table {
  readonly rows: readonly Row[];
  /** What was assumed, and warnings about the rules. */
  readonly notes: readonly string[];
  /** The open row's request, and its dependent. */
  readonly details?: readonly Detail[] | undefined;
}

/** The requests by their titles, which are made unique. */
export function byTitle(admissions: readonly Admission[]): Map<string, Admission> {
  const counts = new Map<string, number>();
  return new Map(
    admissions.map((admission) => {
      const { kind, namespace, name, operation } = admission;
      const place = namespace === '' || namespace === 'default' ? '' : `${namespace}/`;
      const title = `${kind} ${place}${name}${operation === 'create' ? '' : ` (${operation})`}`;
      const count = (counts.get(title) ?? 0) + 1;
      counts.set(title, count);
      return [count > 1 ? `${title}, request ${count}` : title, admission];
    }),
  );
}

export function tableOf(
  { events, kept }: Run & { readonly kept?: number },
  requests: ReadonlyMap<string, Admission>,
  subject: string,
): Table {
  const open = requests.get(subject);
  const noted = ofKind(events, 'manifest.noted').map(({ data: { file, line, message, isWarning } }) =>
    isWarning ? `${file}, line ${line}: ${message}` : message,
  );
  const details = open && [
    detailOf(subject, open),
    ...(open.dependent ? [detailOf(dependentTitle(open.dependent), open.dependent)] : []),
  ];
  return {
    rows: [...requests].map(([title, admission]) => rowOf(title, admission)),
    notes: [
      kept ? 'This run is too long for the table, so the last requests may be missing.' : [],
      clusterUseWarning(events) ?? [],
      [...new Set(noted)],
    ].flat(),
    details,
  };
}

const dependentTitle = ({ kind }: Admission): string => `Its ${kind}s`;

function rowOf(title: string, admission: Admission): Row {
  const { verdicts, isAccepted, dependent } = admission;
  const notable = verdicts.filter(isNotable).map((verdict) => answerOf(verdict, admission));
  const result = verdicts[0]?.result ?? 'not matched';
  const names = verdicts.filter((each) => each.result === result).map(({ by }) => by);
  const by = names.length > 2 ? `${names.length} rules` : names.join(' and ') || 'any rule';
  return {
    title,
    isAccepted,
    answers: notable.length > 0 ? notable : [{ result, by, words: '' }],
    dependent: dependent && rowOf(dependentTitle(dependent), dependent),
  };
}

function answerOf({ result, by, message = '' }: RuleVerdict, { events }: Admission): RowAnswer {
  if (result !== 'changed') return { result, by, words: shortReason(message) };
  const calls = ofKind(events, 'admission.mutated').filter(({ data }) => authorOf(data) === by);
  const [first = '', second] = calls.map((call) => changesIn([call]).map(changeWords).join(', '));
  return {
    result,
    by,
    words: second ? `${first}${second === first ? ', twice' : `. Called again, it ${second}`}` : first,
  };
}

const EXEMPT = 'With `one-pod webhook`, `kube-system` is exempt, so your webhook wouldn’t get this request.';

function detailOf(title: string, admission: Admission): Detail {
  const { verdicts, isAccepted, namespace, events } = admission;
  const isExempt = isAccepted && namespace === 'kube-system' && ofKind(events, 'hook.called').length > 0;
  return {
    title,
    isAccepted,
    answers: verdicts.map((verdict) => ({
      ...answerOf(verdict, admission),
      expression: verdict.expression?.trim(),
      otherReads: (verdict.reads ?? [])
        .filter(({ path }) => path[0] !== 'object')
        .map(({ path, value = '(not set)' }) => `${path.join('.')}: ${value}`),
    })),
    advice: [...adviceFor(admission), ...(isExempt ? [EXEMPT] : [])],
    lines: markedLines(admission),
  };
}

/** Kubernetes' message, without the names and the expression that the row already shows. */
const shortReason = (message: string): string =>
  message
    .replace(/^expression '.*?' resulted in error: /s, '')
    .replace(/^\S+ "[^"]*" is (?:invalid|forbidden): /, '')
    .replace(/^(?:admission|failed calling) webhook \S+ (?:denied the request:? )?/, '')
    .replace(/^failed to call webhook: an error on the server \("(.*)"\).*/s, '$1');
