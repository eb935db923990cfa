/**
 * The RollingUpdate and Recreate strategies, which replace old ReplicaSets with the new one, a step per sync.
 * Source: pkg/controller/deployment/rolling.go and recreate.go, 1.36.4.
 */

import type { Pod } from '../../api/generated/core-v1.ts';
import { isTerminal } from '../../api/pod-state.ts';
import type { ReplicaSet } from '../../api/types/apps-v1.ts';
import {
  activeSets,
  allSets,
  cleanUp,
  ensureCurrentSet,
  newReplicas,
  type RolloutSets,
  replicasOf,
  resize,
  sumOf,
  syncReplicaSets,
} from './deployment-replica-sets.ts';
import { isComplete, writeRolloutStatus } from './deployment-status.ts';
import type { DeploymentSync } from './deployment-sync.ts';
import { unavailableOf } from './rolling-limits.ts';

/** One step of RollingUpdate: adds new Pods up to maxSurge, or else removes old ones down to maxUnavailable. */
export async function rollOut(sync: DeploymentSync): Promise<void> {
  const sets = await ensureCurrentSet(sync);
  const stepped = (await growCurrent(sync, sets)) || (await shrinkOld(sync, sets));
  if (!stepped && isComplete(sync.deployment, sync.deployment.status)) await cleanUp(sync, sets.old);
  await writeRolloutStatus(sync, sets);
}

async function growCurrent(sync: DeploymentSync, sets: RolloutSets): Promise<boolean> {
  const { current } = sets;
  const size = replicasOf(current);
  const wanted = size > sync.replicas ? sync.replicas : newReplicas(sync, size, allSets(sets));
  if (wanted !== size) await resize(sync, current, wanted);
  return wanted !== size;
}

async function shrinkOld(sync: DeploymentSync, { current, old }: RolloutSets): Promise<boolean> {
  const sets = activeSets(old);
  if (sets.length === 0) return false;
  const availableMin = sync.replicas - unavailableOf(sync.deployment);
  const notYetAvailable = replicasOf(current) - (current.status?.availableReplicas ?? 0);
  const spare = sumOf([...sets, current], replicasOf) - availableMin - notYetAvailable;
  if (spare <= 0) return false;
  // Remove unavailable Pods first, because that doesn't reduce availability.
  const unavailable = (set: ReplicaSet): number => replicasOf(set) - (set.status?.availableReplicas ?? 0);
  const removed = await shrink(sync, sets, spare, unavailable);
  const available = sumOf([...sets, current], ({ status }) => status?.availableReplicas);
  return (await shrink(sync, sets, available - availableMin, replicasOf)) + removed > 0;
}

/** Scales down by up to `count` Pods, and by at most `removable` in each set. Updates `sets` in place. */
async function shrink(
  sync: DeploymentSync,
  sets: ReplicaSet[],
  count: number,
  removable: (set: ReplicaSet) => number,
): Promise<number> {
  let removed = 0;
  for (const [index, set] of sets.entries()) {
    const part = Math.min(count - removed, removable(set));
    if (part <= 0) continue;
    sets[index] = await resize(sync, set, replicasOf(set) - part);
    removed += part;
  }
  return removed;
}

/** One step of Recreate: new Pods only start once the last old Pod is gone. */
export async function recreate(sync: DeploymentSync, podsOf: (set: ReplicaSet) => Pod[]): Promise<void> {
  const existing = await syncReplicaSets(sync);
  const shrinking = activeSets(existing.old);
  for (const set of shrinking) await resize(sync, set, 0);
  const oldAreGone =
    shrinking.length === 0 &&
    existing.old.every((set) => (set.status?.replicas ?? 0) === 0 && podsOf(set).every(isTerminal));
  if (!oldAreGone) return writeRolloutStatus(sync, existing);
  const sets = existing.current ? { ...existing, current: existing.current } : await ensureCurrentSet(sync);
  if (replicasOf(sets.current) !== sync.replicas) await resize(sync, sets.current, sync.replicas);
  if (isComplete(sync.deployment, sync.deployment.status)) await cleanUp(sync, sets.old);
  await writeRolloutStatus(sync, sets);
}
