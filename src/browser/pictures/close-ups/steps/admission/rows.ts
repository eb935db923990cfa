/**
 * Builds the table of admission results, with one row for each of the reader's requests. A "rule" is a
 * webhook or policy. The simulation guesses values that only the reader's real cluster would know.
 */
import type { EventData, TraceEvent } from '#engine';
import { adviceFor, clusterUseWarning } from '../../../../../explain/admission/advice.ts';
import { coverageOf, type TrialCoverage } from '../../../../../explain/admission/coverage.ts';
import { findLostMetadata, findLostSettings } from '../../../../../explain/admission/lost-settings.ts';
import { type TrialTally, tallyResults } from '../../../../../explain/admission/outcome.ts';
import {
  findSelectorLosses,
  type SelectorLoss,
  servicesIn,
} from '../../../../../explain/admission/selector-losses.ts';
import {
  type ChangedPod,
  type ProvidedObject,
  readChangedPod,
  readProvidedObjects,
} from '../../../../../explain/admission/startup/changed-pods.ts';
import { describeChange, findLastingChanges } from '../../../../../explain/change/pod-changes.ts';
import { templateOf } from '../../../../../explain/manifest/workloads.ts';
import {
  type Admission,
  decidingAdmission,
  storedObjectOf,
} from '../../../../../explain/questions/admission.ts';
import {
  type AdmissionResult,
  authorOf,
  isFromReaderRule,
  isNotable,
  type RuleVerdict,
} from '../../../../../explain/questions/rule-verdicts.ts';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { isSampleObject } from './book-objects.ts';
import { describeFilledValues, describeRuleReads } from './caveat-messages.ts';
import { buildMarkedLines, type MarkedLine, rootOf } from './marked-lines.ts';
import { findSharedChanges, findUndoneFields, type SharedChange } from './shared-changes.ts';

export interface RowAnswer {
  readonly result: AdmissionResult;
  readonly by: string;
  /**
   * The text to show: the rule's message, a description of its changes, or advice on supplying a guessed
   * value.
   */
  readonly words: string;
  /** The value that we had to guess, if the result is `depends`. */
  readonly about?: string | undefined;
  /** The conditions under which the result would be different, because it's based on guessed values. */
  readonly unless?: readonly string[];
}

export interface TrialRow {
  /**
   * The row's unique title, such as `Deployment shop (update)`. Picking it as the picture's subject expands
   * the row.
   */
  readonly title: string;
  /** The row's overall result. For a workload, it may be the result of its Pods. */
  readonly result: AdmissionResult;
  /**
   * The API server's final decision. Undefined if the request wasn't tested, or if its result depends on a
   * guess.
   */
  readonly ending?: 'accepted' | 'rejected' | undefined;
  readonly answers: readonly RowAnswer[];
  /** The requests that controllers sent as a consequence, such as for a Deployment's Pods. */
  readonly dependents?: readonly TrialRow[] | undefined;
}

/** A top-level row, for a request that the reader sent. */
export interface ObjectRow extends TrialRow {
  readonly kind: string;
  /** The index in `dependents` of the request that decided the result, or -1 for the row's own request. */
  readonly decidedBy: number;
  /** What got the result, such as `Pod` or `Pods of Deployment`. */
  readonly subject: string;
  /** The title without the kind, such as `shop (update)`. */
  readonly name: string;
  /** The object's name, and its containers' names and images, which a message may quote. */
  readonly names: readonly string[];
  /** The mutated Pod, for checking that it still starts. Only set if a rule changed its `spec`. */
  readonly pod?: ChangedPod | undefined;
  /** The Pod's own settings that a rule removed, such as "the variable `MODE`". */
  readonly lostSettings?: readonly string[] | undefined;
  /** The Services and controllers that no longer select the Pod. Only set if a rule changed its labels. */
  readonly losses?: readonly SelectorLoss[] | undefined;
}

/** The details of one request, shown when its row is expanded. */
export interface RequestDetail extends Omit<TrialRow, 'result'> {
  readonly answers: readonly (RowAnswer & {
    readonly expression?: string | undefined;
    readonly otherReads: readonly string[];
  })[];
  readonly advice: readonly string[];
  /** A sentence that lists the values that the simulation filled in. */
  readonly assumed: string | undefined;
  readonly lines: readonly MarkedLine[];
}

export interface TrialTable {
  /** The rows, starting with those that need attention. */
  readonly rows: readonly ObjectRow[];
  readonly changes: readonly SharedChange[];
  /** The fields in which admission undid a rule's change before the object was stored. */
  readonly undoneFields: readonly string[];
  /** The objects that a changed Pod may refer to. */
  readonly provided: readonly ProvidedObject[];
  /** Notes about inputs that may explain the outcome, such as a rule reading the clock or an absent field. */
  readonly reads: readonly string[];
  /** Whether all objects are the book's unedited samples. */
  readonly hasOnlySamples: boolean;
  /** The results' totals, for the headline and the captions. */
  readonly outcome: TrialTally;
  /** Warnings about the rules, and the assumptions that may decide a result. */
  readonly notes: readonly string[];
  /** Minor notes, shown under "How your cluster may differ". */
  readonly asides: readonly string[];
  /** The values that the simulation filled in for a webhook, because the reader didn't supply them. */
  readonly filled: readonly string[];
  /** The reader's rules, if the program sent a file of objects. */
  readonly rules: EventData['trial.started']['rules'];
  /** Which of the requests that the rules match were tried, if the program sent a file of objects. */
  readonly coverage?: TrialCoverage | undefined;
  /** A sentence for each rule that matched nothing, saying which requests it would match. */
  readonly waiting: readonly string[];
  /** The file to check on a real cluster. Only creations and updates can be checked with `kubectl apply`. */
  readonly fileToCheck?: string | undefined;
  /** A file that couldn't be used, and why. */
  readonly failure?: { readonly file: string; readonly words: string } | undefined;
  /** The title of the open row. */
  readonly open?: string | undefined;
  /**
   * The expanded row's request and its dependents. The dependents come first if one of them decided the
   * result.
   */
  readonly details?: readonly RequestDetail[] | undefined;
}

/** Indexes the requests by a unique title, such as `Pod web` or `Pod web, request 2`. */
export function indexByTitle(admissions: readonly Admission[]): Map<string, Admission> {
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

export function buildTrialTable(
  { events, kept }: Run & { readonly kept?: number },
  requests: ReadonlyMap<string, Admission>,
  subject: string,
): TrialTable {
  const open = requests.get(subject);
  const noted = ofKind(events, 'manifest.noted').map(({ data }) => data);
  const notes = noted
    .filter(({ isAside }) => !isAside)
    .sort((a, b) => Number(b.isWarning) - Number(a.isWarning))
    .map(({ file, line, message, isWarning }) => (isWarning ? `${file}, line ${line}: ${message}` : message));
  const requestDetails = open ? [buildDetail(subject, open)] : [];
  const dependentDetails =
    open?.dependents.map((each) => buildDetail(dependentTitle(each, open), each)) ?? [];
  const started = ofKind(events, 'trial.started').at(-1)?.data;
  const all = [...requests.values()].flatMap((admission) => [admission, ...admission.dependents]);
  const verdicts = all.flatMap(({ verdicts }) => verdicts);
  const userReaders = ofKind(events, 'admission.guessed').flatMap(({ data }) =>
    data.isUser ? data.rule : [],
  );
  const matched = new Set(verdicts.flatMap(({ by, result }) => (result === 'not matched' ? [] : by)));
  // If a plugin such as PodSecurity denied a request first, we can't tell whether a rule would have matched
  // it.
  const wasOvertaken = verdicts.some(({ by, result }) => result === 'denied' && !isFromReaderRule({ by }));
  const outcome = tallyResults(requests, started?.rules ?? []);
  const services = servicesIn([...requests.values()]);
  const rows = outcome.titles.map((title): ObjectRow => {
    const admission = requests.get(title) as Admission;
    return { ...buildObjectRow(title, admission), losses: findSelectorLosses(admission, services) };
  });
  return {
    rows,
    changes: findSharedChanges(requests),
    undoneFields: [...new Set(all.flatMap(findUndoneFields))],
    provided: rows.some(({ pod }) => pod) ? readProvidedObjects({ events }) : [],
    reads: ofKind(events, 'trial.read').flatMap(({ data }) => describeRuleReads(data, outcome)),
    hasOnlySamples: [...requests.values()].every(({ sent }) => isSampleObject(sent)),
    outcome,
    notes: [
      kept ? 'This run is too long to show in full, so the last requests may be missing.' : [],
      clusterUseWarning(events) ?? [],
      [...new Set(notes)],
    ].flat(),
    asides: [...new Set(noted.flatMap(({ message, isAside }) => (isAside ? message : [])))],
    filled: [...new Set(all.flatMap(filledIn))],
    rules:
      started?.wanted === 'objects'
        ? started.rules.map((rule) => (userReaders.includes(rule.name) ? { ...rule, readsUser: true } : rule))
        : [],
    coverage:
      started?.wanted === 'objects' && started.rules.length > 0
        ? coverageOf([...requests.values()], started)
        : undefined,
    waiting: (started?.rules ?? [])
      .filter(({ name }) => requests.size > 0 && !wasOvertaken && !matched.has(name))
      .map(({ name, waitsFor }) => `${name} didn’t run on any of these. It waits for ${waitsFor}.`),
    fileToCheck:
      started?.wanted === 'objects' && started.rules.length > 0 && [...requests.values()].some(isApplied)
        ? started.file
        : undefined,
    failure: findFileError({ events }),
    open: open && subject,
    details:
      open &&
      (decidingAdmission(open) === open
        ? [...requestDetails, ...dependentDetails]
        : [...dependentDetails, ...requestDetails]),
  };
}

export function findFileError({ events }: Pick<Run, 'events'>): TrialTable['failure'] {
  let hasWritten = false;
  for (const { kind, actor, data } of ofKind(events, 'trial.failed', 'request.sent', 'command.finished')) {
    if (kind === 'trial.failed')
      return { file: data.file, words: `${data.file}, line ${data.line}: ${data.message}` };
    if (kind === 'request.sent') {
      hasWritten ||= actor === 'kubectl' && data.method !== 'GET';
      continue;
    }
    // Detect a kubectl command that failed before it sent any of its file's objects.
    const file = /\b(?:apply|create|replace) .*?-f (\S+\.yaml)/.exec(data.line)?.[1];
    if (file && data.exitCode !== 0 && data.stdout === '' && !hasWritten) return { file, words: data.stderr };
    hasWritten = false;
  }
  return undefined;
}

const filledIn = ({ filled = [], filledForDependents = [] }: Admission): string[] => [
  ...filled.flatMap(({ values }) => values),
  ...filledForDependents,
];

const isApplied = ({ operation, isFromFile }: Admission): boolean =>
  isFromFile && (operation === 'create' || operation === 'update');

function dependentTitle({ kind, name, operation }: Admission, owner: Admission): string {
  if (kind === owner.kind && name === owner.name) return `A controller’s ${operation}`;
  const isExpected = operation === 'create' || (operation === owner.operation && operation !== 'update');
  return `Its ${pluralOf(kind)}${isExpected ? '' : ` (${operation})`}`;
}

const endingOf = ({ result, isAccepted }: Admission): TrialRow['ending'] =>
  result === 'not tested' || result === 'depends' ? undefined : isAccepted ? 'accepted' : 'rejected';

const pluralOf = (kind: string): string => (kind.endsWith('s') ? kind : `${kind}s`);

function buildObjectRow(title: string, admission: Admission): ObjectRow {
  const { kind, dependents } = admission;
  const decided = decidingAdmission(admission);
  const pod = readChangedPod(admission);
  return {
    ...buildRow(title, admission),
    kind,
    decidedBy: dependents.indexOf(decided),
    subject: decided.kind === kind ? kind : `${pluralOf(decided.kind)} of ${kind}`,
    name: title.slice(kind.length + 1),
    names: namesIn(decided),
    pod,
    lostSettings: [...(pod ? findLostSettings(pod) : []), ...findLostMetadata(admission)],
  };
}

function namesIn({ name, object }: Admission): string[] {
  const { initContainers, containers } = templateOf(Object(object))?.spec ?? {};
  const parts = [initContainers, containers].flat().flatMap((each) => [each?.name, each?.image]);
  return [name, object?.metadata?.name, object?.metadata?.generateName, ...parts].filter(
    (each) => typeof each === 'string',
  );
}

function buildRow(title: string, admission: Admission): TrialRow {
  const { verdicts, result, dependents } = admission;
  const decided = decidingAdmission(admission);
  const notable = verdicts.filter(isNotable).map((verdict) => answerOf(verdict, admission));
  const names = verdicts
    .filter((each) => each.result === result && isFromReaderRule(each))
    .map(({ by }) => by);
  const by = names.length > 2 ? `${names.length} rules` : names.join(' and ') || 'any rule';
  return {
    title,
    result: decided.result,
    ending: endingOf(admission),
    answers: isNotable(admission) ? notable : [{ result, by, words: '' }, ...notable],
    dependents: dependents.map((each) => buildRow(dependentTitle(each, admission), each)),
  };
}

function answerOf(verdict: RuleVerdict, admission: Admission): RowAnswer {
  const unless = verdict.guesses?.map((guess) => guess.unless) ?? [];
  return { ...plainAnswerOf(verdict, admission), ...(unless.length > 0 && { unless }) };
}

function plainAnswerOf(
  { result, by, message = '', reason = message, about }: RuleVerdict,
  admission: Admission,
): RowAnswer {
  const { events } = admission;
  if (about) return { result, by, about, words: message };
  const operation =
    ofKind(events, 'admission.failed').find(({ data }) => data.hook === by)?.data.unapplied?.operation ??
    ofKind(events, 'policy.evaluated').find(({ data }) => data.policy === by && data.message === message)
      ?.data.unapplied;
  if (operation) {
    const value = 'value' in operation ? ` with the value ${JSON.stringify(operation.value)}` : '';
    return { result, by, words: `${operation.op} ${operation.path}${value}: ${reason}` };
  }
  if (result !== 'changed') return { result, by, words: reason };
  const calls = ofKind(events, 'admission.mutated').filter(({ data }) => authorOf(data) === by);
  const [first = '', second] = calls.map((call) => describeLastingChanges(call, admission));
  return {
    result,
    by,
    words: second ? `${first}${second === first ? ', twice' : `. Called again, it ${second}`}` : first,
  };
}

/** Describes the changes of one call that are still in the stored object. */
function describeLastingChanges(call: TraceEvent<'admission.mutated'>, admission: Admission): string {
  const lasting = findLastingChanges([call], storedObjectOf(admission));
  return lasting.map(describeChange).join(', ') || 'made a change that was undone';
}

const EXEMPT = 'With `one-pod webhook`, `kube-system` is exempt, so your webhook wouldn’t get this request.';

function buildDetail(title: string, admission: Admission): RequestDetail {
  const { verdicts, isAccepted, namespace, events } = admission;
  const guesses = verdicts.flatMap(({ guesses = [] }) => guesses);
  const isExempt = isAccepted && namespace === 'kube-system' && ofKind(events, 'hook.called').length > 0;
  return {
    title,
    ending: endingOf(admission),
    answers: verdicts.map((verdict) => ({
      ...answerOf(verdict, admission),
      expression: verdict.expression?.trim(),
      otherReads: (verdict.reads ?? [])
        .filter(({ path }) => path[0] !== rootOf(admission))
        .map(({ path, value = '(not set)' }) => `${path.join('.')}: ${value}`),
    })),
    advice: [
      ...new Set(guesses.map(({ about, advice }) => `We had to guess ${about}. ${advice}`)),
      ...adviceFor(admission),
      ...(isExempt ? [EXEMPT] : []),
    ],
    assumed: describeFilledValues(admission.filled?.flatMap(({ values }) => values) ?? []),
    lines: buildMarkedLines(admission),
  };
}
