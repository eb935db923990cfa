import type { CSIStorageCapacity } from '../../../api/types/storage-v1.ts';
import type { Resource } from '../../resource.ts';
import { resourceNames } from '../served-names.ts';

/**
 * Defines the CSIStorageCapacity resource: the space that a CSI driver has left for a set of nodes.
 * Source: pkg/registry/storage/csistoragecapacity.
 */
export const csiStorageCapacities: Resource<CSIStorageCapacity> = {
  ...resourceNames('storage.k8s.io/v1', 'csistoragecapacities'),
  allowUnconditionalUpdate: false,
  loadValidation: () => import('../../validation/storage/csi-storage-capacity.ts'),
};
