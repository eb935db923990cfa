import type { ReplicaSet } from '../../../api/types/apps-v1.ts';
import type { Resource } from '../../resource.ts';
import { selectorCell, table, wideColumn } from '../columns.ts';
import { resourceNames } from '../served-names.ts';
import { defaultWorkload, replicaColumns, workloadStrategy } from './workloads.ts';

/** Defines the ReplicaSet resource. Source: pkg/registry/apps/replicaset. */
export const replicaSets: Resource<ReplicaSet> = {
  ...resourceNames('apps/v1', 'replicasets'),
  ...workloadStrategy,
  defaults: defaultWorkload,
  loadValidation: async () => (await import('../../validation/workloads/workload.ts')).replicaSet,
  ...table<ReplicaSet>(
    ...replicaColumns,
    wideColumn('Selector', ({ spec }) => selectorCell(spec?.selector)),
  ),
};
