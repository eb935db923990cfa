/**
 * A Deployment's status: its replica counts, and the conditions Available, Progressing and ReplicaFailure.
 * Source: pkg/controller/deployment/progress.go and sync.go, 1.36.4.
 */

import { deepEqual, objectKey } from '../../api/object.ts';
import { timeOf } from '../../api/pod-state.ts';
import type { Deployment, DeploymentStatus, ReplicaSet } from '../../api/types/apps-v1.ts';
import { type Micros, micros, rfc3339, seconds } from '../../sim/time.ts';
import {
  deploymentCondition,
  hasProgressDeadline,
  setCondition,
  withoutCondition,
} from './deployment-conditions.ts';
import { allSets, type DeploymentSets, replicasOf, sumOf } from './deployment-replica-sets.ts';
import type { DeploymentSync } from './deployment-sync.ts';
import { unavailableOf } from './rolling-limits.ts';

/** Writes the replica counts and the Available condition to the Deployment's status. */
export async function writeStatus(sync: DeploymentSync, sets: DeploymentSets): Promise<void> {
  await writeIfChanged(sync, calculateStatus(sync, sets));
}

async function writeIfChanged(sync: DeploymentSync, status: DeploymentStatus): Promise<boolean> {
  if (deepEqual(sync.deployment.status ?? {}, status)) return false;
  sync.deployment.status = status;
  await sync.updateStatus();
  return true;
}

/** Writes the status during a rollout, including the Progressing and ReplicaFailure conditions. */
export async function writeRolloutStatus(sync: DeploymentSync, sets: DeploymentSets): Promise<void> {
  const { context, deployment } = sync;
  const { now } = context.sim;
  const status = calculateStatus(sync, sets);
  let { conditions = [] } = status;
  const before = deploymentCondition(deployment.status, 'Progressing');
  const wasComplete =
    (status.replicas ?? 0) === (status.updatedReplicas ?? 0) && before?.reason === 'NewReplicaSetAvailable';
  const progress = wasComplete ? undefined : progressOf(deployment, status, now);
  if (!hasProgressDeadline(deployment)) conditions = withoutCondition(conditions, 'Progressing');
  else if (progress) {
    const name = sets.current
      ? `ReplicaSet "${sets.current.metadata.name}"`
      : `Deployment "${deployment.metadata.name}"`;
    const condition = { type: 'Progressing', ...progress, message: `${name} ${progress.message}` };
    if (progress.reason === 'ReplicaSetUpdated') {
      // Remove the old condition first, so that `lastUpdateTime` is refreshed even if nothing else changes.
      conditions = withoutCondition(conditions, 'Progressing');
      const since = before?.status === 'True' ? before.lastTransitionTime : rfc3339(now);
      conditions = setCondition(conditions, { ...condition, lastTransitionTime: since }, now);
    } else conditions = setCondition(conditions, condition, now);
  }
  const failure = failureOf(sets);
  conditions = failure
    ? setCondition(conditions, { ...failure, lastUpdateTime: failure.lastTransitionTime }, now)
    : withoutCondition(conditions, 'ReplicaFailure');
  const changed = await writeIfChanged(sync, { ...status, conditions });
  if (!changed) requeueAtDeadline(sync, status, now);
}

/** Schedules a sync for the progress deadline, in case nothing else triggers one. */
function requeueAtDeadline(sync: DeploymentSync, status: DeploymentStatus, now: Micros): void {
  const { deployment, queue } = sync;
  const progressing = deploymentCondition(deployment.status, 'Progressing');
  if (!hasProgressDeadline(deployment) || !progressing || isComplete(deployment, status)) return;
  if (progressing.reason === 'ProgressDeadlineExceeded') return;
  const left = Math.max(0, deadlineOf(deployment, progressing.lastUpdateTime) - now);
  queue.addAfter(objectKey(deployment), micros(left + seconds(1)));
}

const deadlineOf = ({ spec }: Deployment, lastUpdateTime: string | undefined): Micros =>
  micros(timeOf(lastUpdateTime) + seconds(spec?.progressDeadlineSeconds ?? 0));

function calculateStatus(
  { context, deployment, replicas }: DeploymentSync,
  sets: DeploymentSets,
): DeploymentStatus {
  const all = allSets(sets);
  const sum = (count: (set: ReplicaSet) => number | undefined): number => sumOf(all, count);
  const available = sum(({ status }) => status?.availableReplicas);
  const isAvailable = available >= replicas - unavailableOf(deployment);
  const { collisionCount, conditions } = deployment.status ?? {};
  const counts = {
    observedGeneration: deployment.metadata.generation,
    replicas: sum(({ status }) => status?.replicas),
    updatedReplicas: sets.current?.status?.replicas,
    readyReplicas: sum(({ status }) => status?.readyReplicas),
    availableReplicas: available,
    unavailableReplicas: Math.max(0, sum(replicasOf) - available),
  };
  return {
    ...Object.fromEntries(Object.entries(counts).filter(([, count]) => count)),
    terminatingReplicas: sum(({ status }) => status?.terminatingReplicas),
    conditions: setCondition(
      conditions,
      {
        type: 'Available',
        status: isAvailable ? 'True' : 'False',
        reason: isAvailable ? 'MinimumReplicasAvailable' : 'MinimumReplicasUnavailable',
        message: `Deployment ${isAvailable ? 'has' : 'does not have'} minimum availability.`,
      },
      context.sim.now,
    ),
    ...(collisionCount !== undefined && { collisionCount }),
  };
}

/** Whether all Pods that are wanted have the new template and are available, and no others are left. */
export function isComplete({ metadata, spec }: Deployment, status: DeploymentStatus = {}): boolean {
  const wanted = spec?.replicas ?? 1;
  const { updatedReplicas = 0, replicas = 0, availableReplicas = 0, observedGeneration = 0 } = status;
  return (
    [updatedReplicas, replicas, availableReplicas].every((count) => count === wanted) &&
    observedGeneration >= (metadata.generation ?? 0)
  );
}

interface Progress {
  readonly status: 'True' | 'False';
  readonly reason: string;
  readonly message: string;
}

function progressOf(deployment: Deployment, status: DeploymentStatus, now: Micros): Progress | undefined {
  if (isComplete(deployment, status))
    return { status: 'True', reason: 'NewReplicaSetAvailable', message: 'has successfully progressed.' };
  if (isProgressing(deployment.status, status))
    return { status: 'True', reason: 'ReplicaSetUpdated', message: 'is progressing.' };
  const progressing = deploymentCondition(status, 'Progressing');
  if (!progressing || progressing.reason === 'NewReplicaSetAvailable') return undefined;
  const isLate = deadlineOf(deployment, progressing.lastUpdateTime) < now;
  return progressing.reason === 'ProgressDeadlineExceeded' || isLate
    ? { status: 'False', reason: 'ProgressDeadlineExceeded', message: 'has timed out progressing.' }
    : undefined;
}

/** Whether there are more new Pods, fewer old ones, or more that are ready or available. */
function isProgressing(before: DeploymentStatus = {}, after: DeploymentStatus): boolean {
  const oldPods = ({ replicas = 0, updatedReplicas = 0 }: DeploymentStatus): number =>
    replicas - updatedReplicas;
  return (
    (after.updatedReplicas ?? 0) > (before.updatedReplicas ?? 0) ||
    oldPods(after) < oldPods(before) ||
    (after.readyReplicas ?? 0) > (before.readyReplicas ?? 0) ||
    (after.availableReplicas ?? 0) > (before.availableReplicas ?? 0)
  );
}

/** The first ReplicaFailure condition of any ReplicaSet, starting with the current one. */
function failureOf({ current, old }: DeploymentSets) {
  return [current, ...old]
    .flatMap((set) => set?.status?.conditions ?? [])
    .find(({ type }) => type === 'ReplicaFailure');
}
