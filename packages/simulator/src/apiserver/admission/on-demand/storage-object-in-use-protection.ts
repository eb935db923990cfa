/**
 * Adds a finalizer to new PersistentVolumes, PersistentVolumeClaims and VolumeAttributesClasses. The
 * controller manager removes it when they're deleted and no longer used.
 * Source: plugin/pkg/admission/storage/storageobjectinuseprotection, 1.36.4.
 */
import { type AdmissionPlugin, concerns } from '#engine';

const shortNames: Readonly<Record<string, string>> = {
  persistentvolumes: 'pv',
  persistentvolumeclaims: 'pvc',
  volumeattributesclasses: 'vac',
};

export const StorageObjectInUseProtection: AdmissionPlugin = {
  name: 'StorageObjectInUseProtection',
  handles: (attributes) =>
    attributes.operation === 'CREATE' &&
    concerns(
      attributes,
      'persistentvolumes',
      'persistentvolumeclaims',
      'volumeattributesclasses.storage.k8s.io',
    ),

  admit({ object: { metadata }, resource }) {
    const finalizer = `kubernetes.io/${shortNames[resource.resource]}-protection`;
    if (!metadata.finalizers?.includes(finalizer))
      metadata.finalizers = [...(metadata.finalizers ?? []), finalizer];
  },
};
