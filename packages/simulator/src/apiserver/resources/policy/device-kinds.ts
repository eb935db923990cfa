/**
 * Defines the resources for Dynamic Resource Allocation (DRA), which assigns devices such as GPUs to Pods.
 * Source: pkg/registry/resource, pkg/apis/resource/v1/defaults.go.
 */

import type {
  DeviceClass,
  ResourceClaim,
  ResourceClaimSpec,
  ResourceClaimTemplate,
  ResourceSlice,
} from '../../../api/generated/resource-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';
import {
  clearStatus,
  initGeneration,
  keepMetadata,
  keepStatus,
  statusSubresource,
  updateGeneration,
} from '../spec-and-status.ts';
import { confirmAllocation, confirmRequests } from './admin-access.ts';
import { confirmPermissions } from './claim-permissions.ts';

export const deviceClasses: Resource<DeviceClass> = {
  ...resourceNames('resource.k8s.io/v1', 'deviceclasses'),
  returnsDeleted: true,
  prepareForCreate: initGeneration,
  prepareForUpdate: updateGeneration,
  loadValidation: async () => (await import('../../validation/devices/devices.ts')).deviceClass,
  ...table<DeviceClass>(nameColumn, ageColumn),
};

export const resourceClaims: Resource<ResourceClaim> = {
  ...resourceNames('resource.k8s.io/v1', 'resourceclaims'),
  returnsDeleted: true,
  defaults: ({ spec }) => defaultClaim(spec),
  confirm: async (context, claim, old) => {
    if (!old) confirmRequests(context, claim, claim.spec);
  },
  prepareForCreate: clearStatus,
  prepareForUpdate: keepStatus,
  loadValidation: async () => (await import('../../validation/devices/devices.ts')).resourceClaim,
  ...table<ResourceClaim>(nameColumn, column('State', claimState), ageColumn),
  subresources: statusSubresource<ResourceClaim>({
    prepareForUpdate: keepMetadata,
    confirm: async (context, claim, old) => {
      confirmAllocation(context, claim, old);
      await confirmPermissions(context, claim, old);
    },
    loadValidation: () => import('../../validation/devices/resource-claim-status.ts'),
  }),
};

export const resourceClaimTemplates: Resource<ResourceClaimTemplate> = {
  ...resourceNames('resource.k8s.io/v1', 'resourceclaimtemplates'),
  returnsDeleted: true,
  defaults: ({ spec }) => defaultClaim(spec?.spec),
  confirm: async (context, template, old) => {
    if (!old) confirmRequests(context, template, template.spec?.spec);
  },
  loadValidation: async () => (await import('../../validation/devices/devices.ts')).resourceClaimTemplate,
  ...table<ResourceClaimTemplate>(nameColumn, ageColumn),
};

export const resourceSlices: Resource<ResourceSlice> = {
  ...resourceNames('resource.k8s.io/v1', 'resourceslices'),
  returnsDeleted: true,
  prepareForCreate: initGeneration,
  prepareForUpdate: updateGeneration,
  loadValidation: () => import('../../validation/devices/resource-slice.ts'),
  fieldNames: ['spec.nodeName', 'spec.driver'],
  fields: ({ spec }) => ({ 'spec.nodeName': spec?.nodeName ?? '', 'spec.driver': spec?.driver ?? '' }),
  ...table<ResourceSlice>(
    nameColumn,
    column('Node', ({ spec }) => spec?.nodeName ?? ''),
    column('Driver', ({ spec }) => spec?.driver ?? ''),
    column('Pool', ({ spec }) => spec?.pool?.name ?? ''),
    ageColumn,
  ),
};

function defaultClaim(spec: ResourceClaimSpec | undefined): void {
  for (const { exactly, firstAvailable = [] } of spec?.devices?.requests ?? []) {
    for (const request of [...(exactly ? [exactly] : []), ...firstAvailable]) {
      request.allocationMode ||= 'ExactCount';
      if (request.allocationMode === 'ExactCount') request.count ||= 1;
      for (const toleration of request.tolerations ?? []) toleration.operator ||= 'Equal';
    }
  }
}

function claimState({ metadata, status }: DeepReadonly<ResourceClaim>): string {
  if (!status?.allocation) return metadata.deletionTimestamp ? 'deleted' : 'pending';
  const state = status.reservedFor?.length ? 'allocated,reserved' : 'allocated';
  return metadata.deletionTimestamp ? `deleted,${state}` : state;
}
