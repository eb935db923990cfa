import { labelsText } from '../../../api/selector-text.ts';
import type { ReplicationController } from '../../../api/types/apps-v1.ts';
import type { Resource } from '../../resource.ts';
import { table, wideColumn } from '../columns.ts';
import { resourceNames } from '../served-names.ts';
import { scaleSubresource, workloadScaling } from './scaling.ts';
import { defaultWorkload, replicaColumns, workloadStrategy } from './workloads.ts';

/** Defines the ReplicationController resource. Source: pkg/registry/core/replicationcontroller. */
export const replicationControllers: Resource<ReplicationController> = {
  ...resourceNames('v1', 'replicationcontrollers'),
  ...workloadStrategy,
  storagePrefix: 'controllers',
  orphansByDefault: true,
  defaults: (draft) => {
    defaultWorkload(draft);
    const labels = draft.spec?.template?.metadata?.labels;
    if (!labels || !draft.spec) return;
    draft.spec.selector ??= { ...labels };
    draft.metadata.labels ??= { ...labels };
  },
  loadValidation: async () => (await import('../../validation/workloads/workload.ts')).replicationController,
  subresources: { ...workloadStrategy.subresources, ...scaleSubresource(workloadScaling(true)) },
  fieldNames: ['status.replicas'],
  fields: ({ status }) => ({ 'status.replicas': String(status?.replicas ?? 0) }),
  ...table<ReplicationController>(
    ...replicaColumns,
    wideColumn('Selector', ({ spec }) => labelsText(spec?.selector)),
  ),
};
