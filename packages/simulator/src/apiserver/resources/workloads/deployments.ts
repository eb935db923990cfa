import { semanticEqual } from '../../../api/semantic-equal.ts';
import type { Deployment } from '../../../api/types/apps-v1.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, selectorCell, table, wideColumn } from '../columns.ts';
import { restoreField } from '../kept-metadata.ts';
import { resourceNames } from '../served-names.ts';
import { keepStatusAndUpdateGeneration, statusSubresource } from '../spec-and-status.ts';
import { containerColumns, defaultWorkload, workloadStrategy } from './workloads.ts';

/** Defines the Deployment resource. Source: pkg/registry/apps/deployment, pkg/apis/apps/v1/defaults.go. */
export const deployments: Resource<Deployment> = {
  ...resourceNames('apps/v1', 'deployments'),
  ...workloadStrategy,
  defaults: (draft) => {
    defaultWorkload(draft);
    const spec = draft.spec ?? {};
    const strategy = { ...spec.strategy, type: spec.strategy?.type || 'RollingUpdate' };
    if (strategy.type === 'RollingUpdate')
      strategy.rollingUpdate = { maxUnavailable: '25%', maxSurge: '25%', ...strategy.rollingUpdate };
    draft.spec = { revisionHistoryLimit: 10, progressDeadlineSeconds: 600, ...spec, strategy };
  },
  prepareForUpdate: (draft, old) => {
    keepStatusAndUpdateGeneration(draft, old);
    // Changed annotations count as a new generation, because the ReplicaSets get copies of them.
    if (!semanticEqual(draft.metadata.annotations ?? {}, old.metadata.annotations ?? {}))
      draft.metadata.generation = (old.metadata.generation ?? 0) + 1;
  },
  subresources: {
    ...workloadStrategy.subresources,
    ...statusSubresource({
      prepareForUpdate: ({ metadata }, old) => restoreField(metadata, old.metadata, 'labels'),
    }),
  },
  loadValidation: () => import('../../validation/workloads/deployment.ts'),
  ...table<Deployment>(
    nameColumn,
    column('Ready', ({ spec, status }) => `${status?.readyReplicas ?? 0}/${spec?.replicas ?? 0}`),
    column('Up-to-date', ({ status }) => status?.updatedReplicas ?? 0),
    column('Available', ({ status }) => status?.availableReplicas ?? 0),
    ageColumn,
    ...containerColumns,
    wideColumn('Selector', ({ spec }) => selectorCell(spec?.selector)),
  ),
};
