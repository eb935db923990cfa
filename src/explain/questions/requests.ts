/**
 * Reads a run's requests to the API server, and how far each got through the checks ("gates") from
 * authentication to policy.
 */
import type { KubeObject, TraceEvent } from '#engine';
import { causesOf, isCreation, ofKind, ofRequest, PODS, type Run } from './run.ts';

export interface TracedRequest {
  readonly received: TraceEvent<'request.received'>;
  /** The API server's events for this request. */
  readonly events: TraceEvent[];
  /** The sender, such as `kubectl`, `program` or `kubelet/node-1`. */
  readonly client: string;
}

export function readRequests(run: Run): TracedRequest[] {
  const requests = new Map<unknown, TracedRequest>();
  for (const event of run.events) {
    if (event.kind === 'request.received') {
      const client = run.events[(event.cause ?? 0) - 1]?.actor ?? '';
      requests.set(event.data.request, { received: event, events: [], client });
    }
    if (event.actor === 'kube-apiserver' && 'request' in event.data)
      requests.get(event.data.request)?.events.push(event);
  }
  return [...requests.values()];
}

/** Whether the reader sent a request, as opposed to one of the cluster's components. */
export const isFromReader = ({ client }: Pick<TracedRequest, 'client'>): boolean =>
  client === 'kubectl' || client === 'program';

export const gateNames = ['authentication', 'authorization', 'mutation', 'validation', 'policy'] as const;

export type GateName = (typeof gateNames)[number];

export interface Gate {
  readonly name: GateName;
  readonly outcome: 'passed' | 'rejected' | 'unreached';
  /** The event with which the request left the gate, if the trace has one. */
  readonly end: TraceEvent | undefined;
}

/** Returns the outcome at each gate, given one request's events. */
export function gatesOf(events: readonly TraceEvent[]): Gate[] {
  const [answer] = ofKind(events, 'response.sent');
  const [validated] = ofKind(events, 'object.validated');
  const ends: Record<GateName, TraceEvent | undefined> = {
    authentication: ofKind(events, 'request.authenticated')[0],
    authorization: ofKind(events, 'request.authorized')[0],
    mutation: validated,
    validation: validated,
    policy: ofKind(events, 'admission.validated').at(-1) ?? validated,
  };
  const stop =
    (answer?.data.status ?? 0) >= 400 ? gateNames.indexOf(rejectingGate(events)) : gateNames.length;
  return gateNames.map((name, index): Gate => {
    if (index < stop) return { name, outcome: 'passed', end: ends[name] ?? answer };
    return index === stop
      ? { name, outcome: 'rejected', end: answer }
      : { name, outcome: 'unreached', end: undefined };
  });
}

function rejectingGate(events: readonly TraceEvent[]): GateName {
  if (ofKind(events, 'request.authenticated').length === 0) return 'authentication';
  if (ofKind(events, 'request.authorized')[0]?.data.allowed === false) return 'authorization';
  const [validated] = ofKind(events, 'object.validated');
  if (validated) return validated.data.causes.length > 0 ? 'validation' : 'policy';
  // A body that can't be decoded, such as one with an unknown field, counts as failing validation.
  return ofKind(events, 'response.sent')[0]?.data.reason === 'BadRequest' ? 'validation' : 'mutation';
}

export interface PodCreate {
  readonly pod: string;
  readonly request: number;
}

/** The requests that tried to create a Pod and got as far as being decoded. */
export function podCreates(run: Run): PodCreate[] {
  const paths = new Map<number, string>();
  const creates = new Map<number, PodCreate>();
  for (const event of run.events) {
    if (event.kind === 'request.received' && /^(?:POST|PATCH)$/.test(event.data.method))
      paths.set(event.data.request, event.data.path);
    if (event.kind === 'object.decoded') {
      const namespace = /namespaces\/([^/]+)\/pods(?:\?|$)/.exec(paths.get(event.data.request) ?? '')?.[1];
      const { name, generateName } = (event.data.object as KubeObject).metadata ?? {};
      const pod = `${namespace}/${name ?? `${generateName ?? ''}…`}`;
      if (namespace) creates.set(event.data.request, { pod, request: event.data.request });
    }
    // A generated name is only known once the Pod is stored.
    if (event.kind === 'etcd.put' && isCreation(event) && event.data.key.startsWith(PODS)) {
      const request = requestBehind(run, event);
      if (request !== undefined) creates.set(request, { pod: event.data.key.slice(PODS.length), request });
    }
  }
  return [...creates.values()];
}

/** Every Pod that somebody tried to create, in order. */
export const podsOf = (run: Run): string[] => [...new Set(podCreates(run).map(({ pod }) => pod))];

/** The events of the last request that tried to create this Pod. */
export function podCreationEventsOf(run: Run, pod: string): TraceEvent[] {
  const create = podCreates(run).findLast((each) => each.pod === pod);
  return create ? ofRequest(run, create.request) : [];
}

/** The request to the API server that led to a write in etcd. */
export function requestBehind(run: Run, write: TraceEvent): number | undefined {
  for (const { data } of causesOf(run, write))
    if ('request' in data && typeof data.request === 'number') return data.request;
  return undefined;
}

export const warningsOf = (request: readonly TraceEvent[]): readonly string[] =>
  ofKind(request, 'response.sent')[0]?.data.warnings ?? [];

/** Returns the level that PodSecurity warns about, such as `restricted`. */
export const warnedLevelOf = (warnings: readonly string[]): string | undefined =>
  /^would violate PodSecurity "(\w+)/m.exec(warnings.join('\n'))?.[1];
