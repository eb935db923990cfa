/**
 * Simulates the worst placement for Pods that share a disk. A ReadWriteOnce disk is attached to one node at a
 * time, and the scheduler ignores which. So a second Pod only starts if it happens to land on that node.
 */

import type { PodSpec } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { DeepReadonly } from '@one-pod/simulator/api/object.ts';
import type { ScorePlugin } from '#engine';
import type { Fleet } from '../../../explain/questions/fleet.ts';

export const claimsOf = ({ spec }: { readonly spec: DeepReadonly<PodSpec> }): string[] =>
  (spec.volumes ?? []).flatMap((volume) => volume.persistentVolumeClaim?.claimName ?? []);

/** A Score plugin that prefers nodes where no other Pod uses this Pod's claims. */
export const UnluckyNode: ScorePlugin = {
  name: 'UnluckyNode',
  score: (pod, node) =>
    node.pods.flatMap(claimsOf).some((claim) => claimsOf(pod).includes(claim)) ? 0 : 100,
};

export const waitsForDisk = ({ pods }: Fleet): boolean =>
  pods.some(({ trouble }) => trouble === 'FailedAttachVolume');
