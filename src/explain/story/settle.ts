/** Lets time pass until a workload's Pods have arrived and stayed well, or until nothing new happens to them. */

import type { Cluster } from '#engine';
import type { Pod, Probe } from '../../engine/api/generated/core-v1.ts';
import { type Workload, wantedBy } from '../manifest/workloads.ts';
import { containerStatusesOf } from '../questions/pod-state.ts';
import { containerOf } from '../why/pods.ts';
import { type Family, familyOf, hasArrived, isComplete } from './read/family.ts';
import { statusesOf } from './read/pods.ts';
import type { RunIndex, Stored } from './read/run.ts';

/** All in seconds. How long Pods have to stay ready, and how long they may be stuck without news. */
const CALM = 3;
const STUCK = 20;
/** For a container that's running, but not done or not ready, or that has been restarted. */
const PATIENCE = 90;
const LONGEST = 600;
/** A CronJob that isn't due within this time is started by hand. */
const CRON_WAIT = 62;

/** Returns a note if it had to start a CronJob by hand. */
export async function settle(cluster: Cluster, run: RunIndex, root: Stored<Workload>): Promise<string[]> {
  const notes = root.last.kind === 'CronJob' ? await startCronJob(cluster, run, root) : [];
  for (let waited = 0; waited < LONGEST; waited++) {
    await cluster.sleep('1s');
    const family = familyOf(run, root);
    if (isSettled(family, run.since(cluster.now))) break;
  }
  return notes;
}

async function startCronJob(
  cluster: Cluster,
  run: RunIndex,
  { first, last }: Stored<Workload>,
): Promise<string[]> {
  if (last.spec?.suspend) return [];
  const hasJob = (): boolean => run.childrenOf(last, 'Job').length > 0;
  while (!hasJob() && (run.since(cluster.now) - first.at) / 1e6 < CRON_WAIT) await cluster.sleep('1s');
  if (hasJob()) return [];
  const { name, namespace } = last.metadata;
  await cluster.kubectl(`create job ${name?.slice(0, 52)}-now --from cronjob/${name} -n ${namespace}`);
  return [
    `The CronJob wasn't due within a minute, so we skipped ahead with \`kubectl create job --from cronjob/${name}\`.`,
  ];
}

/** When an object was last created, or a Pod last got a status that none of them had before. */
function lastNews({ owners, pods }: Family): number {
  const news = pods.flatMap((pod) =>
    statusesOf(pod).filter(
      ({ status, ready }, index, all) =>
        all.findIndex((each) => each.status === status && each.ready === ready) === index,
    ),
  );
  return Math.max(0, ...owners.map(({ first }) => first.at), ...news.map(({ at }) => at));
}

const restartsOf = ({ status }: Pod): number =>
  (status?.containerStatuses ?? []).reduce((sum, { restartCount }) => sum + restartCount, 0);

/** A Pod can be ready between its restarts, so it only counts as healthy after a while without one. */
export function keepsRestarting({ last, versions }: Stored<Pod>, now: number): boolean {
  const restarts = restartsOf(last);
  if (restarts === 0 || last.status?.phase !== 'Running') return false;
  const { at = 0 } = versions.find(({ object }) => restartsOf(object) === restarts) ?? {};
  return (now - at) / 1e6 < PATIENCE + probeTime(last, 'livenessProbe');
}

function isSettled(family: Family, now: number): boolean {
  const { owners, pods: all } = family;
  const quiet = (now - lastNews(family)) / 1e6;
  const owner = owners.at(-1)?.last;
  if (owner && isComplete(owner)) return true;
  const pods = all.map(({ last }) => last);
  const [pod] = pods;
  if (!pod) return quiet >= STUCK;
  if (owner?.kind === 'Job' && pod.status?.phase === 'Failed' && pods.length > 1) return true;
  const statuses = containerStatusesOf(pod);
  if (statuses.some(({ state }) => state?.waiting?.reason === 'CrashLoopBackOff')) return quiet >= STUCK / 2;
  const isWhole = pods.every(hasArrived) && pods.length >= ((owner && wantedBy(owner)) ?? 1);
  const hasRestarted = statuses.some(({ restartCount }) => restartCount > 0);
  if (hasRestarted) return isWhole && quiet >= PATIENCE && !all.some((each) => keepsRestarting(each, now));
  const mayFinish = pod.spec.restartPolicy !== 'Always' && pod.status?.phase === 'Running';
  if (isWhole) return quiet >= (mayFinish ? PATIENCE : CALM + watchTime(pod));
  // The kubelet doesn't report a container before its `postStart` hook has finished.
  const mayBeInHook = statuses.some(
    ({ name, state }) =>
      /^(?:ContainerCreating|PodInitializing)$/.test(state?.waiting?.reason ?? '') &&
      containerOf(pod, name)?.lifecycle?.postStart,
  );
  const isWorking =
    !hasArrived(pod) && (mayBeInHook || statuses.some(({ state, ready }) => state?.running && !ready));
  return (
    quiet >=
    (isWorking
      ? PATIENCE + Math.max(probeTime(pod, 'readinessProbe'), probeTime(pod, 'startupProbe'))
      : STUCK)
  );
}

/** A probe that passes at first may fail later. Tutorials show that with a file that's removed after half a minute. */
function watchTime(pod: Pod): number {
  const runsCommand = pod.spec.containers.some(
    (each) => each.livenessProbe?.exec ?? each.readinessProbe?.exec,
  );
  const liveness = probeTime(pod, 'livenessProbe');
  // A program that ignores SIGTERM stays ready until its grace period is over.
  const grace = liveness > 0 ? Math.min(PATIENCE, pod.spec.terminationGracePeriodSeconds ?? 0) : 0;
  return runsCommand ? 30 + Math.max(liveness + grace, probeTime(pod, 'readinessProbe')) : liveness + grace;
}

/** How long a Pod's slowest probe of a kind takes to give up. */
function probeTime({ spec }: Pod, kind: 'livenessProbe' | 'readinessProbe' | 'startupProbe'): number {
  const timeOf = ({ initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 }: Probe): number =>
    initialDelaySeconds + periodSeconds * (failureThreshold + 1);
  return Math.min(
    2 * PATIENCE,
    Math.max(0, ...spec.containers.map((each) => (each[kind] ? timeOf(each[kind]) : 0))),
  );
}
