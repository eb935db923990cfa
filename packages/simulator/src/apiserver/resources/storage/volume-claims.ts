/** Finds the storage class of a PersistentVolume or a claim. Source: pkg/apis/core/helper/helpers.go. */
import type { ObjectMeta } from '../../../api/object.ts';

/** The name of the storage class. The old annotation takes precedence over the field. */
export const storageClassNameOf = (annotations: ObjectMeta['annotations'], storageClassName = ''): string =>
  annotations?.['volume.beta.kubernetes.io/storage-class'] ?? storageClassName;
