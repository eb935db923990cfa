/**
 * Helpers for finding events in a run. The files in this folder are pure functions of a run, which compute
 * facts that several pictures share. They identify a Pod by a key such as `default/nginx`.
 */

import type { Run } from '@one-pod/simulator/history/history.ts';
import type { EventKind, TraceEvent } from '#engine';

export type { Run };

export const ofKind = <Kind extends EventKind>(
  events: readonly TraceEvent[],
  ...kinds: readonly Kind[]
): TraceEvent<Kind>[] => events.filter(({ kind }) => kinds.includes(kind as Kind)) as TraceEvent<Kind>[];

/** Returns the events whose `pod` field is this Pod. Most scheduler and kubelet events have that field. */
export const aboutPod = ({ events }: Run, pod: string): TraceEvent[] =>
  events.filter(({ data }) => 'pod' in data && data.pod === pod);

/** The events of one request to the API server. */
export const ofRequest = ({ events }: Run, request: number): TraceEvent[] =>
  events.filter(({ data }) => 'request' in data && data.request === request);

/** The event's cause, that event's cause, and so on. */
export function* causesOf({ events }: Run, event: TraceEvent): Generator<TraceEvent> {
  // An event's id is its position, and a cause always comes before its effect.
  for (let id = event.id, cause = event.cause; cause !== undefined && cause < id;) {
    const earlier = events[cause - 1];
    if (!earlier) return;
    yield earlier;
    [id, cause] = [cause, earlier.cause];
  }
}

/** Whether a write to etcd creates its key. etcd counts each key's versions from 1. */
export const isCreation = ({ data }: TraceEvent<'etcd.put'>): boolean => data.version === 1;

/** Returns the name in a key, such as `nginx` for `default/nginx`. */
export const nameOf = (key: string): string => key.slice(key.indexOf('/') + 1);

/** The prefix of Pods' keys in etcd, as in `/registry/pods/default/nginx`. */
export const PODS = '/registry/pods/';

/** Returns the trace position at which a program's setup ends, or 0 if it has none. */
export const endOfSetup = ({ events }: Pick<Run, 'events'>): number =>
  events.findIndex(({ kind }) => kind === 'setup.ended') + 1;
