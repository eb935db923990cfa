/**
 * Removes a deleted claim's protection finalizer once no Pod uses it. Source:
 * pkg/controller/volume/pvcprotection, 1.36.4.
 */

import type { PersistentVolumeClaim, Pod } from '../../api/generated/core-v1.ts';
import { isTerminal } from '../../api/pod-state.ts';
import { claimNameOf, foreignClaim, usesClaim } from '../../plugin-api/scheduling/volume-claims.ts';
import { type ControllerContext, onAddOrUpdate } from '../controller-context.ts';
import { pathOf } from '../object-requests.ts';
import { needsFinalizerChange, syncFinalizer } from './in-use-protection.ts';

const FINALIZER = 'kubernetes.io/pvc-protection';

export function startController({ client, watch, queue }: ControllerContext): void {
  const work = queue({ workers: 1, sync });
  const enqueue = (claim: PersistentVolumeClaim): void => {
    if (needsFinalizerChange(claim, FINALIZER)) work.enqueue(claim);
  };
  const claims = watch<PersistentVolumeClaim>('/api/v1/persistentvolumeclaims', onAddOrUpdate(enqueue));
  const enqueueClaimsOf = (pod: Pod): void => {
    for (const volume of pod.spec.volumes ?? []) {
      const name = claimNameOf(pod, volume);
      if (name) work.add(`${pod.metadata.namespace}/${name}`);
    }
  };
  const pods = watch<Pod>('/api/v1/pods', {
    updated: (_, after) => isTerminal(after) && enqueueClaimsOf(after),
    deleted: enqueueClaimsOf,
  });

  async function sync(key: string): Promise<void> {
    const claim = claims.get(key);
    if (claim) await syncFinalizer(client, pathOf(claim), claim, FINALIZER, () => isUsed(claim));
  }

  /** Whether a Pod uses the claim. If the cache has none, this asks the API server, because the cache may be stale. */
  async function isUsed(claim: PersistentVolumeClaim): Promise<boolean> {
    const uses = (pod: Pod): boolean => isUsedBy(claim, pod);
    if ([...pods.values()].some(uses)) return true;
    const { items } = await client.list<Pod>(`/api/v1/namespaces/${claim.metadata.namespace}/pods`);
    return items.some(uses);
  }
}

/**
 * Whether this Pod blocks the claim's deletion. An unscheduled Pod doesn't, because it can wait for a new
 * claim with the same name.
 */
function isUsedBy(claim: PersistentVolumeClaim, pod: Pod): boolean {
  if (!pod.spec.nodeName || !usesClaim(pod, claim)) return false;
  const { deletionTimestamp, deletionGracePeriodSeconds } = pod.metadata;
  const isShutDown = deletionTimestamp !== undefined && deletionGracePeriodSeconds === 0;
  const isNamed = pod.spec.volumes?.some(
    (volume) => volume.persistentVolumeClaim?.claimName === claim.metadata.name,
  );
  return isNamed || (!isShutDown && foreignClaim(pod, claim) === undefined);
}
