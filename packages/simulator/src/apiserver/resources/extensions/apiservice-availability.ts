/**
 * Computes the Available condition of an APIService that points to a Service. It's always False, because API
 * servers in Pods aren't simulated.
 * Source: kube-aggregator pkg/controllers/status/remote, 1.36.4.
 */

import type { APIService } from '../../../api/generated/apiregistration-v1.ts';
import type { Service } from '../../../api/generated/core-v1.ts';
import type { EndpointSlice } from '../../../api/generated/discovery-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import { notesOf, notSimulated } from '../../../sim/notes.ts';
import type { Server } from '../../request/request-context.ts';
import type { Condition } from '../kept-condition.ts';

/**
 * Whether an APIService points to a Service. Excludes the simulated metrics-server, which has no Service and
 * reports its own status.
 */
export const isBehindService = ({ metadata, spec }: DeepReadonly<APIService>): boolean =>
  spec?.service !== undefined && metadata.name !== 'v1beta1.metrics.k8s.io';

export function availability(server: Server, apiService: DeepReadonly<APIService>): Condition | undefined {
  if (!isBehindService(apiService)) return undefined;
  const [reason, message] = findUnavailableReason(server, apiService);
  return { type: 'Available', status: 'False', reason, message };
}

function findUnavailableReason(
  server: Server,
  { spec }: DeepReadonly<APIService>,
): readonly [reason: string, message: string] {
  const { namespace = '', name = '', port } = spec?.service ?? {};
  const what = `service/${name} in "${namespace}"`;
  const service = server.lookup<Service>('', 'services', namespace, name);
  if (!service) return ['ServiceNotFound', `${what} is not present`];
  if (service.spec?.type === 'ClusterIP') {
    const served = service.spec.ports?.find((each) => each.port === port);
    if (!served) return ['ServicePortError', `${what} is not listening on port ${port}`];
    const slices = server
      .list<EndpointSlice>('discovery.k8s.io', 'endpointslices', namespace)
      .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name);
    if (slices.length === 0) return ['EndpointsNotFound', `cannot find endpointslices for ${what}`];
    const portName = served.name ?? '';
    if (!slices.some((slice) => isReadyOn(slice, portName)))
      return [
        'MissingEndpoints',
        `endpointslices for ${what} have no addresses with port name "${portName}"`,
      ];
  }
  const instead = 'The API server reports a refused connection, even if a Pod listens.';
  notesOf(server.sim).add(notSimulated(`the server behind the APIService for ${spec?.group}`, instead));
  const address = `${service.spec?.externalName ?? service.spec?.clusterIP}:${port}`;
  const url = `https://${address}/apis/${spec?.group}/${spec?.version}`;
  return [
    'FailedDiscoveryCheck',
    `failing or missing response from ${url}: Get "${url}": dial tcp ${address}: connect: connection refused`,
  ];
}

const isReadyOn = ({ ports, endpoints }: DeepReadonly<EndpointSlice>, portName: string): boolean =>
  !!ports?.some(({ name }) => name === portName) &&
  !!endpoints?.some(({ conditions }) => conditions?.ready !== false);
