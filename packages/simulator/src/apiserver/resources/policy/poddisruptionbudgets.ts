import type { PodDisruptionBudget } from '../../../api/types/policy-v1.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';
import {
  clearStatusAndInitGeneration,
  keepStatusAndUpdateGeneration,
  statusSubresource,
} from '../spec-and-status.ts';

/** Defines the PodDisruptionBudget resource. Source: pkg/registry/policy/poddisruptionbudget. */
export const podDisruptionBudgets: Resource<PodDisruptionBudget> = {
  ...resourceNames('policy/v1', 'poddisruptionbudgets'),
  allowUnconditionalUpdate: false,
  prepareForCreate: clearStatusAndInitGeneration,
  prepareForUpdate: keepStatusAndUpdateGeneration,
  loadValidation: () => import('../../validation/workloads/pod-disruption-budget.ts'),
  ...table<PodDisruptionBudget>(
    nameColumn,
    column('Min Available', ({ spec }) => String(spec?.minAvailable ?? 'N/A')),
    column('Max Unavailable', ({ spec }) => String(spec?.maxUnavailable ?? 'N/A')),
    column('Allowed Disruptions', ({ status }) => status?.disruptionsAllowed ?? 0, 'integer'),
    ageColumn,
  ),
  subresources: statusSubresource(),
};
