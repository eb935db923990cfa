/**
 * A run, and how to find its events. The files in this folder answer the questions that the close-ups, the world, the
 * story and the summary of a change have in common. Each is a pure function of the run. A Pod's key is `default/nginx`.
 */

import type { EventKind, TraceEvent } from '#engine';
import type { Run } from '../../engine/history/history.ts';

export type { Run };

export const ofKind = <Kind extends EventKind>(
  events: readonly TraceEvent[],
  ...kinds: readonly Kind[]
): TraceEvent<Kind>[] => events.filter(({ kind }) => kinds.includes(kind as Kind)) as TraceEvent<Kind>[];

/** The events whose `pod` is this one. The scheduler and the kubelet name the Pod in most of theirs. */
export const aboutPod = ({ events }: Run, pod: string): TraceEvent[] =>
  events.filter(({ data }) => 'pod' in data && data.pod === pod);

/** The events of one request to the API server. */
export const ofRequest = ({ events }: Run, request: number): TraceEvent[] =>
  events.filter(({ data }) => 'request' in data && data.request === request);

/** The event's cause, that event's cause, and so on. */
export function* causesOf({ events }: Run, event: TraceEvent): Generator<TraceEvent> {
  // An event's id is its position, and a cause always comes before its effect.
  for (let id = event.id, cause = event.cause; cause !== undefined && cause < id; ) {
    const earlier = events[cause - 1];
    if (!earlier) return;
    yield earlier;
    [id, cause] = [cause, earlier.cause];
  }
}

/** `nginx` for `default/nginx`. */
export const nameOf = (key: string): string => key.slice(key.indexOf('/') + 1);

/** A Pod's key in etcd is this and its own key. */
export const PODS = '/registry/pods/';
