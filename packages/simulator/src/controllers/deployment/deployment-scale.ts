/**
 * Distributes a Deployment's new replica count among its ReplicaSets. During a rollout, they all grow or
 * shrink proportionally, so that a broken new version doesn't get all the new Pods.
 * Source: pkg/controller/deployment/sync.go, `scale`, 1.36.4.
 */
import type { ReplicaSet } from '../../api/types/apps-v1.ts';
import {
  activeSets,
  allSets,
  byAge,
  cleanUp,
  type DeploymentSets,
  isSaturated,
  MAX_REPLICAS,
  replicasOf,
  resize,
  sumOf,
  syncReplicaSets,
} from './deployment-replica-sets.ts';
import { writeStatus } from './deployment-status.ts';
import type { DeploymentSync } from './deployment-sync.ts';
import { surgeOf } from './rolling-limits.ts';

export async function scale(sync: DeploymentSync): Promise<void> {
  const sets = await syncReplicaSets(sync);
  await distributeReplicas(sync, sets);
  if (sync.deployment.spec?.paused) await cleanUp(sync, sets.old);
  await writeStatus(sync, sets);
}

async function distributeReplicas(sync: DeploymentSync, sets: DeploymentSets): Promise<void> {
  const { deployment, replicas } = sync;
  const setsToScale = activeSets(allSets(sets));
  const [only] = setsToScale.length > 0 ? setsToScale : [sets.current ?? sets.old.at(-1)];
  if (setsToScale.length <= 1) {
    if (only && replicasOf(only) !== replicas) await resize(sync, only, replicas);
    return;
  }
  if (isSaturated(sync, sets.current)) {
    for (const old of activeSets(sets.old)) await resize(sync, old, 0);
    return;
  }
  if (deployment.spec?.strategy?.type !== 'RollingUpdate') return;
  const allowed = replicas > 0 ? replicas + surgeOf(deployment) : 0;
  const missing = allowed - sumOf(setsToScale, replicasOf);
  // Sort the ReplicaSets by size, largest first. In a tie, the newest grows first and the oldest shrinks
  // first.
  setsToScale.sort((a, b) => replicasOf(b) - replicasOf(a) || (missing > 0 ? byAge(b, a) : byAge(a, b)));
  const sizes = new Map<ReplicaSet, number>();
  let added = 0;
  for (const set of setsToScale) {
    const left = missing - added;
    const part = left === 0 ? 0 : proportionOf(sync, set);
    const change = missing > 0 ? Math.min(part, left) : Math.max(part, left);
    sizes.set(set, replicasOf(set) + change);
    added += change;
  }
  for (const [index, set] of setsToScale.entries()) {
    const rest = index === 0 ? missing - added : 0;
    await resize(sync, set, Math.max(0, (sizes.get(set) ?? 0) + rest));
  }
}

/**
 * Returns how many replicas to add to a ReplicaSet, so that it scales by the same factor as the Deployment.
 */
function proportionOf({ deployment, replicas }: DeploymentSync, set: ReplicaSet): number {
  const size = replicasOf(set);
  if (replicas === 0) return -size;
  const before = Number(set.metadata.annotations?.[MAX_REPLICAS] ?? 0) || (deployment.status?.replicas ?? 0);
  if (before === 0) return 0;
  return Math.floor((size * (replicas + surgeOf(deployment))) / before + 0.5) - size;
}
