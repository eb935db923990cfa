import type { StatefulSet } from '../../../api/types/apps-v1.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';
import { persistentVolumeClaims } from '../storage/persistentvolumeclaims.ts';
import { containerColumns, defaultWorkload, workloadStrategy } from './workloads.ts';

/** Defines the StatefulSet resource. Source: pkg/registry/apps/statefulset, pkg/apis/apps/v1/defaults.go. */
export const statefulSets: Resource<StatefulSet> = {
  ...resourceNames('apps/v1', 'statefulsets'),
  ...workloadStrategy,
  defaults: (draft) => {
    defaultWorkload(draft);
    const { updateStrategy, persistentVolumeClaimRetentionPolicy: retention } = draft.spec ?? {};
    const { type, rollingUpdate = type ? undefined : {} } = updateStrategy ?? {};
    // Drop this field, because its feature gate is off.
    delete rollingUpdate?.maxUnavailable;
    draft.spec = {
      podManagementPolicy: 'OrderedReady',
      revisionHistoryLimit: 10,
      ...draft.spec,
      updateStrategy: {
        type: type || 'RollingUpdate',
        ...(rollingUpdate && {
          rollingUpdate: type === 'OnDelete' ? rollingUpdate : { partition: 0, ...rollingUpdate },
        }),
      },
      persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Retain', whenScaled: 'Retain', ...retention },
    };
    for (const claim of draft.spec.volumeClaimTemplates ?? []) {
      claim.metadata ??= {};
      persistentVolumeClaims.defaults?.(claim);
      Object.assign(claim, { apiVersion: 'v1', kind: 'PersistentVolumeClaim' });
    }
  },
  loadValidation: () => import('../../validation/workloads/stateful-set.ts'),
  ...table<StatefulSet>(
    nameColumn,
    column('Ready', ({ spec, status }) => `${status?.readyReplicas ?? 0}/${spec?.replicas ?? 0}`),
    ageColumn,
    ...containerColumns,
  ),
};
