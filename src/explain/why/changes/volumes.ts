/** Suggests fixes for a pending Pod's PersistentVolumeClaims that don't have a volume. */

import type { PersistentVolume, PersistentVolumeClaim } from '@one-pod/simulator/api/generated/core-v1.ts';
import { deepCopy } from '@one-pod/simulator/api/object.ts';
import { bindCompleted } from '@one-pod/simulator/plugin-api/scheduling/persistent-volumes.ts';
import { classOfClaim } from '@one-pod/simulator/plugin-api/scheduling/volume-claims.ts';
import { code } from '../../words.ts';
import { claimsOf, type PodClaim, waitsForPod } from '../claims.ts';
import { refusalOf } from '../messages/refusals.ts';
import type { Obstacle } from '../obstacle.ts';
import type { SchedulingFix } from './fix.ts';

export function provideVolume(obstacle: Obstacle): SchedulingFix[] {
  const { run, pod, reasons } = obstacle;
  const isAboutNode = refusalOf(reasons[0]) !== 'claim';
  return claimsOf(pod, run.cluster)
    .filter((each) => !each.volume && waitsForPod(each) === isAboutNode)
    .flatMap((each) => [...useExistingClass(obstacle, each), createVolume(obstacle, each)]);
}

/**
 * Suggests recreating a claim with an existing StorageClass. Only WaitForFirstConsumer classes can be tested,
 * because with others the scheduler waits for the provisioner.
 */
function useExistingClass({ run }: Obstacle, { name, claim, storageClass }: PodClaim): SchedulingFix[] {
  if (!claim || storageClass || claim.spec?.volumeName) return [];
  return run.cluster
    .list('storageclasses')
    .filter(({ volumeBindingMode }) => volumeBindingMode === 'WaitForFirstConsumer')
    .map(({ metadata }) => {
      const changed = { ...claim, spec: { ...claim.spec, storageClassName: metadata.name } };
      return {
        kind: 'storageClass',
        text: `recreate the claim ${code(name)} with the StorageClass ${code(metadata.name)}`,
        put: [changed],
      };
    });
}

/**
 * Suggests creating a volume for a claim. Builds both objects as they'd be after the volume controller bound
 * them.
 */
function createVolume({ pod }: Obstacle, { name, claim: existing }: PodClaim): SchedulingFix {
  const { namespace = '' } = pod.metadata;
  const claim = deepCopy<PersistentVolumeClaim>(
    existing ?? { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name, namespace } },
  );
  const {
    accessModes = ['ReadWriteOnce'],
    volumeMode = 'Filesystem',
    resources,
    volumeName: lost,
  } = claim.spec ?? {};
  const storage = resources?.requests?.['storage'] ?? '1Gi';
  const volumeName = lost || `new-volume-for-${name}`;
  claim.metadata.annotations = { ...claim.metadata.annotations, [bindCompleted]: 'yes' };
  claim.spec = { ...claim.spec, accessModes, resources: { requests: { storage } }, volumeName };
  claim.status = { phase: 'Bound' };
  const volume: PersistentVolume = {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: volumeName },
    spec: {
      accessModes,
      volumeMode,
      capacity: { storage },
      storageClassName: classOfClaim(claim),
      claimRef: { name, namespace },
    },
    status: { phase: 'Bound' },
  };
  const forClaim = lost
    ? `restore the PersistentVolume ${code(lost)}`
    : `create a PersistentVolume with ${storage} for the claim ${code(name)}`;
  return {
    kind: 'volume',
    text: existing ? forClaim : `create the claim ${code(name)}`,
    caveat: 'This assumes that every node can reach the volume.',
    put: [volume, claim],
  };
}
