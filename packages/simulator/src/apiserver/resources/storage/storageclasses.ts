import { isDefaultClass } from '../../../api/default-class.ts';
import type { StorageClass } from '../../../api/types/storage-v1.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';

/**
 * Defines the StorageClass resource. Source: pkg/registry/storage/storageclass, pkg/apis/storage/validation.
 */
export const storageClasses: Resource<StorageClass> = {
  ...resourceNames('storage.k8s.io/v1', 'storageclasses'),
  returnsDeleted: true,
  defaults: (draft) => {
    draft.reclaimPolicy ??= 'Delete';
    draft.volumeBindingMode ??= 'Immediate';
  },
  loadValidation: () => import('../../validation/storage/storage-class.ts'),
  ...table<StorageClass>(
    {
      ...nameColumn,
      cell: (object) => `${object.metadata.name}${isDefaultClass(object) ? ' (default)' : ''}`,
    },
    column('Provisioner', ({ provisioner }) => provisioner),
    column('ReclaimPolicy', ({ reclaimPolicy }) => reclaimPolicy ?? 'Delete'),
    column('VolumeBindingMode', ({ volumeBindingMode }) => volumeBindingMode ?? 'Immediate'),
    column('AllowVolumeExpansion', ({ allowVolumeExpansion }) => allowVolumeExpansion ?? false),
    ageColumn,
  ),
};
