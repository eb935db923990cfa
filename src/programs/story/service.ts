/** Finds the Service in front of a Pod, and sends it a request from another node. */
import type { Cluster } from '#engine';
import type { Pod, Service } from '../../engine/api/generated/core-v1.ts';
import { objectKey } from '../../engine/api/object.ts';
import type { PodTemplate } from '../manifest/workloads.ts';
import type { Attempt } from './read/documents.ts';
import { definedOnly } from './read/pods.ts';
import type { RunIndex } from './read/run.ts';
import type { ServiceRequest } from './story.ts';

export const selects = ({ spec }: Service, { metadata }: PodTemplate): boolean =>
  Object.entries(spec?.selector ?? {}).every(([key, value]) => metadata?.labels?.[key] === value);

const tcpPort = ({ spec }: Service): number | undefined =>
  spec?.ports?.find(({ protocol }) => protocol === 'TCP')?.port;

/** A Service that selects the Pod. If there's only one workload and one Service, they're meant for each other. */
export function serviceFor(
  attempts: readonly Attempt[],
  template: PodTemplate,
  namespace: string,
): Service | undefined {
  const services = attempts
    .flatMap(({ stored }) => (stored?.last.kind === 'Service' ? [stored.last as Service] : []))
    .filter(
      ({ metadata, spec }) =>
        metadata.namespace === namespace && Object.keys(spec?.selector ?? {}).length > 0,
    );
  const isPair = services.length === 1 && attempts.filter(({ makesPods }) => makesPods).length === 1;
  return services.find(
    (service) =>
      /^\d/.test(service.spec?.clusterIP ?? '') && tcpPort(service) && (isPair || selects(service, template)),
  );
}

export async function sendRequest(
  cluster: Cluster,
  run: RunIndex,
  service: Service,
  pod: Pod,
): Promise<ServiceRequest | undefined> {
  const [address = '', port = 0] = [service.spec?.clusterIP, tcpPort(service)];
  const isLocal = service.spec?.internalTrafficPolicy === 'Local';
  const fromNode = (isLocal && pod.spec.nodeName) || (pod.spec.nodeName === 'node-2' ? 'node-1' : 'node-2');
  await cluster.ssh(fromNode, `curl -s -m 2 ${address}:${port}`);
  const traffic = run.ofKind('traffic.sent').findLast(({ data }) => !data.client && data.to === address);
  if (!traffic) return undefined;
  const { sentAt, outcome, endpoint } = traffic.data;
  const ruled = run
    .ofKind('proxy.synced')
    .find(
      ({ data }) =>
        data.node === fromNode &&
        data.rules.some((rule) => rule.service === objectKey(service) && rule.endpoints.length > 0),
    );
  const listed = run
    .childrenOf<{ endpoints?: { conditions?: { ready?: boolean } }[] }>(service, 'EndpointSlice')
    .flatMap(({ versions }) => versions)
    .find(({ object }) => object.endpoints?.some(({ conditions }) => conditions?.ready));
  return definedOnly({
    service: service.metadata.name ?? '',
    address,
    port,
    listedAt: listed?.at,
    ruleAt: run.timeOf(ruled),
    fromNode,
    sentAt: run.since(sentAt),
    endedAt: run.since(traffic.at),
    outcome,
    pod: endpoint?.pod?.split('/')[1],
    targetPort: endpoint?.port,
  });
}
