/** What admission did with each of the reader's requests, for any kind of object, and with the Pods that followed. */
import type { EventData, KubeObject, TraceEvent } from '#engine';
import { isBuiltInPlugin } from '../../engine/apiserver/admission/order.ts';
import { OTHER_WEBHOOK } from './calls.ts';
import { isOwn, type Request, requestsOf } from './requests.ts';
import { ofKind, type Run } from './run.ts';

type Evaluation = EventData['policy.evaluated'];
type Tried = EventData['manifest.tried'];

/** The weightiest comes first. `ignored` is a failure that didn't reject the request. */
export const RESULTS = [
  'denied',
  'failed',
  'ignored',
  'warned',
  'audited',
  'changed',
  'not tested',
  'allowed',
  'not matched',
] as const;
export type Result = (typeof RESULTS)[number];

export interface RuleVerdict extends Pick<Evaluation, 'expression' | 'reads'> {
  readonly result: Result;
  readonly by: string;
  readonly message?: string | undefined;
}

export interface Admission {
  readonly operation: Tried['operation'];
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly sent: Partial<KubeObject> | undefined;
  /** As the last check saw it. */
  readonly object: Partial<KubeObject> | undefined;
  readonly isAccepted: boolean;
  /** What the reader's rules made of it. */
  readonly result: Result;
  /** The rules' come first, by their weight. A built-in plugin only has one if it objects. */
  readonly verdicts: readonly RuleVerdict[];
  readonly events: readonly TraceEvent[];
  /** It's from a file of objects, and not from a command. */
  readonly isFromFile: boolean;
  /** What controllers then tried to create for it: the object with the weightiest result, or else the first Pod. */
  dependent?: Admission;
}

export const API_SERVER = 'the API server';

export const isRefusal = ({ result }: Pick<RuleVerdict, 'result'>): boolean =>
  result === 'denied' || result === 'failed';

const weightOf = ({ result }: Pick<RuleVerdict, 'result'>): number => -RESULTS.indexOf(result);

/** The request that a row counts with: a workload's own, or that of its Pods. */
export const deciding = (admission: Admission): Admission =>
  admission.dependent && weightOf(admission.dependent) > weightOf(admission)
    ? admission.dependent
    : admission;

/** Whether the program sent a file of objects. Older saved programs did that with kubectl. */
export const hasSentObjects = ({ events }: Run): boolean =>
  events.some(
    ({ kind, data }) =>
      kind === 'manifest.tried' || (kind === 'command.started' && data.line.includes('busy-day.yaml')),
  );

export interface Write extends Request {
  /** How `applyPolicies` or `sendEach` marked the request. */
  readonly mark: TraceEvent<'manifest.sent'> | undefined;
}

export const writeRequestsOf = (run: Run): Write[] =>
  requestsOf(run)
    .filter(({ received }) => received.data.method !== 'GET')
    .map((request) => {
      const sent = run.events[(request.received.cause ?? 0) - 1];
      const cause = run.events[(sent?.cause ?? 0) - 1];
      return { ...request, mark: cause?.kind === 'manifest.sent' ? cause : undefined };
    });

/** Requests that only set up the rules are left out. */
export function admissionsOf(run: Run): Admission[] {
  const writes = writeRequestsOf(run);
  const tried = ofKind(run.events, 'manifest.tried');
  const triedBy = new Map(tried.map((event) => [event.data.sent, event]));
  const hasValidating = ofKind(run.events, 'trial.started').some(({ data }) =>
    data.rules.some(({ isValidating }) => isValidating),
  );
  const isForRules = ({ received }: Write): boolean =>
    received.data.path.startsWith('/apis/admissionregistration');
  const firstRule = writes.findIndex(isForRules);
  /** The reader's requests, by the id of the event that ends or starts each. */
  const rows = new Map<number, Admission>(
    tried.flatMap(({ id, data }) => (data.sent === undefined && !data.workload ? [[id, unsent(data)]] : [])),
  );
  /** The reader's request behind each object. */
  const origins = new Map<string, Admission>();
  for (const [index, write] of writes.entries()) {
    const { mark, received, events } = write;
    const trial = mark && triedBy.get(mark.id);
    const owner = decodedIn(events)?.metadata?.ownerReferences?.[0];
    const isSetup = mark
      ? !trial
      : isForRules(write) || (index < firstRule && received.data.resource !== 'pods');
    if (isOwn(write) ? isSetup : !owner || received.data.method !== 'POST') continue;
    // The run may end in the middle of a controller's request.
    const status = ofKind(events, 'response.sent')[0]?.data.status;
    if (status === undefined) continue;
    const admission = admissionOf(write, trial?.data, hasValidating);
    const { kind, namespace, name, operation } = admission;
    let origin: Admission | undefined = admission;
    if (trial?.data.workload) origin = rows.get(trial.data.workload);
    else if (isOwn(write)) rows.set(trial?.id ?? received.id, admission);
    else origin = origins.get(`${owner?.kind} ${namespace}/${owner?.name}`);
    // A controller tries again after a conflict.
    if (!origin || (!isOwn(write) && status === 409 && !admission.isAccepted)) continue;
    if (origin !== admission) addDependent(origin, admission);
    if (status >= 400 || (operation !== 'create' && operation !== 'update')) continue;
    const key = `${kind} ${namespace}/${name}`;
    // After an update that only scales a Deployment, its ReplicaSet's new Pods belong to that update.
    const earlier = origin === admission ? origins.get(key) : undefined;
    if (earlier && templateOf(earlier) === templateOf(admission))
      for (const [each, request] of origins) if (request === earlier) origins.set(each, admission);
    origins.set(key, origin);
  }
  for (const { data } of tried) {
    const origin = data.sent === undefined && rows.get(data.workload ?? 0);
    if (origin) addDependent(origin, unsent(data));
  }
  return [...rows].sort(([a], [b]) => a - b).map(([, admission]) => admission);
}

function addDependent(origin: Admission, admission: Admission): void {
  const { dependent } = origin;
  const isPod = admission.kind === 'Pod';
  if (!isPod && !isNotable(admission) && weightOf(admission) <= weightOf(origin)) return;
  const isFirstPod = isPod && dependent?.kind !== 'Pod' && admission.result === 'allowed';
  if (!dependent || weightOf(admission) > weightOf(dependent) || (isFirstPod && !isNotable(dependent)))
    origin.dependent = admission;
}

const templateOf = ({ sent }: Admission): string => JSON.stringify(Object(sent).spec?.template);

const decodedIn = (events: readonly TraceEvent[]): Partial<KubeObject> | undefined =>
  ofKind(events, 'object.decoded')[0]?.data.object as Partial<KubeObject> | undefined;

const nameIn = (object: Partial<KubeObject> | undefined): string =>
  object?.metadata?.name ?? `${object?.metadata?.generateName ?? ''}…`;

const unsent = ({ object, namespace, operation, refusal }: Tried): Admission => ({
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
});

/** @param hasValidating the reader has a validating rule, which only sees a valid object */
export function admissionOf(write: Write, tried?: Tried, hasValidating = false): Admission {
  const { received, events, mark } = write;
  const { method, path, resource, name } = received.data;
  const sent = tried?.object ?? mark?.data.object ?? decodedIn(events);
  const last = ofKind(events, 'object.defaulted', 'hook.called', 'admission.mutated', 'policy.evaluated').at(
    -1,
  );
  const object: Admission['object'] =
    Object(last?.kind === 'hook.called' ? last.data.review : last?.data).object ?? sent;
  const { status = 500, reason, message, warnings = [] } = ofKind(events, 'response.sent')[0]?.data ?? {};
  // An exported Pod may have the name that its StatefulSet wants. That only shows after admission.
  const isTaken = reason === 'AlreadyExists' && !isOwn(write);
  const isAccepted = tried ? tried.refusal === undefined : status < 400 || isTaken;
  const all = events.flatMap(verdictsIn).filter(({ by }) => by !== OTHER_WEBHOOK);
  for (const warning of warnings) {
    if (warning.startsWith('Validation failed for') || all.some((each) => each.message === warning)) continue;
    all.push({
      result: 'warned',
      by: warning.includes('PodSecurity') ? 'PodSecurity' : API_SERVER,
      message: warning,
    });
  }
  if (!isAccepted && !all.some(isRefusal))
    all.push({ result: status < 500 ? 'denied' : 'failed', by: API_SERVER, message });
  const verdicts = rulesFirst(withoutRepeats(all), !hasValidating || reachedValidatingRules(events));
  return {
    operation:
      tried?.operation ??
      (method === 'DELETE' ? 'delete' : method === 'POST' || status === 201 ? 'create' : 'update'),
    kind: tried?.object.kind ?? object?.kind ?? resource,
    namespace: /\/namespaces\/([^/?]+)\//.exec(path)?.[1] ?? '',
    name: sent?.metadata?.name ?? (name || nameIn(sent)),
    sent,
    object,
    isAccepted,
    result:
      verdicts[0] && (isRules(verdicts[0]) || verdicts[0].result !== 'warned')
        ? verdicts[0].result
        : 'not matched',
    verdicts,
    events,
    isFromFile: mark !== undefined,
  };
}

/** Whether one of the reader's rules said this, and not a part of Kubernetes. */
export const isRules = ({ by }: Pick<RuleVerdict, 'by'>): boolean =>
  by !== API_SERVER && !isBuiltInPlugin(by);

function reachedValidatingRules(events: readonly TraceEvent[]): boolean {
  const validated = events.findIndex(({ kind }) => kind === 'object.validated');
  const rest = validated < 0 ? events.filter(({ step }) => step === 9) : events.slice(validated);
  return rest.flatMap(verdictsIn).some(isRules);
}

/** A request that Kubernetes refused before the rules had their turn is "not tested". */
function rulesFirst(verdicts: readonly RuleVerdict[], reachedAll: boolean): RuleVerdict[] {
  const [own, others] = [verdicts.filter(isRules), verdicts.filter((each) => !isRules(each))];
  const refusal = others.find(isRefusal);
  if (!refusal || own.some(isRefusal)) return [...own, ...others];
  // The rule's change may be the reason.
  if (own.some(({ result }) => result === 'changed')) return [refusal, ...own];
  return own.length > 0 && reachedAll ? [...own, ...others] : [{ ...refusal, result: 'not tested' }];
}

function verdictsIn({ kind, data }: TraceEvent): RuleVerdict[] {
  switch (kind) {
    case 'policy.evaluated': {
      const { request: _request, object: _object, policy, ...verdict } = data;
      return [{ ...verdict, by: policy }];
    }
    case 'admission.skipped':
      return [{ result: 'not matched', by: data.name, message: data.reason }];
    case 'hook.called':
      return [{ result: 'allowed', by: data.hook }];
    case 'hook.remarked':
      return [{ result: data.isWarning ? 'warned' : 'audited', by: data.hook, message: data.message }];
    case 'admission.mutated':
      return isBuiltInPlugin(authorOf(data)) ? [] : [{ result: 'changed', by: authorOf(data) }];
    case 'admission.failed':
      return [{ result: data.ignored ? 'ignored' : 'failed', by: authorOf(data), message: data.message }];
    case 'admission.validated':
      if (data.plugin.endsWith('AdmissionPolicy') || (data.allowed && isBuiltInPlugin(data.plugin)))
        return [];
      return [{ result: data.allowed ? 'allowed' : 'denied', by: authorOf(data), message: data.message }];
    default:
      return [];
  }
}

/** The name of a plugin, a webhook or a policy. The trace adds a policy's binding in parentheses. */
export const authorOf = ({ plugin, hook }: { plugin: string; hook?: string | undefined }): string =>
  hook?.split(' (')[0] ?? plugin;

/** Whether a verdict says more than that the request went through. */
export const isNotable = ({ result }: Pick<RuleVerdict, 'result'>): boolean =>
  result !== 'allowed' && result !== 'not matched';

/** A second round, or a second binding, asks the same rule again. */
function withoutRepeats(verdicts: readonly RuleVerdict[]): RuleVerdict[] {
  const sorted = verdicts.toSorted((a, b) => weightOf(b) - weightOf(a));
  return sorted.filter(
    (verdict) =>
      verdict ===
      sorted.find(
        ({ by, result, message }) =>
          by === verdict.by &&
          (!isNotable(verdict) || (result === verdict.result && message === verdict.message)),
      ),
  );
}
