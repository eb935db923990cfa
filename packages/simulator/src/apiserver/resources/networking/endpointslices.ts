import type { EndpointSlice } from '../../../api/generated/discovery-v1.ts';
import { semanticEqual } from '../../../api/semantic-equal.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, firstThree, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';
import { initGeneration } from '../spec-and-status.ts';

/**
 * The EndpointSlice resource. Source: pkg/registry/discovery/endpointslice,
 * pkg/apis/discovery/v1/defaults.go.
 */
export const endpointSlices: Resource<EndpointSlice> = {
  ...resourceNames('discovery.k8s.io/v1', 'endpointslices'),
  defaults: ({ ports, endpoints }) => {
    for (const endpoint of endpoints ?? []) delete endpoint.deprecatedTopology;
    for (const port of ports ?? []) {
      port.name ??= '';
      port.protocol ??= 'TCP';
    }
  },
  prepareForCreate: initGeneration,
  prepareForUpdate: (draft, old) => {
    const content = ({ addressType, endpoints, ports, metadata }: typeof old): unknown => [
      ...[addressType, endpoints, ports, metadata.labels ?? {}],
    ];
    if (!semanticEqual(content(draft), content(old)))
      draft.metadata.generation = (old.metadata.generation ?? 0) + 1;
  },
  loadValidation: () => import('../../validation/networking/endpoint-slice.ts'),
  ...table<EndpointSlice>(
    nameColumn,
    column('AddressType', ({ addressType }) => addressType),
    column('Ports', ({ ports }) => formatList(ports?.map(({ port, name }) => String(port ?? name ?? '*')))),
    column('Endpoints', ({ endpoints }) =>
      formatList(endpoints?.flatMap(({ addresses }) => addresses ?? [])),
    ),
    ageColumn,
  ),
};

const formatList = (items: readonly string[] = []): string => firstThree(items) || '<unset>';
