/**
 * Kinds that other API servers serve. The main API server proxies their requests.
 * Source: kube-aggregator pkg/apiserver, 1.36.4.
 */
import { aggregatedServers } from '../../../api/client/aggregated-server.ts';
import type { Server } from '../../request/request-context.ts';
import type { Resource } from '../../resource.ts';
import { apiServices } from './apiservices.ts';

export function aggregatedKinds({ sim, storage }: Server): readonly Resource[] {
  const servers = aggregatedServers(sim);
  if (servers.size === 0) return [];
  const registered = storage.cachedList(apiServices as Resource, '').map(({ metadata }) => metadata.name);
  return [...servers].flatMap(([name, server]) =>
    registered.includes(name)
      ? server.resources.map(
          (resource): Resource => ({
            ...resource,
            singular: '',
            group: server.group,
            version: server.version,
            connect: async ({ request }) => ({ status: 200, body: await server.answer(request) }),
          }),
        )
      : [],
  );
}
