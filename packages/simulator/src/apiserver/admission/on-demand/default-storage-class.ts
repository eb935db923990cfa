/**
 * Adds the default StorageClass to PersistentVolumeClaims that don't name one.
 * Source: plugin/pkg/admission/storage/storageclass/setdefault, 1.36.4.
 */
import {
  type AdmissionPlugin,
  concerns,
  isDefaultClass,
  type KubeObject,
  type PersistentVolumeClaim,
  type StorageClass,
} from '#engine';

export const DefaultStorageClass = {
  name: 'DefaultStorageClass',
  handles: (attributes) =>
    attributes.operation === 'CREATE' && concerns(attributes, 'persistentvolumeclaims'),

  admit(attributes, { server }) {
    const { metadata, spec = {} } = attributes.object as PersistentVolumeClaim;
    const named = metadata.annotations?.['volume.beta.kubernetes.io/storage-class'] ?? spec.storageClassName;
    if (named !== undefined) return;
    const newest = newestOf(
      server.list<StorageClass>('storage.k8s.io', 'storageclasses').filter(isDefaultClass),
    );
    if (newest?.metadata.name) spec.storageClassName = newest.metadata.name;
  },
} satisfies AdmissionPlugin;

/** Picks the newest of several default classes. In a tie, picks the first by name. */
export const newestOf = (classes: KubeObject[]): KubeObject | undefined =>
  classes.sort((a, b) => (isBefore(a, b) ? -1 : 1))[0];

function isBefore({ metadata: a }: KubeObject, { metadata: b }: KubeObject): boolean {
  const [created, other] = [a.creationTimestamp ?? '', b.creationTimestamp ?? ''];
  return created === other ? (a.name ?? '') < (b.name ?? '') : created > other;
}
