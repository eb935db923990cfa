/**
 * A ReadWriteOnce disk is attached to one node at a time, and the scheduler doesn't look at which one. So a second Pod
 * with that disk only starts if it happens to land on the first one's node.
 */
import type { ScorePlugin } from '#engine';
import type { PodSpec } from '../../../engine/api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../engine/api/object.ts';
import type { Fleet } from '../../../explain/questions/fleet.ts';

export const claimsOf = ({ spec }: { readonly spec: DeepReadonly<PodSpec> }): string[] =>
  (spec.volumes ?? []).flatMap((volume) => volume.persistentVolumeClaim?.claimName ?? []);

/** Of the nodes that pass every filter, it picks one where no other Pod has the Pod's claims. */
export const UnluckyNode: ScorePlugin = {
  name: 'UnluckyNode',
  score: (pod, node) =>
    node.pods.flatMap(claimsOf).some((claim) => claimsOf(pod).includes(claim)) ? 0 : 100,
};

export const waitsForDisk = ({ pods }: Fleet): boolean =>
  pods.some(({ trouble }) => trouble === 'FailedAttachVolume');
