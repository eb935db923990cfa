/**
 * Formats the access modes and storage class of PersistentVolumes and their claims, for `kubectl get`.
 * Source: pkg/apis/core/helper/helpers.go.
 */
import type { ObjectMeta } from '../../../api/object.ts';

export const shortModes: Readonly<Record<string, string>> = {
  ReadWriteOnce: 'RWO',
  ReadOnlyMany: 'ROX',
  ReadWriteMany: 'RWX',
  ReadWriteOncePod: 'RWOP',
};

/** Abbreviates access modes in a fixed order, such as `RWO,RWX`. */
export const formatAccessModes = (modes: readonly string[] = []): string =>
  Object.keys(shortModes)
    .filter((mode) => modes.includes(mode))
    .map((mode) => shortModes[mode])
    .join(',');

/** The name of the storage class. The old annotation takes precedence over the field. */
export const storageClassNameOf = (annotations: ObjectMeta['annotations'], storageClassName = ''): string =>
  annotations?.['volume.beta.kubernetes.io/storage-class'] ?? storageClassName;
