/** Decides how long to watch a Pod, and how it ended up. Both the Mutate workbench and the steps use this. */
import type { Cluster, Micros, Pod } from '#engine';
import { findPodHistory, type PodHistory } from '../../questions/pod-history.ts';
import { listFailures } from '../../why/causes/diagnose-run.ts';
import { findStalls, type StartFailure, toStartFailure } from './start-failure.ts';
import { listWaits, type StartupWait } from './waits.ts';

export interface StartupOutcome {
  readonly failures: readonly StartFailure[];
  readonly minutes: number;
  /** What the Pod was still waiting for after `minutes`, such as a probe with a long initial delay. */
  readonly late: readonly StartupWait[];
  readonly hasSucceeded: boolean;
}

export interface TimedOutcome extends StartupOutcome {
  /** The cluster's time when the Pod was judged. */
  readonly at: Micros;
}

export const WATCH_MINUTES = { least: 2, most: 10 } as const;

/** Returns how a Pod has ended up after `minutes`, or undefined if it's too early to tell. */
export async function judgeStartup(
  cluster: Cluster,
  pod: Pod,
  minutes: number,
): Promise<StartupOutcome | undefined> {
  if (minutes < WATCH_MINUTES.least) return undefined;
  const key = `${pod.metadata.namespace}/${pod.metadata.name}`;
  // A Pod that the cluster started with has no history.
  const history: PodHistory = findPodHistory(cluster.trace, key) ?? {
    key,
    last: pod,
    writes: [],
    events: [],
    reports: [],
  };
  const failures: StartFailure[] = [];
  for (const diagnosis of listFailures(cluster.trace, history)) {
    const failure = await toStartFailure(diagnosis, history, cluster);
    if (failure) failures.push(failure);
  }
  const waits = listWaits(history).filter(({ until }) => until > minutes * 60);
  if (failures.length === 0 && waits.some(({ until }) => until <= WATCH_MINUTES.most * 60)) return undefined;
  return {
    failures: failures.length > 0 ? failures : findStalls(history, waits),
    minutes,
    late: waits,
    hasSucceeded: history.last.status.phase === 'Succeeded',
  };
}
