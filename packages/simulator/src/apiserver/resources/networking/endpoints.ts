import type { Endpoints } from '../../../api/generated/endpoints-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, firstThree, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';

/** The Endpoints resource. Source: pkg/registry/core/endpoint. */
export const endpoints: Resource<Endpoints> = {
  ...resourceNames('v1', 'endpoints'),
  deprecated: 'v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice',
  storagePrefix: 'services/endpoints',
  defaults: ({ subsets }) => {
    for (const { ports } of subsets ?? []) for (const port of ports ?? []) port.protocol ??= 'TCP';
  },
  loadValidation: () => import('../../validation/networking/endpoints.ts'),
  ...table<Endpoints>(nameColumn, column('Endpoints', addressesOf), ageColumn),
};

function addressesOf({ subsets = [] }: DeepReadonly<Endpoints>): string {
  const addresses = subsets.flatMap(({ addresses: ready = [], ports = [] }) =>
    ports.length === 0
      ? ready.map(({ ip }) => ip)
      : ports.flatMap(({ port }) =>
          ready.map(({ ip }) => (ip.includes(':') ? `[${ip}]:${port}` : `${ip}:${port}`)),
        ),
  );
  return firstThree(addresses) || '<none>';
}
