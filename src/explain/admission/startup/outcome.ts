/** Decides how long to watch a Pod, and how it ended up. Both the Mutate workbench and the steps use this. */
import type { Cluster, Pod } from '#engine';
import { findFailures, findStalls, type StartFailure } from './failures.ts';
import { snapshotPod } from './pod-snapshot.ts';
import { listWaits, type StartupWait } from './waits.ts';

export interface StartupOutcome {
  readonly failures: readonly StartFailure[];
  readonly minutes: number;
  /** What the Pod was still waiting for after `minutes`, such as a probe with a long initial delay. */
  readonly late: readonly StartupWait[];
  readonly hasSucceeded: boolean;
}

export const WATCH_MINUTES = { least: 2, most: 10 } as const;

/** Returns how a Pod has ended up after `minutes`, or undefined if it's too early to tell. */
export async function judgeStartup(
  cluster: Cluster,
  pod: Pod,
  minutes: number,
): Promise<StartupOutcome | undefined> {
  if (minutes < WATCH_MINUTES.least) return undefined;
  const snapshot = snapshotPod(cluster, pod);
  const failures = await findFailures(snapshot);
  const waits = listWaits(snapshot).filter(({ until }) => until > minutes * 60);
  if (failures.length === 0 && waits.some(({ until }) => until <= WATCH_MINUTES.most * 60)) return undefined;
  return {
    failures: failures.length > 0 ? failures : findStalls(snapshot, waits),
    minutes,
    late: waits,
    hasSucceeded: snapshot.pod.status.phase === 'Succeeded',
  };
}
