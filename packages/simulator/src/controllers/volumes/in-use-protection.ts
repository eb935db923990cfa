/**
 * Manages the finalizers that delay deleting a PersistentVolume or its claim while it's in use. Also adds the
 * finalizer to objects that were created without it. Source: pkg/controller/volume/protectionutil, 1.36.4.
 */
import type { ApiClient } from '../../api/client/client.ts';
import type { KubeObject } from '../../api/object.ts';

/** Whether the finalizer is missing from a live object, or is holding up a deletion. */
export const needsFinalizerChange = ({ metadata }: KubeObject, finalizer: string): boolean =>
  (metadata.finalizers?.includes(finalizer) ?? false) === (metadata.deletionTimestamp !== undefined);

/** Adds the finalizer to a live object, or removes it from a deleted object that's no longer in use. */
export async function syncFinalizer(
  client: ApiClient,
  path: string,
  object: KubeObject,
  finalizer: string,
  isUsed: () => boolean | Promise<boolean>,
): Promise<void> {
  const { finalizers = [], deletionTimestamp } = object.metadata;
  if (!needsFinalizerChange(object, finalizer) || (deletionTimestamp && (await isUsed()))) return;
  const others = finalizers.filter((each) => each !== finalizer);
  const changed = deletionTimestamp ? others : [...others, finalizer];
  await client.update(path, { ...object, metadata: { ...object.metadata, finalizers: changed } });
}
