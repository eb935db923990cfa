import type { Ingress } from '../../../api/generated/networking-v1.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, firstThree, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';
import {
  clearStatusAndInitGeneration,
  keepStatusAndUpdateGeneration,
  statusSubresource,
} from '../spec-and-status.ts';

/** The Ingress resource. Source: pkg/registry/networking/ingress. */
export const ingresses: Resource<Ingress> = {
  ...resourceNames('networking.k8s.io/v1', 'ingresses'),
  storagePrefix: 'ingress',
  prepareForCreate: clearStatusAndInitGeneration,
  prepareForUpdate: keepStatusAndUpdateGeneration,
  loadValidation: () => import('../../validation/networking/ingress.ts'),
  ...table<Ingress>(
    nameColumn,
    column('Class', ({ spec }) => spec?.ingressClassName ?? '<none>'),
    column('Hosts', ({ spec }) => formatHosts(spec?.rules ?? [])),
    column('Address', ({ status }) => {
      const addresses = status?.loadBalancer?.ingress?.map(({ ip, hostname }) => ip || hostname || '');
      return [...new Set(addresses)].sort().join(',');
    }),
    column('Ports', ({ spec }) => (spec?.tls?.length ? '80, 443' : '80')),
    ageColumn,
  ),
  subresources: statusSubresource({
    loadValidation: async () => ({
      validateUpdate: (await import('../../validation/networking/ingress.ts')).validateStatus,
    }),
  }),
};

/** Formats the Hosts column. Source: pkg/printers/internalversion/printers.go `formatHosts`. */
function formatHosts(rules: readonly { readonly host?: string }[]): string {
  const hosts = rules.flatMap(({ host }) => (host ? [host] : []));
  return hosts.length === 0 ? '*' : firstThree(hosts, rules.length);
}
