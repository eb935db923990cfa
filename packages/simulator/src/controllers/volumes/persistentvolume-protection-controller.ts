/**
 * Removes a deleted volume's protection finalizer once no claim is bound to it. Source:
 * pkg/controller/volume/pvprotection, 1.36.4.
 */

import type { PersistentVolume } from '../../api/generated/core-v1.ts';
import { type ControllerContext, onAddOrUpdate } from '../controller-context.ts';
import { pathOf } from '../object-requests.ts';
import { needsFinalizerChange, syncFinalizer } from './in-use-protection.ts';

const FINALIZER = 'kubernetes.io/pv-protection';

export function startController({ client, watch, queue }: ControllerContext): void {
  const work = queue({ workers: 1, sync });
  const enqueue = (volume: PersistentVolume): void => {
    if (needsFinalizerChange(volume, FINALIZER)) work.enqueue(volume);
  };
  const volumes = watch<PersistentVolume>('/api/v1/persistentvolumes', onAddOrUpdate(enqueue));

  async function sync(name: string): Promise<void> {
    const volume = volumes.get(name);
    const isUsed = (): boolean => volume?.status?.phase === 'Bound';
    if (volume) await syncFinalizer(client, pathOf(volume), volume, FINALIZER, isUsed);
  }
}
