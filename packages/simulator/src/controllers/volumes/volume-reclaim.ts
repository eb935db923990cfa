/**
 * Applies the reclaim policy of a volume whose claim is gone. Retain keeps the volume, Delete removes it, and
 * Recycle offers it to other claims.
 * Source: pkg/controller/volume/persistentvolume/pv_controller.go, `reclaimVolume`, 1.36.4.
 */

import type { PersistentVolume, Pod } from '../../api/generated/core-v1.ts';
import { objectKey } from '../../api/object.ts';
import { isTerminal } from '../../api/pod-state.ts';
import { migratedVolume } from '../../plugin-api/scheduling/csi-migration.ts';
import type { ControllerContext } from '../controller-context.ts';
import { pathOf } from '../object-requests.ts';
import type { VolumeLinks } from './volume-links.ts';

/** The annotation with the provisioner that has created the volume. */
export const provisionedBy = 'pv.kubernetes.io/provisioned-by';

/** The in-tree hostPath plugin only deletes paths under /tmp. */
const DELETABLE_PATH = /^\/tmp\/.+/;

/** Whether the volume was provisioned for one claim, and is deleted with it. */
export const wasProvisionedForClaim = ({ metadata, spec }: PersistentVolume): boolean =>
  metadata.annotations?.[provisionedBy] !== undefined && spec?.persistentVolumeReclaimPolicy === 'Delete';

/** Returns a function that releases a volume and applies its reclaim policy. */
export function createVolumeReclaimer(
  { client, events }: ControllerContext,
  links: VolumeLinks,
  pods: ReadonlyMap<string, Pod>,
) {
  async function release(volume: PersistentVolume): Promise<void> {
    const { phase } = volume.status ?? {};
    const released =
      phase === 'Released' || phase === 'Failed' ? volume : await links.setVolumePhase(volume, 'Released');
    const { persistentVolumeReclaimPolicy } = volume.spec ?? {};
    if (persistentVolumeReclaimPolicy === 'Delete') await remove(released);
    if (persistentVolumeReclaimPolicy === 'Recycle') await recycle(released);
  }

  async function remove(volume: PersistentVolume): Promise<void> {
    const { metadata, spec = {} } = volume;
    // A volume that came from a provisioner or a CSI driver is deleted by that component.
    if (metadata.annotations?.[provisionedBy] || spec.csi || migratedVolume(spec)) return;
    const path = spec.hostPath?.path;
    if (path === undefined) {
      const message = `error getting deleter volume plugin for volume "${metadata.name}": no deletable volume plugin matched`;
      return fail(volume, 'VolumeFailedDelete', message);
    }
    if (!DELETABLE_PATH.test(path)) {
      const message = `host_path deleter only supports /tmp/.+ but received provided ${path}`;
      return fail(volume, 'VolumeFailedDelete', message);
    }
    await client.delete(pathOf(volume));
  }

  async function recycle(volume: PersistentVolume): Promise<void> {
    const { claimRef, hostPath, nfs } = volume.spec ?? {};
    const users = [...pods.values()].filter(
      (pod) =>
        pod.metadata.namespace === claimRef?.namespace &&
        !isTerminal(pod) &&
        pod.spec.volumes?.some(
          ({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName === claimRef?.name,
        ),
    );
    if (users.length > 0) {
      const message = `Volume is used by pods: ${users.map(objectKey).sort().join(',')}`;
      return events.event(volume, 'Normal', 'VolumeFailedRecycle', message);
    }
    if (!hostPath && !nfs)
      return fail(volume, 'VolumeFailedRecycle', 'No recycler plugin found for the volume!');
    events.event(volume, 'Normal', 'VolumeRecycled', 'Volume recycled');
    await links.unbind(volume);
  }

  async function fail(volume: PersistentVolume, reason: string, message: string): Promise<void> {
    if (volume.status?.phase === 'Failed') return;
    const failed = await links.setVolumePhase(volume, 'Failed', message);
    events.event(failed, 'Warning', reason, message);
  }

  return release;
}
