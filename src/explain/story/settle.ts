/**
 * Runs the cluster until a workload's Pods have succeeded or stay ready, or until their status stops
 * changing.
 */

import type { Pod, Probe } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { Cluster } from '#engine';
import { desiredPodCount, type Workload } from '../manifest/workloads.ts';
import { containerStatusesOf } from '../questions/pod-state.ts';
import { containerOf } from '../why/pods.ts';
import { isComplete, isReadyOrSucceeded, readFamily, type WorkloadFamily } from './read/family.ts';
import { statusesOf } from './read/pods.ts';
import type { RunIndex, StoredObject } from './read/run.ts';

/** How long Pods must stay ready to count as settled. */
const STABLE_SECONDS = 3;
/** How long a Pod's status can stay unchanged before the Pod counts as stuck. */
const STUCK_SECONDS = 20;
/** The longer wait for a container that has restarted, or that's running but not yet ready or finished. */
const SLOW_SECONDS = 90;
const MAX_WAIT_SECONDS = 600;
/** How long to wait for a CronJob's schedule before triggering it manually. */
const CRON_WAIT_SECONDS = 62;

/**
 * Waits for a workload to settle. Returns a note for the reader if a CronJob had to be triggered manually.
 */
export async function settle(
  cluster: Cluster,
  run: RunIndex,
  root: StoredObject<Workload>,
): Promise<string[]> {
  const notes = root.last.kind === 'CronJob' ? await startCronJob(cluster, run, root) : [];
  for (let waited = 0; waited < MAX_WAIT_SECONDS; waited++) {
    await cluster.sleep('1s');
    const family = readFamily(run, root);
    if (isSettled(family, run.since(cluster.now))) break;
  }
  return notes;
}

async function startCronJob(
  cluster: Cluster,
  run: RunIndex,
  { first, last }: StoredObject<Workload>,
): Promise<string[]> {
  if (last.spec?.suspend) return [];
  const hasJob = (): boolean => run.childrenOf(last, 'Job').length > 0;
  while (!hasJob() && (run.since(cluster.now) - first.at) / 1e6 < CRON_WAIT_SECONDS)
    await cluster.sleep('1s');
  if (hasJob()) return [];
  const { name, namespace } = last.metadata;
  await cluster.kubectl(`create job ${name?.slice(0, 52)}-now --from cronjob/${name} -n ${namespace}`);
  return [
    `The CronJob wasn't due within a minute, so we skipped ahead with \`kubectl create job --from cronjob/${name}\`.`,
  ];
}

/** Returns the last time that an owner was created, or a Pod reached a status that it hadn't had before. */
function lastProgressTime({ owners, pods }: WorkloadFamily): number {
  const newStatuses = pods.flatMap((pod) =>
    statusesOf(pod).filter(
      ({ status, ready }, index, all) =>
        all.findIndex((each) => each.status === status && each.ready === ready) === index,
    ),
  );
  return Math.max(0, ...owners.map(({ first }) => first.at), ...newStatuses.map(({ at }) => at));
}

const restartsOf = ({ status }: Pod): number =>
  (status?.containerStatuses ?? []).reduce((sum, { restartCount }) => sum + restartCount, 0);

/** Whether a Pod restarted too recently to count as healthy. It may be ready between restarts. */
export function keepsRestarting({ last, versions }: StoredObject<Pod>, now: number): boolean {
  const restarts = restartsOf(last);
  if (restarts === 0 || last.status?.phase !== 'Running') return false;
  const { at = 0 } = versions.find(({ object }) => restartsOf(object) === restarts) ?? {};
  return (now - at) / 1e6 < SLOW_SECONDS + probeTime(last, 'livenessProbe');
}

function isSettled(family: WorkloadFamily, now: number): boolean {
  const { owners, pods: all } = family;
  const quiet = (now - lastProgressTime(family)) / 1e6;
  const owner = owners.at(-1)?.last;
  if (owner && isComplete(owner)) return true;
  const pods = all.map(({ last }) => last);
  const [pod] = pods;
  if (!pod) return quiet >= STUCK_SECONDS;
  if (owner?.kind === 'Job' && pod.status?.phase === 'Failed' && pods.length > 1) return true;
  const statuses = containerStatusesOf(pod);
  if (statuses.some(({ state }) => state?.waiting?.reason === 'CrashLoopBackOff'))
    return quiet >= STUCK_SECONDS / 2;
  const areAllReady =
    pods.every(isReadyOrSucceeded) && pods.length >= ((owner && desiredPodCount(owner)) ?? 1);
  const hasRestarted = statuses.some(({ restartCount }) => restartCount > 0);
  if (hasRestarted)
    return areAllReady && quiet >= SLOW_SECONDS && !all.some((each) => keepsRestarting(each, now));
  const mayFinish = pod.spec.restartPolicy !== 'Always' && pod.status?.phase === 'Running';
  if (areAllReady) return quiet >= (mayFinish ? SLOW_SECONDS : STABLE_SECONDS + watchTime(pod));
  // The kubelet doesn't report a container before its `postStart` hook has finished.
  const mayBeInHook = statuses.some(
    ({ name, state }) =>
      /^(?:ContainerCreating|PodInitializing)$/.test(state?.waiting?.reason ?? '') &&
      containerOf(pod, name)?.lifecycle?.postStart,
  );
  const isWorking =
    !isReadyOrSucceeded(pod) &&
    (mayBeInHook || statuses.some(({ state, ready }) => state?.running && !ready));
  return (
    quiet >=
    (isWorking
      ? SLOW_SECONDS + Math.max(probeTime(pod, 'readinessProbe'), probeTime(pod, 'startupProbe'))
      : STUCK_SECONDS)
  );
}

/**
 * Returns how many extra seconds to watch a ready Pod, in case a probe fails later. Exec probes get 30 more,
 * because tutorials often delete the probed file after that time.
 */
function watchTime(pod: Pod): number {
  const runsCommand = pod.spec.containers.some(
    (each) => each.livenessProbe?.exec ?? each.readinessProbe?.exec,
  );
  const liveness = probeTime(pod, 'livenessProbe');
  // A program that ignores SIGTERM stays ready until its grace period is over.
  const grace = liveness > 0 ? Math.min(SLOW_SECONDS, pod.spec.terminationGracePeriodSeconds ?? 0) : 0;
  return runsCommand ? 30 + Math.max(liveness + grace, probeTime(pod, 'readinessProbe')) : liveness + grace;
}

/**
 * Returns the seconds that a Pod's slowest probe of a kind takes to reach its failure threshold, up to a
 * limit.
 */
function probeTime({ spec }: Pod, kind: 'livenessProbe' | 'readinessProbe' | 'startupProbe'): number {
  const timeOf = ({ initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 }: Probe): number =>
    initialDelaySeconds + periodSeconds * (failureThreshold + 1);
  return Math.min(
    2 * SLOW_SECONDS,
    Math.max(0, ...spec.containers.map((each) => (each[kind] ? timeOf(each[kind]) : 0))),
  );
}
