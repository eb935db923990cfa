/**
 * Removes a deleted VolumeAttributesClass's protection finalizer once no volume or claim refers to it.
 * Source: pkg/controller/volume/vacprotection, 1.36.4.
 */
import type { PersistentVolume, PersistentVolumeClaim } from '../../api/generated/core-v1.ts';
import type { VolumeAttributesClass } from '../../api/types/volume-attributes-class-v1.ts';
import { type ControllerContext, onAddOrUpdate } from '../controller-context.ts';
import { syncFinalizer } from './in-use-protection.ts';

const CLASSES = '/apis/storage.k8s.io/v1/volumeattributesclasses';

export function startController({ client, watch, queue }: ControllerContext): void {
  const work = queue({ workers: 1, sync });
  /** The names of the classes that are being deleted. */
  const terminating = new Set<string>();
  const enqueueIfTerminating = ({
    metadata: { name = '', deletionTimestamp },
  }: VolumeAttributesClass): void => {
    if (!deletionTimestamp) return;
    terminating.add(name);
    work.add(name);
  };
  const classes = watch<VolumeAttributesClass>(CLASSES, onAddOrUpdate(enqueueIfTerminating));
  const changed = { updated: enqueueAll, deleted: enqueueAll };
  const volumes = watch<PersistentVolume>('/api/v1/persistentvolumes', changed);
  const claims = watch<PersistentVolumeClaim>('/api/v1/persistentvolumeclaims', changed);

  function enqueueAll(): void {
    for (const name of terminating) work.add(name);
  }

  async function sync(name: string): Promise<void> {
    const attributesClass = classes.get(name);
    const isUsed = (): boolean =>
      [...volumes.values(), ...claims.values()].some(({ spec }) => spec?.volumeAttributesClassName === name);
    if (attributesClass)
      await syncFinalizer(
        client,
        `${CLASSES}/${name}`,
        attributesClass,
        'kubernetes.io/vac-protection',
        isUsed,
      );
    else terminating.delete(name);
  }
}
