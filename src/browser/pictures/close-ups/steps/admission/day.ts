/** What the trace says about the busy day of steps 7 and 9: one row for each Pod, with two checks. */
import type { Pod, TraceEvent } from '#engine';
import { isBuiltInPlugin } from '../../../../../engine/apiserver/admission/order.ts';
import { OTHER_WEBHOOK } from '../../../../../explain/questions/calls.ts';
import { podCreates } from '../../../../../explain/questions/requests.ts';
import { ofKind, ofRequest, type Run } from '../../../../../explain/questions/run.ts';
import { changesIn, type PodChange } from './changes.ts';

export interface Check {
  readonly result: 'not called' | 'allowed' | 'rejected' | 'failed';
  readonly changes: readonly PodChange[];
  readonly reason?: string;
}

export interface RowContainer {
  readonly name: string;
  readonly image: string;
  /** An init container that ends before the app starts. One with `restartPolicy: Always` is a sidecar instead. */
  readonly isInit: boolean;
  readonly isPrivileged: boolean;
}

export interface PodRow {
  /** Such as `default/plain`. */
  readonly pod: string;
  /** In step 7, the webhook's two calls. In step 9, PodSecurity and the reader's policy. */
  readonly checks: readonly [Check, Check];
  /** As they were sent, and after each check. */
  readonly containers: readonly [RowContainer[], RowContainer[], RowContainer[]];
  readonly isStored: boolean;
  /** A warning, or why something other than the two checks rejected the Pod. */
  readonly note: string | undefined;
}

export interface Day {
  readonly phase: 'mutating' | 'validating';
  readonly rows: readonly PodRow[];
}

export const isBusyDay = ({ events }: Run): boolean =>
  ofKind(events, 'command.started').some(({ data }) => data.line.includes('busy-day.yaml'));

export const isRefusal = ({ result }: Check): boolean => result === 'rejected' || result === 'failed';
export const isInKubeSystem = ({ pod }: PodRow): boolean => pod.startsWith('kube-system/');
export const titleOf = ({ pod }: PodRow): string => pod.replace(/^default\//, '');

export const readDay = (run: Run, phase: Day['phase']): Day => ({
  phase,
  rows: podCreates(run).map(({ pod, request }) => rowOf(pod, ofRequest(run, request), phase)),
});

function rowOf(pod: string, events: readonly TraceEvent[], phase: Day['phase']): PodRow {
  const [validated] = ofKind(events, 'object.validated');
  const secondRound = ofKind(events, 'admission.reinvoked')[0]?.id ?? Number.POSITIVE_INFINITY;
  const calls = ofKind(
    events,
    'hook.called',
    'admission.mutated',
    'admission.validated',
    'admission.failed',
  ).filter(({ id }) => (validated && id > validated.id ? 'validating' : 'mutating') === phase);
  const own = calls.filter(({ data }) =>
    data.hook ? data.hook !== OTHER_WEBHOOK : !isBuiltInPlugin(data.plugin),
  );
  const [first, second] =
    phase === 'mutating'
      ? [own.filter(({ id }) => id < secondRound), own.filter(({ id }) => id > secondRound)]
      : [calls.filter(({ data }) => data.plugin === 'PodSecurity'), own];
  const { status = 500, message = '', warnings } = ofKind(events, 'response.sent')[0]?.data ?? {};
  // A patch that can't be applied has no event. The request just ends after the call.
  const check = (part: readonly TraceEvent[]): Check =>
    !validated && part.at(-1)?.kind === 'hook.called' && part.at(-1) === calls.at(-1)
      ? { result: 'failed', changes: [], reason: shortReason(message) }
      : checkOf(part);
  const checks = [check(first), check(second)] as const;
  const containersAfter = (part: readonly TraceEvent[]): RowContainer[] =>
    containersOf(
      (ofKind(part, 'admission.mutated').at(-1) ?? ofKind(events, 'object.decoded')[0])?.data.object,
    );
  const note = status < 400 ? warnings?.[0] : checks.some(isRefusal) ? undefined : message;
  return {
    pod,
    checks,
    containers: [containersAfter([]), containersAfter(first), containersAfter(own)],
    isStored: status < 400,
    note: note && shortReason(note),
  };
}

function checkOf(events: readonly TraceEvent[]): Check {
  const changes = changesIn(events);
  const [failure] = ofKind(events, 'admission.failed');
  const refusal = failure ?? ofKind(events, 'admission.validated').find(({ data }) => !data.allowed);
  if (!refusal) return { result: events.length > 0 ? 'allowed' : 'not called', changes };
  const { message = '' } = refusal.data;
  const result = failure || message.includes("' resulted in error: ") ? 'failed' : 'rejected';
  return { result, changes, reason: shortReason(message) };
}

function containersOf(pod: unknown): RowContainer[] {
  const { initContainers = [], containers = [] } = (pod as Partial<Pod>).spec ?? {};
  return [...initContainers, ...containers].map(
    ({ name, image = '', restartPolicy, securityContext }, index) => ({
      name,
      image,
      isInit: index < initContainers.length && restartPolicy !== 'Always',
      isPrivileged: securityContext?.privileged === true,
    }),
  );
}

/** Kubernetes' message, without the names that the row already shows. */
const shortReason = (message: string): string =>
  message
    .replace(
      /^.*(?:the request|in error|is invalid|is forbidden|occurred|(?:webhook|binding|PodSecurity) \S+): \[?/s,
      '',
    )
    .replace(/^admission webhook \S+ /, '')
    .replace(/^.*an error on the server \("(.*)"\).*/s, '$1')
    .replace(/^\[?(?:spec|metadata)\S+: (Duplicate value: "[^"]*"|hides [^,]*|Invalid .*).*/s, '$1');
