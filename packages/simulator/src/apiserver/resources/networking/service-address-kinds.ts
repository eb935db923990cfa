/**
 * ServiceCIDRs are the ranges for Service IPs, and IPAddresses are the IPs in use.
 * Source: pkg/registry/networking/{ipaddress,servicecidr}.
 */

import type { IPAddress, ServiceCIDR } from '../../../api/generated/networking-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';
import { clearStatus, keepMetadata, keepStatus, statusSubresource } from '../spec-and-status.ts';

export const ipAddresses: Resource<IPAddress> = {
  ...resourceNames('networking.k8s.io/v1', 'ipaddresses'),
  loadValidation: async () => (await import('../../validation/networking/service-addresses.ts')).ipAddress,
  ...table<IPAddress>(nameColumn, column('ParentRef', parentText)),
};

export const serviceCidrs: Resource<ServiceCIDR> = {
  ...resourceNames('networking.k8s.io/v1', 'servicecidrs'),
  prepareForCreate: clearStatus,
  prepareForUpdate: keepStatus,
  loadValidation: async () => (await import('../../validation/networking/service-addresses.ts')).serviceCidr,
  ...table<ServiceCIDR>(
    nameColumn,
    column('CIDRs', ({ spec }) => spec?.cidrs?.join(',') ?? ''),
    ageColumn,
  ),
  subresources: statusSubresource({ prepareForUpdate: keepMetadata }),
};

function parentText({ spec }: DeepReadonly<IPAddress>): string {
  if (!spec?.parentRef) return '<none>';
  const { group, resource = '', namespace, name } = spec.parentRef;
  const type = (group ? `${resource}.${group}` : resource).toLowerCase();
  return [type, ...(namespace ? [namespace] : []), name].join('/');
}
