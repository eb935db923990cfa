/** The versions of an object, from the request that created it to its last write, and who wrote each one. */

import { etcdAt } from '@one-pod/simulator/history/history.ts';
import { isBuiltInPlugin } from '@one-pod/simulator/internal/apiserver/admission/order.ts';
import type { KubeObject, TraceEvent } from '#engine';
import { podCreationEventsOf, requestBehind } from './requests.ts';
import { isCreation, ofKind, ofRequest, PODS, type Run } from './run.ts';

/**
 * The kind of author that changed an object. `reader` is a webhook, a policy or a plugin that isn't built in.
 */
export type AuthorRole =
  'kubectl' | 'defaults' | 'server' | 'reader' | 'controller' | 'scheduler' | 'kubelet';

export interface Author {
  readonly name: string;
  readonly role: AuthorRole;
}

export interface PodVersion {
  readonly object: unknown;
  readonly author: Author;
  /** The id of the event that shows this version. */
  readonly event: number;
}

/** The writes of a Pod to etcd, in order. */
export const writesOf = ({ events }: Run, pod: string): TraceEvent<'etcd.put'>[] =>
  ofKind(events, 'etcd.put').filter(({ data }) => data.key === PODS + pod);

/** The objects of a kind as they were before an event, or at the end of the run. */
export function objectsOf<Kind = KubeObject>(
  run: Run,
  kind: string,
  before = Number.POSITIVE_INFINITY,
): Kind[] {
  const objects = [...etcdAt(run, before - 1).keys.values()].map(({ value }) => value as KubeObject);
  return objects.filter((object) => object.kind === kind) as Kind[];
}

/** Each version of a Pod, from the request that created it to its last write. */
export const podVersions = (run: Run, pod: string): PodVersion[] => {
  const create = podCreationEventsOf(run, pod);
  const writes = writesOf(run, pod).filter(({ id }) => id > (create[0]?.id ?? 0));
  return [...admittedVersions(create), ...writes.map((write) => storedVersion(run, write))];
};

/** The versions that a request's object had before it was stored. */
export const admittedVersions = (request: readonly TraceEvent[]): PodVersion[] =>
  ofKind(request, 'object.decoded', 'object.defaulted', 'admission.mutated').map((event) => ({
    object: event.data.object,
    author: authorInRequest(event, request),
    event: event.id,
  }));

/**
 * Returns the version that a write to etcd stored. The first write is attributed to the API server, because
 * it adds fields such as the UID.
 */
export function storedVersion(run: Run, write: TraceEvent<'etcd.put'>): PodVersion {
  const author: Author = isCreation(write)
    ? { name: 'API server', role: 'server' }
    : clientOf(ofRequest(run, requestBehind(run, write) ?? -1));
  return { object: write.data.value, author, event: write.id };
}

function authorInRequest(event: TraceEvent, request: readonly TraceEvent[]): Author {
  if (event.kind === 'object.defaulted') return { name: 'defaults', role: 'defaults' };
  if (event.kind !== 'admission.mutated') return clientOf(request);
  const { plugin, hook } = event.data;
  return { name: hook ?? plugin, role: hook || !isBuiltInPlugin(plugin) ? 'reader' : 'server' };
}

/** Who sent a request, from its events. */
export function clientOf(request: readonly TraceEvent[]): Author {
  const user = ofKind(request, 'request.authenticated')[0]?.data.user ?? '';
  if (user === 'system:kube-scheduler') return { name: 'scheduler', role: 'scheduler' };
  if (user.startsWith('system:node:')) return { name: 'kubelet', role: 'kubelet' };
  const controller = /^system:(?:serviceaccount:kube-system:)?([^:]+)$/.exec(user)?.[1];
  return controller ? { name: controller, role: 'controller' } : { name: 'kubectl', role: 'kubectl' };
}
