import type { NetworkPolicy } from '../../../api/generated/networking-v1.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, selectorCell, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';
import { initGeneration, updateGeneration } from '../spec-and-status.ts';

/**
 * The NetworkPolicy resource. Source: pkg/registry/networking/networkpolicy,
 * pkg/apis/networking/v1/defaults.go.
 */
export const networkPolicies: Resource<NetworkPolicy> = {
  ...resourceNames('networking.k8s.io/v1', 'networkpolicies'),
  defaults: ({ spec }) => {
    if (!spec) return;
    for (const { ports } of [...(spec.ingress ?? []), ...(spec.egress ?? [])])
      for (const port of ports ?? []) port.protocol ??= 'TCP';
    if (!spec.policyTypes?.length)
      spec.policyTypes = spec.egress?.length ? ['Ingress', 'Egress'] : ['Ingress'];
  },
  prepareForCreate: initGeneration,
  prepareForUpdate: updateGeneration,
  loadValidation: () => import('../../validation/networking/network-policy.ts'),
  ...table<NetworkPolicy>(
    nameColumn,
    column('Pod-Selector', ({ spec }) => selectorCell(spec?.podSelector)),
    ageColumn,
  ),
};
