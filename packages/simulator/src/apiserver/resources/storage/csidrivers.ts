import type { CSIDriver } from '../../../api/types/storage-v1.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';

/**
 * Defines the CSIDriver resource. Source: pkg/registry/storage/csidriver, pkg/apis/storage/v1/defaults.go.
 */
export const csiDrivers: Resource<CSIDriver> = {
  ...resourceNames('storage.k8s.io/v1', 'csidrivers'),
  returnsDeleted: true,
  allowUnconditionalUpdate: false,
  defaults: (draft) => {
    draft.spec = {
      attachRequired: true,
      podInfoOnMount: false,
      storageCapacity: false,
      fsGroupPolicy: 'ReadWriteOnceWithFSType',
      volumeLifecycleModes: ['Persistent'],
      requiresRepublish: false,
      seLinuxMount: false,
      ...draft.spec,
    };
    // Drop this field, because its feature gate is off.
    delete draft.spec.preventPodSchedulingIfMissing;
  },
  loadValidation: () => import('../../validation/storage/csi-driver.ts'),
  prepareForUpdate: (draft, old) => {
    if (JSON.stringify(draft.spec) !== JSON.stringify(old.spec))
      draft.metadata.generation = (old.metadata.generation ?? 0) + 1;
  },
  ...table<CSIDriver>(
    nameColumn,
    column('AttachRequired', ({ spec }) => spec.attachRequired ?? true, 'boolean'),
    column('PodInfoOnMount', ({ spec }) => spec.podInfoOnMount ?? false, 'boolean'),
    column('StorageCapacity', ({ spec }) => spec.storageCapacity ?? false, 'boolean'),
    column(
      'TokenRequests',
      ({ spec }) => spec.tokenRequests?.map(({ audience }) => audience).join(',') ?? '<unset>',
    ),
    column('RequiresRepublish', ({ spec }) => spec.requiresRepublish ?? false, 'boolean'),
    column('Modes', ({ spec }) => spec.volumeLifecycleModes?.join(',') || '<none>'),
    ageColumn,
  ),
};
