/** What admission did with each of the reader's requests, for any kind of object, and with the Pods that followed. */
import type { EventData, KubeObject, TraceEvent } from '#engine';
import { isBuiltInPlugin } from '../../engine/apiserver/admission/order.ts';
import { OTHER_WEBHOOK } from './calls.ts';
import { isOwn, type Request, requestsOf } from './requests.ts';
import { ofKind, type Run } from './run.ts';

type Evaluation = EventData['policy.evaluated'];

/** The weightiest comes first. `ignored` is a failure that didn't reject the request. */
export const RESULTS = [
  'denied',
  'failed',
  'ignored',
  'warned',
  'audited',
  'changed',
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
  readonly operation: 'create' | 'update' | 'delete';
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly sent: Partial<KubeObject> | undefined;
  /** As the last check saw it. */
  readonly object: Partial<KubeObject> | undefined;
  readonly isAccepted: boolean;
  /** The weightiest comes first. A built-in plugin only has one if it objects. */
  readonly verdicts: readonly RuleVerdict[];
  readonly events: readonly TraceEvent[];
  /** What controllers then tried to create for it: the first object that was rejected, or else the first Pod. */
  dependent?: Admission;
}

export const isRefusal = ({ result }: Pick<RuleVerdict, 'result'>): boolean =>
  result === 'denied' || result === 'failed';

/** Whether the program sent a file of objects. Older saved programs did that with kubectl. */
export const hasSentObjects = ({ events }: Run): boolean =>
  events.some(({ kind, data }) =>
    kind === 'manifest.sent'
      ? data.purpose === 'trial'
      : kind === 'command.started' && data.line.includes('busy-day.yaml'),
  );

export interface Write extends Request {
  readonly manifest: EventData['manifest.sent'] | undefined;
}

/** The requests that write. Those from `applyPolicies` and `sendEach` come with their manifests. */
export function writeRequestsOf(run: Run): Write[] {
  const manifests = ofKind(run.events, 'manifest.sent');
  return requestsOf(run)
    .filter(({ received }) => received.data.method !== 'GET')
    .map((request) => {
      const isNext = request.client === 'program' && manifests[0] && manifests[0].id < request.received.id;
      return { ...request, manifest: isNext ? manifests.shift()?.data : undefined };
    });
}

/** Requests that only set up the rules are left out. */
export function admissionsOf(run: Run): Admission[] {
  const own: Admission[] = [];
  /** The reader's request behind each object. */
  const origins = new Map<string, Admission>();
  const writes = writeRequestsOf(run);
  const isForRules = ({ received }: Write): boolean =>
    received.data.path.startsWith('/apis/admissionregistration');
  const firstRule = writes.findIndex(isForRules);
  for (const [index, write] of writes.entries()) {
    const { manifest, received, events } = write;
    const owner = decodedIn(events)?.metadata?.ownerReferences?.[0];
    const isSetup = manifest
      ? manifest.purpose !== 'trial'
      : isForRules(write) || (index < firstRule && received.data.resource !== 'pods');
    // A CronJob's Job that was started early stands in for the controller's.
    const isReaders = isOwn(write) && !(owner && manifest?.purpose === 'assumed');
    if (isReaders ? isSetup : !owner || received.data.method !== 'POST') continue;
    // The run may end in the middle of a controller's request.
    if (ofKind(events, 'response.sent').length === 0) continue;
    const admission = admissionOf(write);
    const { kind, namespace, name, isAccepted } = admission;
    const origin = isReaders ? admission : origins.get(`${owner?.kind} ${namespace}/${owner?.name}`);
    if (!origin) continue;
    const key = `${kind} ${namespace}/${name}`;
    if (origin === admission) own.push(admission);
    else if (isAccepted ? kind === 'Pod' && !origin.dependent : origin.dependent?.isAccepted !== false)
      origin.dependent = admission;
    if (!isAccepted) continue;
    // After an update that only scales a Deployment, its ReplicaSet's new Pods belong to that update.
    const earlier = origin === admission ? origins.get(key) : undefined;
    if (earlier && templateOf(earlier) === templateOf(admission))
      for (const [each, request] of origins) if (request === earlier) origins.set(each, admission);
    origins.set(key, origin);
  }
  return own;
}

const templateOf = ({ sent }: Admission): string => JSON.stringify(Object(sent).spec?.template);

const decodedIn = (events: readonly TraceEvent[]): Partial<KubeObject> | undefined =>
  ofKind(events, 'object.decoded')[0]?.data.object as Partial<KubeObject> | undefined;

export function admissionOf({ received, events, manifest }: Write): Admission {
  const { method, path, resource, name } = received.data;
  const sent = manifest?.object ?? decodedIn(events);
  const last = ofKind(events, 'object.defaulted', 'hook.called', 'admission.mutated', 'policy.evaluated').at(
    -1,
  );
  const object: Admission['object'] =
    Object(last?.kind === 'hook.called' ? last.data.review : last?.data).object ?? sent;
  const { status = 500, message, warnings = [] } = ofKind(events, 'response.sent')[0]?.data ?? {};
  const verdicts = events.flatMap(verdictsIn).filter(({ by }) => by !== OTHER_WEBHOOK);
  for (const warning of warnings) {
    if (warning.startsWith('Validation failed for') || verdicts.some((each) => each.message === warning))
      continue;
    verdicts.push({
      result: 'warned',
      by: warning.includes('PodSecurity') ? 'PodSecurity' : 'the API server',
      message: warning,
    });
  }
  if (status >= 400 && !verdicts.some(isRefusal))
    verdicts.push({ result: status < 500 ? 'denied' : 'failed', by: 'the API server', message });
  return {
    operation: method === 'DELETE' ? 'delete' : method === 'POST' || status === 201 ? 'create' : 'update',
    kind: object?.kind ?? resource,
    namespace: /\/namespaces\/([^/?]+)\//.exec(path)?.[1] ?? '',
    name: sent?.metadata?.name ?? (name || `${sent?.metadata?.generateName ?? ''}…`),
    sent,
    object,
    isAccepted: status < 400,
    verdicts: withoutRepeats(verdicts),
    events,
  };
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
  const sorted = verdicts.toSorted((a, b) => RESULTS.indexOf(a.result) - RESULTS.indexOf(b.result));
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
