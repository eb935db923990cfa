/**
 * Detects idle kinds, such as Ingress, which the API server stores but nothing in this cluster acts on. The
 * kubectl prompt shows a note when you create the first such object. A kind isn't idle if
 * controllers/registry.ts has a controller for it. simulated/fields.ts covers fields that have no effect.
 */

import { isDiskDriver, isZonalDriver } from '../api/attachable-volumes.ts';
import type { DeepReadonly, KubeObject } from '../api/object.ts';
import type { StorageClass } from '../api/types/storage-v1.ts';
import { builtInResources } from '../apiserver/discovery/discovery.ts';
import { controllers } from '../controllers/registry.ts';
import { driverOfProvisioner } from '../plugin-api/scheduling/csi-migration.ts';
import type { Trace } from '../trace/trace.ts';
import { describeIdleKind, groupOf, idleKinds, kindNameOf } from './idle-reasons.ts';

type Stored = DeepReadonly<KubeObject>;

/** Why nothing acts on this object's kind, or undefined if something does. `folder` is its etcd prefix. */
function findIdleReason(object: Stored, folder: string): string | undefined {
  const group = groupOf(object);
  const isBuiltIn = [...builtInResources().keys()].some((apiVersion) => groupOf({ apiVersion }) === group);
  if (!isBuiltIn) return 'that takes a program that watches these objects';
  const { name } = object.metadata;
  const named = { ...(object as KubeObject), metadata: { ...(name && { name }) } };
  if (controllers.some((controller) => controller.actsOn(folder, named))) return undefined;
  return idleKinds[`${object.kind}.${group}`];
}

/** Returns a note for each idle kind whose first object was created after the event with the id `since`. */
export function describeNewIdleKinds({ events }: Pick<Trace, 'events'>, since: number): readonly string[] {
  const notes = new Map<string, string>();
  const seenKinds = new Set<string>();
  const parameters = new Set<string>();
  const reconciled = new Set<string>();
  for (const { id, kind, data } of events) {
    // A kind isn't idle if a custom controller reconciles it.
    if (kind === 'reconcile.queued') reconciled.add(data.change.kind);
    if (kind !== 'etcd.put' || !data.key.startsWith('/registry/')) continue;
    // Skip the VolumeAttachments that a controller creates, because the simulated CSI driver handles them.
    if (data.key.startsWith('/registry/volumeattachments/csi-')) continue;
    const object = data.value as Stored &
      PossiblePolicy &
      Partial<Pick<StorageClass, 'provisioner' | 'parameters'>>;
    const { paramKind } = object.spec ?? {};
    if (paramKind) parameters.add(kindNameOf(paramKind));
    const name = kindNameOf(object);
    const { provisioner = '' } = name === 'StorageClass.storage.k8s.io' ? object : {};
    if (id > since && provisioner && !/no-provisioner$|^rancher.io.local-path$/.test(provisioner))
      notes.set(provisioner, describeStandInProvisioner(provisioner, object.parameters));
    if (seenKinds.has(name)) continue;
    seenKinds.add(name);
    const [, , folder = ''] = data.key.split('/');
    const why = id > since && findIdleReason(object, folder);
    if (why) notes.set(name, describeIdleKind(object.kind, why));
  }
  // A kind isn't idle if an admission policy uses it as its `paramKind`.
  for (const name of parameters) notes.delete(name);
  return [...notes].flatMap(([name, note]) => (reconciled.has(name.split('.')[0] ?? '') ? [] : note));
}

function describeStandInProvisioner(provisioner: string, parameters: StorageClass['parameters']): string {
  const driver = driverOfProvisioner(provisioner);
  const where = isZonalDriver(driver, parameters) ? 'in one zone' : 'for all zones that the class allows';
  const what = isDiskDriver(driver) ? `a disk ${where}` : 'a folder that nodes can share';
  const guess = /hostpath$/.test(driver) ? '' : ` Each is ${what}.`;
  return `This cluster doesn't have ${provisioner}, so a stand-in creates the volumes of this StorageClass.${guess}`;
}

interface PossiblePolicy {
  readonly spec?: { readonly paramKind?: { readonly apiVersion: string; readonly kind: string } };
}
