/**
 * Sorts a trace by Pod, in one pass. A history is the part of a `PodLife` that's cheap enough to read for all
 * of a run's Pods.
 */

import type { ContainerStatus, Event } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { Container, Pod, TraceEvent } from '#engine';
import { containerStatusesOf } from './pod-state.ts';
import { ofKind, PODS, type Run } from './run.ts';

export interface PodHistory {
  /** The Pod's key, such as `default/nginx`. */
  readonly key: string;
  readonly writes: TraceEvent<'etcd.put'>[];
  last: Pod;
  /** The scheduler's and the node's trace events about the Pod. */
  readonly events: TraceEvent[];
  /** Each write of one of the Pod's Event objects, which `kubectl describe` lists. */
  readonly reports: Event[];
  /** The event with which the Pod's deletion began. */
  deletion?: TraceEvent;
  /** Whether the Pod has left etcd. */
  isRemoved?: boolean;
}

export interface ContainerHistory {
  readonly spec: Container;
  readonly status: ContainerStatus | undefined;
  /** Whether this is an init container that has to exit before the next one starts. False for a sidecar. */
  readonly isInit: boolean;
  readonly states: readonly TraceEvent<'container.state'>[];
  readonly probes: readonly TraceEvent<'probe.finished'>[];
}

/**
 * Returns a history for each stored Pod, oldest first. Two Pods can have the same key, one after the other.
 * By default, a history ends where the deletion begins, so that the shutdown doesn't look like a failure.
 */
export function readPodHistories({ events }: Pick<Run, 'events'>, includesShutdown = false): PodHistory[] {
  const byUid = new Map<unknown, PodHistory>();
  const byKey = new Map<unknown, PodHistory>();
  const ifOpen = (history?: PodHistory): PodHistory | undefined =>
    history?.deletion && !includesShutdown ? undefined : history;
  for (const event of events) {
    if (event.kind === 'etcd.put' && event.data.key.startsWith(PODS)) {
      const [key, last] = [event.data.key.slice(PODS.length), event.data.value as Pod];
      // A program can write anything to etcd.
      if (!last?.metadata || !last.spec?.containers) continue;
      const history: PodHistory = byUid.get(last.metadata.uid ?? key) ?? {
        key,
        last,
        writes: [],
        events: [],
        reports: [],
      };
      byUid.set(last.metadata.uid ?? key, history);
      byKey.set(key, history);
      if (last.metadata.deletionTimestamp) history.deletion ??= event;
      if (!ifOpen(history)) continue;
      history.writes.push(event);
      history.last = last;
    } else if (event.kind === 'etcd.put') {
      const report = event.data.value as Event;
      ifOpen(byUid.get(report?.involvedObject?.uid))?.reports.push(report);
    } else if (event.kind === 'etcd.deleted') {
      const history = byKey.get(event.data.key.replace(PODS, ''));
      if (history) Object.assign(history, { deletion: history.deletion ?? event, isRemoved: true });
    } else if ('pod' in event.data) ifOpen(byKey.get(event.data.pod))?.events.push(event);
  }
  return [...byUid.values()];
}

/** Returns the history of the last Pod with this key, or undefined if none was stored. */
export const findPodHistory = (run: Run, key: string): PodHistory | undefined =>
  readPodHistories(run).findLast((history) => history.key === key);

/** Splits a Pod's history by container, with the init containers last. */
export function readContainerHistories({ last, events }: PodHistory): ContainerHistory[] {
  const { containers, initContainers = [] } = last.spec;
  return [...containers, ...initContainers].map((spec) => ({
    spec,
    status: containerStatusesOf(last).find(({ name }) => name === spec.name),
    isInit: !containers.includes(spec) && spec.restartPolicy !== 'Always',
    states: ofKind(events, 'container.state').filter(({ data }) => data.container === spec.name),
    probes: ofKind(events, 'probe.finished').filter(({ data }) => data.container === spec.name),
  }));
}
