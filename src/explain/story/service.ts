/** Finds the Service in front of a Pod, and sends it a request from another node. */

import type { Pod, Service } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { NetworkPolicy } from '@one-pod/simulator/api/generated/networking-v1.ts';
import { objectKey } from '@one-pod/simulator/api/object.ts';
import { labelSelector } from '@one-pod/simulator/api/selectors.ts';
import { matchesPort } from '@one-pod/simulator/internal/cni/network-policies.ts';
import type { Cluster } from '#engine';
import type { Mismatch } from '../manifest/mismatch.ts';
import { type PodTemplate, templateOf } from '../manifest/workloads.ts';
import type { CreateAttempt } from './read/documents.ts';
import { definedOnly } from './read/pods.ts';
import type { RunIndex } from './read/run.ts';
import type { ServiceRequest } from './story.ts';

export const selects = ({ spec }: Service, { metadata }: PodTemplate): boolean =>
  Object.entries(spec?.selector ?? {}).every(([key, value]) => metadata?.labels?.[key] === value);

const tcpPort = ({ spec }: Service): number | undefined =>
  spec?.ports?.find(({ protocol }) => protocol === 'TCP')?.port;

/** Finds a Service that selects the Pod, or else one that seems to be meant for its workload. */
export function findService(
  attempts: readonly CreateAttempt[],
  followed: CreateAttempt,
  pod: Pod | undefined,
  mismatches: readonly Mismatch[],
): Service | undefined {
  const template = pod ?? templateOf(followed.stored?.last ?? followed.object);
  const services = attempts.flatMap(({ stored }, document) => {
    const service = stored?.last.kind === 'Service' ? (stored.last as Service) : undefined;
    const { selector = {}, clusterIP = '' } = service?.spec ?? {};
    const isUsable = service && Object.keys(selector).length > 0 && /^\d/.test(clusterIP) && tcpPort(service);
    return isUsable && service.metadata.namespace === followed.namespace ? [{ service, document }] : [];
  });
  const isMeant = (document: number): boolean =>
    mismatches.some(
      ({ places: [place], workload = -1, isDeadEnd }) =>
        isDeadEnd && place.document === document && attempts[workload] === followed,
    );
  const match =
    services.find(({ service }) => template && selects(service, template)) ??
    services.find(({ document }) => isMeant(document));
  return match?.service;
}

/** The delays between retries, in seconds, for a Pod that's marked ready before it listens. */
const RETRY_DELAYS = [1, 1, 2, 2, 4, 5, 5, 10, 15, 15, 30, 30];
/**
 * The maximum tries to reach a Pod on the client's own node. kube-proxy's rules pick an endpoint at random.
 */
const LOCAL_TRIES = 30;
const NODES = ['node-2', 'node-1', 'node-3', 'control-plane'];

/**
 * Sends a request to a Service, and retries if it's refused. `pods` are the workload's Pods, starting with
 * the one that the story follows.
 */
export async function sendRequest(
  cluster: Cluster,
  run: RunIndex,
  service: Service,
  pods: readonly Pod[],
): Promise<ServiceRequest | undefined> {
  const podNode = pods[0]?.spec.nodeName ?? '';
  const isLocal = service.spec?.internalTrafficPolicy === 'Local';
  const send = (node: string) => connect(cluster, run, service, node);
  let first = await send(isLocal ? podNode : (NODES.find((node) => node !== podNode) ?? ''));
  const policies = pods[0] && first?.targetPort ? policiesFor(run, pods[0], first.targetPort) : undefined;
  if (first && policies && policies.clients !== 'all') {
    // If the policies admit only certain clients, send from the Pod's own node, which is always allowed. If
    // they admit none, send from a node without these Pods, to show the timeout.
    const isOpen = policies.clients === 'some';
    const node = isOpen ? podNode : NODES.find((each) => !pods.some(({ spec }) => spec.nodeName === each));
    for (let tries = 0; node && !isLocal && tries < LOCAL_TRIES; tries++)
      if (first && (first.outcome === 'timed out') === isOpen) first = await send(node);
    first &&= { ...first, policy: policies.name };
  }
  if (first?.outcome !== 'refused') return first;
  for (const seconds of RETRY_DELAYS) {
    await cluster.sleep(`${seconds}s`);
    const later = await send(first.fromNode);
    if (later?.outcome === 'answered') return { ...first, ...later, refusedFor: later.sentAt - first.sentAt };
  }
  return first;
}

/**
 * Returns the name of the first NetworkPolicy that selects a Pod, and which clients the policies let reach
 * `port`.
 */
function policiesFor(
  run: RunIndex,
  pod: Pod,
  port: number,
): { name: string; clients: 'none' | 'some' | 'all' } | undefined {
  const policies = run
    .all<NetworkPolicy>('NetworkPolicy')
    .map(({ last }) => last)
    .filter(
      ({ apiVersion, metadata, spec }) =>
        apiVersion === 'networking.k8s.io/v1' &&
        metadata.namespace === pod.metadata.namespace &&
        spec?.policyTypes?.includes('Ingress') &&
        labelSelector(spec.podSelector).matches(pod.metadata.labels),
    );
  if (!policies[0] || pod.spec.hostNetwork) return undefined;
  const rules = policies
    .flatMap(({ spec }) => spec?.ingress ?? [])
    .filter(
      ({ ports }) =>
        !ports?.length || ports.some((each) => matchesPort(each, { port }, { address: '', pod })),
    );
  const clients = rules.length === 0 ? 'none' : rules.some(({ from }) => !from?.length) ? 'all' : 'some';
  return { name: policies[0].metadata.name ?? '', clients };
}

async function connect(
  cluster: Cluster,
  run: RunIndex,
  service: Service,
  fromNode: string,
): Promise<ServiceRequest | undefined> {
  const [address = '', port = 0] = [service.spec?.clusterIP, tcpPort(service)];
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
