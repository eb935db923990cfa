/**
 * Lets a PersistentVolumeClaim grow only if it's bound and its StorageClass allows expansion.
 * Source: plugin/pkg/admission/storage/persistentvolume/resize, 1.36.4.
 */
import {
  type AdmissionPlugin,
  concerns,
  type PersistentVolumeClaim,
  refused,
  type StorageClass,
} from '#engine';
import { compareQuantities } from '../../../api/quantities.ts';
import { storageClassNameOf } from '../../resources/storage/volume-claims.ts';

const sizeOf = ({ spec }: PersistentVolumeClaim): string => spec?.resources?.requests?.storage ?? '0';
const className = ({ metadata, spec }: PersistentVolumeClaim): string =>
  storageClassNameOf(metadata.annotations, spec?.storageClassName);

export const PersistentVolumeClaimResize: AdmissionPlugin = {
  name: 'PersistentVolumeClaimResize',
  handles: (attributes) =>
    attributes.operation === 'UPDATE' && concerns(attributes, 'persistentvolumeclaims'),

  validate(attributes, { server }) {
    const claim = attributes.object as PersistentVolumeClaim;
    const old = attributes.oldObject as PersistentVolumeClaim;
    if (compareQuantities(sizeOf(claim), sizeOf(old)) <= 0) return;
    if (old.status?.phase !== 'Bound')
      throw refused(attributes, 'Only bound persistent volume claims can be expanded');
    const storageClass = server.lookup<StorageClass>(
      'storage.k8s.io',
      'storageclasses',
      '',
      className(claim),
    );
    if (storageClass?.allowVolumeExpansion && className(claim) === className(old)) return;
    throw refused(
      attributes,
      'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize',
    );
  },
};
