/**
 * Reads from a run what admission did with each of the reader's requests, and with the requests that
 * controllers sent as a result.
 */
import type { EventData, KubeObject, TraceEvent } from '#engine';
import { applyGuesses } from './admission-guesses.ts';
import { isFromReader, readRequests, type TracedRequest } from './requests.ts';
import {
  type AdmissionResult,
  API_SERVER,
  authorOf,
  finalizeVerdicts,
  isObjection,
  isRefusal,
  type RuleVerdict,
  resultOf,
  severityOf,
  verdictsIn,
} from './rule-verdicts.ts';
import { causesOf, ofKind, type Run } from './run.ts';

type Tried = EventData['manifest.tried'];

/** One request's path through admission, and its result. */
export interface Admission {
  readonly operation: Tried['operation'];
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly sent: Partial<KubeObject> | undefined;
  /** The object as the last admission step saw it, after defaulting and mutation. */
  readonly object: Partial<KubeObject> | undefined;
  readonly isAccepted: boolean;
  /** The result of the first verdict, which is the most severe. */
  readonly result: AdmissionResult;
  /** Each rule's verdict, most severe first. A built-in plugin only appears if it objects. */
  readonly verdicts: readonly RuleVerdict[];
  readonly events: readonly TraceEvent[];
  /** Whether the request came from a file of objects, as opposed to a command. */
  readonly isFromFile: boolean;
  /** The values that we filled in for a hook, because the reader didn't supply them. */
  readonly filled?: readonly EventData['admission.filled'][];
  /**
   * The resulting requests by controllers, such as a Deployment's Pods. Only has the most severe one of each
   * notable kind.
   */
  dependents: readonly Admission[];
  /** The most severe of `dependents`. */
  dependent?: Admission | undefined;
  /** The values that we filled in for any controller's request, even one that isn't in `dependents`. */
  filledForDependents?: readonly string[];
}

/**
 * Returns the request that decides the overall result: this one, or its `dependent` if that's more severe.
 */
export const decidingAdmission = (admission: Admission): Admission =>
  admission.dependent && severityOf(admission.dependent) > severityOf(admission)
    ? admission.dependent
    : admission;

/** The changes that the reader's rules made to the object, in order. */
export const mutationsOf = ({ events, verdicts }: Admission): EventData['admission.mutated'][] =>
  ofKind(events, 'admission.mutated')
    .map(({ data }) => data)
    .filter((data) => verdicts.some(({ by, result }) => result === 'changed' && by === authorOf(data)));

/**
 * Returns the object as the API server stored it, or as admission left it if nothing was stored. Defaults and
 * the second round of plugins can undo a rule's change.
 */
export const storedObjectOf = ({ events, object }: Admission): unknown =>
  ofKind(events, 'etcd.put').findLast(({ data }) => Object(data.value).kind === object?.kind)?.data.value ??
  object;

/** Whether the program sent a file of objects. */
export const hasSentObjects = ({ events }: Run): boolean =>
  events.some(({ kind }) => kind === 'manifest.tried');

export interface WriteRequest extends TracedRequest {
  /** The event that `applyPolicies` or `sendEach` emitted for this request, if one of them sent it. */
  readonly mark: TraceEvent<'manifest.sent'> | undefined;
}

export const writeRequestsOf = (run: Run): WriteRequest[] =>
  readRequests(run)
    .filter(({ received }) => received.data.method !== 'GET')
    .map((request) => {
      const sent = run.events[(request.received.cause ?? 0) - 1];
      const cause = run.events[(sent?.cause ?? 0) - 1];
      return { ...request, mark: cause?.kind === 'manifest.sent' ? cause : undefined };
    });

/**
 * Returns the admission of each of the reader's requests, except those that only set up the rules.
 * @param isForSimulatedCluster whether an object was written for the simulated cluster, so that its result
 * never depends on a guess
 */
export function readAdmissions(
  run: Run,
  isForSimulatedCluster: (sent: unknown) => boolean = () => false,
): Admission[] {
  const writes = writeRequestsOf(run);
  const tried = ofKind(run.events, 'manifest.tried');
  const triedBy = new Map(tried.map((event) => [event.data.sent, event]));
  const hasValidating = ofKind(run.events, 'trial.started').some(({ data }) =>
    data.rules.some(({ isValidating }) => isValidating),
  );
  const isForRules = ({ received }: WriteRequest): boolean =>
    received.data.path.startsWith('/apis/admissionregistration');
  const firstRule = writes.findIndex(isForRules);
  /** The reader's requests, by the id of the event that ends or starts each. */
  const rows = new Map<number, Admission>(
    tried.flatMap(({ id, data }) =>
      data.sent === undefined && !data.workload ? [[id, createUnsentAdmission(data)]] : [],
    ),
  );
  const origins = new Origins(run);
  const judge = (write: WriteRequest, trial: Tried | undefined, origin?: Admission): Admission => {
    const admission = readAdmission(write, trial, hasValidating);
    const guesses = ofKind(write.events, 'admission.guessed').map(({ data }) => data);
    const filled = ofKind(write.events, 'admission.filled').map(({ data }) => data);
    if (guesses.length + filled.length === 0) return admission;
    if (isForSimulatedCluster((origin ?? admission).sent)) return { ...admission, filled };
    return withVerdicts({ ...admission, filled }, applyGuesses(admission.verdicts, guesses));
  };
  /**
   * Controller requests whose origin isn't known yet, retried below. This happens when the trial stores an
   * object ahead of its turn, because other objects need it.
   */
  const early: WriteRequest[] = [];
  const follow = (write: WriteRequest, origin: Admission): void => {
    const isCreation = write.received.data.method === 'POST';
    if (!isCreation && !write.events.some(hasObjection)) return void origins.add(write, origin);
    const admission = judge(write, undefined, origin);
    origins.add(write, origin, admission);
    const [verdict] = admission.verdicts;
    // Ignore a conflict, because the controller retries.
    if (statusOf(write) === 409 && !admission.isAccepted) return;
    if (isCreation || (verdict && verdict.by !== API_SERVER && isObjection(verdict)))
      addDependent(origin, admission);
  };
  for (const [index, write] of writes.entries()) {
    const { mark, received, client } = write;
    // The run may end in the middle of a controller's request.
    if (statusOf(write) === undefined || /^kube(?:let|-scheduler)/.test(client)) continue;
    if (!isFromReader(write)) {
      const origin = origins.of(write);
      if (origin) follow(write, origin);
      else if (received.data.method === 'POST') early.push(write);
      continue;
    }
    const trial = mark && triedBy.get(mark.id);
    const isSetup = mark
      ? !trial
      : isForRules(write) || (index < firstRule && received.data.resource !== 'pods');
    if (isSetup) continue;
    const workload = rows.get(trial?.data.workload ?? 0);
    const admission = judge(write, trial?.data, workload);
    if (workload) addDependent(workload, admission);
    else rows.set(trial?.id ?? received.id, admission);
    origins.add(write, workload ?? admission, admission);
  }
  for (const write of early) {
    const origin = origins.of(write);
    if (origin) follow(write, origin);
  }
  for (const { data } of tried) {
    const origin = data.sent === undefined && rows.get(data.workload ?? 0);
    if (origin) addDependent(origin, createUnsentAdmission(data));
  }
  return [...rows].sort(([a], [b]) => a - b).map(([, admission]) => admission);
}

/**
 * Maps a controller's request to the reader's request that led to it, using the object's owner or else the
 * trace's chain of causes.
 */
class Origins {
  readonly #run: Run;
  /** The reader's request behind each object, by keys such as `Deployment default/shop`. */
  readonly #byObject = new Map<string, Admission>();
  readonly #byRequest = new Map<unknown, Admission>();

  constructor(run: Run) {
    this.#run = run;
  }

  add({ received }: WriteRequest, origin: Admission, admission?: Admission): void {
    this.#byRequest.set(received.data.request, origin);
    if (!admission?.isAccepted) return;
    const { kind, namespace, name, operation } = admission;
    if (operation !== 'create' && (operation !== 'update' || origin !== admission)) return;
    const key = `${kind} ${namespace}/${name}`;
    const earlier = this.#byObject.get(key);
    // After an update that only scales a Deployment, its ReplicaSet's new Pods belong to that update.
    if (earlier && origin === admission && templateOf(earlier) === templateOf(admission))
      for (const [each, request] of this.#byObject)
        if (request === earlier) this.#byObject.set(each, admission);
    this.#byObject.set(key, origin);
  }

  of({ received, events }: WriteRequest): Admission | undefined {
    const owner = decodedIn(events)?.metadata?.ownerReferences?.[0];
    const owned =
      owner && this.#byObject.get(`${owner.kind} ${namespaceIn(received.data.path)}/${owner.name}`);
    if (owned) return owned;
    for (const { kind, data } of causesOf(this.#run, received)) {
      if (kind === 'request.received' && this.#byRequest.has(data.request))
        return this.#byRequest.get(data.request);
      // Objects that were stored to set up the trial have no origin, except for the file's Namespaces.
      if (kind === 'manifest.sent')
        return data.object.kind === 'Namespace'
          ? this.#byObject.get(`Namespace /${data.object.metadata.name}`)
          : undefined;
    }
    return undefined;
  }
}

const statusOf = ({ events }: WriteRequest): number | undefined =>
  ofKind(events, 'response.sent')[0]?.data.status;

const namespaceIn = (path: string): string => /\/namespaces\/([^/?]+)\//.exec(path)?.[1] ?? '';

const hasObjection = (event: TraceEvent): boolean => verdictsIn(event).some(isObjection);

/** Breaks ties between equally severe requests: Pods rank highest, and Events lowest. */
const rankOf = ({ kind }: Admission): number => Number(kind === 'Pod') - Number(kind === 'Event');

function addDependent(origin: Admission, admission: Admission): void {
  for (const { values } of admission.filled ?? [])
    origin.filledForDependents = [...new Set([...(origin.filledForDependents ?? []), ...values])];
  // A workload's update is tried on both an old Pod and a new one.
  const isSameKind = ({ kind, operation }: Admission): boolean =>
    kind === admission.kind && (origin.operation !== 'update' || operation === admission.operation);
  const earlier = origin.dependents.find(isSameKind);
  if (earlier && severityOf(earlier) >= severityOf(admission)) return;
  const [first, ...rest] = [...origin.dependents.filter((each) => each !== earlier), admission]
    .filter(
      (each) =>
        each.kind === 'Pod' ||
        isObjection(each) ||
        (rankOf(each) === 0 && severityOf(each) > severityOf(origin)),
    )
    .sort((a, b) => severityOf(b) - severityOf(a) || rankOf(b) - rankOf(a));
  origin.dependent = first;
  origin.dependents = first
    ? [first, ...rest.filter((each) => each.kind === 'Pod' || isObjection(each))]
    : [];
}

const withVerdicts = (admission: Admission, verdicts: readonly RuleVerdict[]): Admission => ({
  ...admission,
  verdicts,
  result: resultOf(verdicts),
});

const templateOf = ({ sent }: Admission): string => JSON.stringify(Object(sent).spec?.template);

const decodedIn = (events: readonly TraceEvent[]): Partial<KubeObject> | undefined =>
  ofKind(events, 'object.decoded')[0]?.data.object as Partial<KubeObject> | undefined;

/** What validation found wrong with the object, if anything. */
const validationErrorsIn = (events: readonly TraceEvent[]): string | undefined =>
  ofKind(events, 'object.validated')[0]
    ?.data.causes.map(({ field, message }) => `${field}: ${message}`)
    .join(', ') || undefined;

const nameIn = (object: Partial<KubeObject> | undefined): string =>
  object?.metadata?.name ?? `${object?.metadata?.generateName ?? ''}…`;

const createUnsentAdmission = ({ object, namespace, operation, refusal }: Tried): Admission => ({
  operation,
  kind: object.kind,
  namespace,
  name: nameIn(object),
  sent: object,
  object,
  isAccepted: false,
  result: 'not tested',
  verdicts: [{ result: 'not tested', by: '', message: refusal }],
  events: [],
  isFromFile: true,
  dependents: [],
});

/**
 * Reads the admission of one write request.
 * @param hasValidating whether the reader has a validating rule, which never sees an invalid object
 */
export function readAdmission(write: WriteRequest, tried?: Tried, hasValidating = false): Admission {
  const { received, events, mark } = write;
  const { method, path, resource, name } = received.data;
  const sent = tried?.object ?? mark?.data.object ?? decodedIn(events);
  const last = ofKind(events, 'object.defaulted', 'hook.called', 'admission.mutated', 'policy.evaluated').at(
    -1,
  );
  const object: Admission['object'] =
    Object(last?.kind === 'hook.called' ? last.data.review : last?.data).object ?? sent;
  const { status = 500, reason, message, warnings = [] } = ofKind(events, 'response.sent')[0]?.data ?? {};
  // An exported Pod may already have the name that its StatefulSet wants. Count the controller's request as
  // accepted, because the conflict comes after admission.
  const isTaken = reason === 'AlreadyExists' && !isFromReader(write);
  const isAccepted = tried ? tried.refusal === undefined : status < 400 || isTaken;
  const all = events.flatMap(verdictsIn);
  const claimed = [
    ...ofKind(events, 'hook.remarked').map(({ data }) => data.message),
    ...ofKind(events, 'policy.evaluated').flatMap(({ data }) => data.warnings ?? []),
  ];
  for (const warning of warnings)
    if (!claimed.includes(warning)) all.push({ result: 'warned', by: API_SERVER, message: warning });
  if (!isAccepted && !all.some(isRefusal))
    all.push({
      result: status < 500 ? 'denied' : 'failed',
      by: API_SERVER,
      message,
      reason: validationErrorsIn(events),
    });
  const verdicts = finalizeVerdicts(all, events, hasValidating);
  return {
    operation:
      tried?.operation ??
      (method === 'DELETE' ? 'delete' : method === 'POST' || status === 201 ? 'create' : 'update'),
    kind: tried?.object.kind ?? object?.kind ?? resource,
    namespace: namespaceIn(path),
    name: sent?.metadata?.name ?? (name || nameIn(sent)),
    sent,
    object,
    isAccepted,
    result: resultOf(verdicts),
    verdicts,
    events,
    isFromFile: mark !== undefined,
    dependents: [],
  };
}
