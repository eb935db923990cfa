/**
 * Rolls out changes to a Deployment's Pod template. The controller never touches a Pod. It creates one
 * ReplicaSet for each template, and scales those ReplicaSets.
 *
 * Any change to the Deployment or its ReplicaSets triggers a sync, which makes one small step. It finds or
 * creates the current template's ReplicaSet (deployment-replica-sets.ts). Then it either advances the rollout
 * (deployment-strategies.ts) or applies a new replica count (deployment-scale.ts). Finally, it writes the
 * status (deployment-status.ts).
 *
 * Source: pkg/controller/deployment, 1.36.4.
 */

import type { Pod } from '../../api/generated/core-v1.ts';
import { controllerOf, deepCopy, deepEqual } from '../../api/object.ts';
import { isNamespaceTerminating } from '../../api/status.ts';
import type { Deployment, ReplicaSet } from '../../api/types/apps-v1.ts';
import { type ControllerContext, onAnyChange } from '../controller-context.ts';
import { claimObjects, isControlledBy, ownerOf, selects } from '../controller-ref.ts';
import { syncReplicaSets, wasScaled } from './deployment-replica-sets.ts';
import { scale } from './deployment-scale.ts';
import { writeStatus } from './deployment-status.ts';
import { recreate, rollOut } from './deployment-strategies.ts';
import { DeploymentSync } from './deployment-sync.ts';

export function startController(context: ControllerContext): void {
  const { client, watch, queue } = context;
  const work = queue({ workers: 5, retriesMax: 15, sync });
  const enqueueOwner = (set: ReplicaSet): void => {
    const owner = ownerOf(set, 'Deployment', deployments);
    if (owner) work.enqueue(owner);
  };
  const enqueueMatching = (set: ReplicaSet): void => {
    for (const deployment of deployments.values()) if (selects(deployment, set)) work.enqueue(deployment);
  };

  const deployments = watch<Deployment>('/apis/apps/v1/deployments', onAnyChange(work.enqueue));
  const sets = watch<ReplicaSet>('/apis/apps/v1/replicasets', {
    added: (set) => (controllerOf(set) ? enqueueOwner(set) : enqueueMatching(set)),
    updated(before, after) {
      const changed = !deepEqual(controllerOf(before), controllerOf(after));
      if (changed) enqueueOwner(before);
      if (controllerOf(after)) enqueueOwner(after);
      else if (changed || !deepEqual(before.metadata.labels, after.metadata.labels)) enqueueMatching(after);
    },
    deleted: enqueueOwner,
  });
  const podsOf = (set: ReplicaSet): Pod[] => [...pods.values()].filter((pod) => isControlledBy(pod, set));
  const pods = watch<Pod>('/api/v1/pods', {
    /**
     * Syncs a Deployment with the Recreate strategy once its last Pod is gone, so that the new Pods can
     * start.
     */
    deleted(pod) {
      const set = ownerOf(pod, 'ReplicaSet', sets);
      const owner = set && ownerOf(set, 'Deployment', deployments);
      if (owner?.spec?.strategy?.type !== 'Recreate') return;
      const siblings = [...sets.values()].filter((other) => isControlledBy(other, owner));
      if (siblings.every((sibling) => podsOf(sibling).length === 0)) work.enqueue(owner);
    },
  });

  async function sync(key: string): Promise<void> {
    const deployment = deployments.get(key);
    if (!deployment) return;
    try {
      const owned = await claimObjects(client, deployment, sets.values());
      await step(new DeploymentSync(context, work, deepCopy<Deployment>(deployment), owned));
    } catch (error) {
      if (!isNamespaceTerminating(error)) throw error;
    }
  }

  async function step(sync: DeploymentSync): Promise<void> {
    const { metadata, spec = {} } = sync.deployment;
    if (metadata.deletionTimestamp) return writeStatus(sync, await syncReplicaSets(sync));
    await sync.syncPausedCondition();
    if (spec.paused || (await wasScaled(sync))) return scale(sync);
    if (spec.strategy?.type !== 'Recreate') return rollOut(sync);
    return recreate(sync, podsOf);
  }
}
