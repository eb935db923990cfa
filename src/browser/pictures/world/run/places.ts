import { type Point, shifted, sideways } from '../../shapes/projection.ts';
import { plotOf, type Station, scoreAt, type WorldLayout } from '../layout.ts';
import type { ClusterChange } from './changes.ts';

export const MAX_WAITING = 8;

/** Returns the position of an unscheduled Pod in the queue beside the scheduler. */
export const waitingAt = (place: number, count: number): Point =>
  sideways(shifted(scoreAt(0), 20, 40), place * Math.min(46, 170 / Math.min(count, MAX_WAITING)));

/**
 * Returns the tower that stands for a component in the cluster picture. Controllers share two towers, and
 * those that create Pods use the second.
 */
export function stationOf(layout: WorldLayout, by: string): Station | undefined {
  if (by === 'scheduler') return layout.scheduler;
  if (by.startsWith('kubelet/')) return plotOf(layout, by.slice('kubelet/'.length))?.kubelet;
  if (by === 'kubectl' || by === '') return undefined;
  return layout.controllers[/^(?:replicaset|statefulset|daemon-set|job)-/.test(by) ? 1 : 0];
}

/** Returns the tower of the component that reacts to a change, such as the scheduler for a new Pod. */
export function watcherOf(layout: WorldLayout, { kind, node, name, by }: ClusterChange): Station | undefined {
  if (kind === 'Pod' && !node) return name === 'Pod' ? layout.scheduler : undefined;
  if (kind === 'Pod')
    return by.startsWith('kubelet/') || name === 'Deleted'
      ? layout.controllers[1]
      : plotOf(layout, node)?.kubelet;
  if (['ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job'].includes(kind)) return layout.controllers[1];
  return kind === 'Node' && by === 'kubectl'
    ? layout.scheduler
    : ['Deployment', 'CronJob', 'Service', 'Node'].includes(kind)
      ? layout.controllers[0]
      : undefined;
}
