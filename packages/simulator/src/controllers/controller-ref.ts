/**
 * Ownership by controllers. An object's controller is its one owner reference with `controller: true`.
 * Source: pkg/controller/controller_ref_manager.go, 1.36.4.
 */
import type { ApiClient } from '../api/client/client.ts';
import type { LabelSelector } from '../api/generated/core-v1.ts';
import { controllerOf, type KubeObject, type OwnerReference } from '../api/object.ts';
import { type Labels, labelSelector, selectorFromSet } from '../api/selectors.ts';
import { StatusError } from '../api/status.ts';
import { pathOf } from './object-requests.ts';
import { Retry } from './work-queue.ts';

export const isControlledBy = (object: KubeObject, owner: KubeObject): boolean =>
  controllerOf(object)?.uid === owner.metadata.uid;

export const controllerRef = ({ apiVersion, kind, metadata }: KubeObject): OwnerReference => ({
  apiVersion,
  kind,
  name: metadata.name ?? '',
  uid: metadata.uid ?? '',
  controller: true,
  blockOwnerDeletion: true,
});

/** Finds an object's controller in a cache. The uid has to match, because a new object may have the same name. */
export function ownerOf<T extends KubeObject>(
  object: KubeObject,
  kind: string,
  cache: ReadonlyMap<string, T>,
): T | undefined {
  const reference = controllerOf(object);
  if (reference?.kind !== kind) return undefined;
  const owner = cache.get(`${object.metadata.namespace}/${reference.name}`);
  return owner?.metadata.uid === reference.uid ? owner : undefined;
}

/** An object that selects other objects by their labels, such as a Deployment or a Job. */
interface ObjectWithSelector extends KubeObject {
  readonly spec?: { readonly selector?: LabelSelector | Labels };
}

/** Whether an object is in the owner's namespace and matches the owner's selector. */
export function selects({ kind, metadata, spec }: ObjectWithSelector, object: KubeObject): boolean {
  if (metadata.namespace !== object.metadata.namespace) return false;
  const selector =
    kind === 'ReplicationController'
      ? selectorFromSet((spec?.selector ?? {}) as Labels)
      : labelSelector(spec?.selector as LabelSelector | undefined);
  return selector.matches(object.metadata.labels);
}

interface ClaimOptions<T> {
  /** An extra test that an object has to pass, besides the selector. */
  fits?(object: T): boolean;
  /** A finalizer that's added to adopted objects, and removed from released ones. */
  readonly finalizer?: string;
}

/** Returns the objects that belong to the owner. Adopts orphans that match, and releases objects that no longer do. */
export async function claimObjects<T extends KubeObject>(
  client: ApiClient,
  owner: ObjectWithSelector,
  candidates: Iterable<T>,
  { fits = () => true, finalizer }: ClaimOptions<T> = {},
): Promise<T[]> {
  const owned: T[] = [];
  let ownerIsChecked = false;
  for (const object of [...candidates]) {
    const reference = controllerOf(object);
    if (object.metadata.namespace !== owner.metadata.namespace) continue;
    if (reference && reference.uid !== owner.metadata.uid) continue;
    const matches = selects(owner, object) && fits(object);
    if (reference && matches) owned.push(object);
    else if (owner.metadata.deletionTimestamp || (!reference && !matches)) continue;
    else if (reference) {
      await patchOwners(client, object, {
        ownerReferences: [{ $patch: 'delete', uid: owner.metadata.uid }],
        ...(finalizer && { '$deleteFromPrimitiveList/finalizers': [finalizer] }),
      });
    } else if (!object.metadata.deletionTimestamp) {
      if (!ownerIsChecked) await checkOwner(client, owner);
      ownerIsChecked = true;
      const change = {
        ownerReferences: [controllerRef(owner)],
        ...(finalizer && { finalizers: [finalizer] }),
      };
      if (await patchOwners(client, object, change)) owned.push(object);
    }
  }
  return owned;
}

/** Reads the owner again, because the cache may be stale. An owner that's being deleted must not adopt anything. */
async function checkOwner(client: ApiClient, owner: KubeObject): Promise<void> {
  const { metadata } = await client.get<KubeObject>(pathOf(owner));
  if (metadata.uid !== owner.metadata.uid || metadata.deletionTimestamp)
    throw new Retry(`${owner.kind} ${metadata.namespace}/${metadata.name} has just been deleted`);
}

/** Patches an object's metadata. Returns false if the object is gone, or has been replaced. */
async function patchOwners(client: ApiClient, object: KubeObject, change: object): Promise<boolean> {
  try {
    const patch = { metadata: { uid: object.metadata.uid, ...change } };
    await client.patch(pathOf(object), 'application/strategic-merge-patch+json', patch);
    return true;
  } catch (error) {
    if (error instanceof StatusError && [404, 422].includes(error.status.code)) return false;
    throw error;
  }
}
