/**
 * The kinds that the API server stores, but that nothing in this cluster acts on. The kubectl prompt tells you so
 * when you create the first such object. An entry is ignored once controllers/registry.ts has a controller for it.
 * simulated/fields.ts does the same for fields.
 */

import { isDiskDriver, isZonalDriver } from '../api/attachable-volumes.ts';
import type { DeepReadonly, KubeObject } from '../api/object.ts';
import type { StorageClass } from '../api/types/storage-v1.ts';
import { builtIn } from '../apiserver/discovery/discovery.ts';
import { controllers } from '../controllers/registry.ts';
import { driverOfProvisioner } from '../plugin-api/scheduling/csi-migration.ts';
import type { Trace } from '../trace/trace.ts';
import { groupOf, idleKinds, idleNote, kindNameOf } from './idle-reasons.ts';

type Stored = DeepReadonly<KubeObject>;

/** Why nothing acts on this object's kind, or undefined if something does. `folder` is its etcd prefix. */
function idleBecause(object: Stored, folder: string): string | undefined {
  const group = groupOf(object);
  const isBuiltIn = [...builtIn().keys()].some((apiVersion) => groupOf({ apiVersion }) === group);
  if (!isBuiltIn) return 'that takes a program that watches these objects';
  const { name } = object.metadata;
  const named = { ...(object as KubeObject), metadata: { ...(name && { name }) } };
  if (controllers.some((controller) => controller.actsOn(folder, named))) return undefined;
  return idleKinds[`${object.kind}.${group}`];
}

/** Returns a note for each idle kind whose first object was created after the event with the id `since`. */
export function newIdleKinds({ events }: Pick<Trace, 'events'>, since: number): readonly string[] {
  const sentences = new Map<string, string>();
  const known = new Set<string>();
  const parameters = new Set<string>();
  const reconciled = new Set<string>();
  for (const { id, kind, data } of events) {
    // A reader's own controller acts on these.
    if (kind === 'reconcile.queued') reconciled.add(data.change.kind);
    if (kind !== 'etcd.put' || !data.key.startsWith('/registry/')) continue;
    // The stand-in acts on the attachments that the controller writes.
    if (data.key.startsWith('/registry/volumeattachments/csi-')) continue;
    const object = data.value as Stored &
      PossiblePolicy &
      Partial<Pick<StorageClass, 'provisioner' | 'parameters'>>;
    const { paramKind } = object.spec ?? {};
    if (paramKind) parameters.add(kindNameOf(paramKind));
    const name = kindNameOf(object);
    const { provisioner = '' } = name === 'StorageClass.storage.k8s.io' ? object : {};
    if (id > since && provisioner && !/no-provisioner$|^rancher.io.local-path$/.test(provisioner))
      sentences.set(provisioner, standInNote(provisioner, object.parameters));
    if (known.has(name)) continue;
    known.add(name);
    const [, , folder = ''] = data.key.split('/');
    const why = id > since && idleBecause(object, folder);
    if (why) sentences.set(name, idleNote(object.kind, why));
  }
  // The API server reads the parameters of its policies.
  for (const name of parameters) sentences.delete(name);
  return [...sentences].flatMap(([name, note]) => (reconciled.has(name.split('.')[0] ?? '') ? [] : note));
}

function standInNote(provisioner: string, parameters: StorageClass['parameters']): string {
  const driver = driverOfProvisioner(provisioner);
  const where = isZonalDriver(driver, parameters) ? 'in one zone' : 'for all zones that the class allows';
  const what = isDiskDriver(driver) ? `a disk ${where}` : 'a folder that nodes can share';
  const guess = /hostpath$/.test(driver) ? '' : ` Each is ${what}.`;
  return `This cluster doesn't have ${provisioner}, so a stand-in creates the volumes of this StorageClass.${guess}`;
}

interface PossiblePolicy {
  readonly spec?: { readonly paramKind?: { readonly apiVersion: string; readonly kind: string } };
}
