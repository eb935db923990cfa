import type { ResourceQuota } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';
import { clearStatus, keepStatus, statusSubresource } from '../spec-and-status.ts';

/** The ResourceQuota resource. Source: pkg/registry/core/resourcequota. */
export const resourceQuotas: Resource<ResourceQuota> = {
  ...resourceNames('v1', 'resourcequotas'),
  returnsDeleted: true,
  prepareForCreate: clearStatus,
  prepareForUpdate: keepStatus,
  loadValidation: () => import('../../validation/resource-quota.ts'),
  ...table<ResourceQuota>(
    nameColumn,
    column('Request', (quota) => usage(quota, (name) => !name.startsWith('limits.'))),
    column('Limit', (quota) => usage(quota, (name) => name.startsWith('limits.'))),
    ageColumn,
  ),
  subresources: statusSubresource({
    loadValidation: async () => ({
      validateUpdate: (await import('../../validation/resource-quota.ts')).validateStatus,
    }),
  }),
};

function usage({ status = {} }: DeepReadonly<ResourceQuota>, isShown: (name: string) => boolean): string {
  const names = Object.keys(status.hard ?? {}).filter(isShown);
  return names
    .sort()
    .map((name) => `${name}: ${status.used?.[name] ?? '0'}/${status.hard?.[name]}`)
    .join(', ');
}
