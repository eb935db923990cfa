/**
 * Works out which EndpointSlices a Service needs, and plans as few writes as possible to get there.
 * Source: k8s.io/endpointslice/reconciler.go, utils.go and trafficdist, 1.36.4.
 */

import type { Pod, Service } from '../../api/generated/core-v1.ts';
import type {
  Endpoint,
  EndpointHints,
  EndpointPort,
  EndpointSlice,
} from '../../api/generated/discovery-v1.ts';
import { deepEqual, type KubeObject } from '../../api/object.ts';
import { isReady } from '../../api/pod-state.ts';
import { controllerRef } from '../controller-ref.ts';
import { HEADLESS, hasEndpoint, hostnameOf, isHeadless, targetPort } from './service-pods.ts';

export const SERVICE_NAME = 'kubernetes.io/service-name';
export const MANAGED_BY = 'endpointslice.kubernetes.io/managed-by';
const NAME = 'endpointslice-controller.k8s.io';
const ENDPOINTS_MAX = 100;

export interface SlicePlan {
  readonly created: readonly EndpointSlice[];
  readonly updated: readonly EndpointSlice[];
  readonly deleted: readonly EndpointSlice[];
}

/** Whether the slice is managed by the EndpointSlice controller. */
export const isManagedSlice = ({ metadata }: EndpointSlice): boolean =>
  metadata.labels?.[MANAGED_BY] === NAME;

/**
 * Plans the writes for each IP family. A final plan deletes the slices of families that the Service no longer
 * has.
 */
export function planSlices(
  service: Service,
  pods: readonly Pod[],
  slices: readonly EndpointSlice[],
  nodes: ReadonlyMap<string, KubeObject>,
): SlicePlan[] {
  const families = service.spec?.ipFamilies ?? ['IPv4'];
  const plans = families.map((family) => {
    const ofFamily = slices.filter(({ addressType }) => addressType === family);
    return planFamily(service, pods, ofFamily, nodes, family);
  });
  const deleted = slices.filter(({ addressType }) => !families.includes(addressType));
  return [...plans, { created: [], updated: [], deleted }];
}

function planFamily(
  service: Service,
  pods: readonly Pod[],
  slices: readonly EndpointSlice[],
  nodes: ReadonlyMap<string, KubeObject>,
  family: string,
): SlicePlan {
  const wanted = new Map<string, { readonly ports: EndpointPort[]; readonly endpoints: Endpoint[] }>();
  for (const pod of pods.filter(hasEndpoint)) {
    const node = nodes.get(pod.spec.nodeName ?? '');
    if (!node && !service.spec?.publishNotReadyAddresses) continue;
    const ports = portsOf(service, pod);
    const group = wanted.get(JSON.stringify(ports)) ?? { ports, endpoints: [] };
    wanted.set(JSON.stringify(ports), group);
    const endpoint = endpointOf(pod, node, service, family);
    if (endpoint.addresses.length > 0) group.endpoints.push(endpoint);
  }
  const created: EndpointSlice[] = [];
  const updated: EndpointSlice[] = [];
  const isOwnedByService = ({ metadata }: EndpointSlice): boolean =>
    metadata.ownerReferences?.some(({ uid }) => uid === service.metadata.uid) ?? false;
  const deleted = slices.filter((slice) => !isOwnedByService(slice) || !wanted.has(portsKey(slice)));
  for (const [key, { ports, endpoints }] of wanted) {
    const existing = slices.filter((slice) => isOwnedByService(slice) && portsKey(slice) === key);
    const plan = planPorts(existing, endpoints, newSlice(service, family, ports));
    created.push(...plan.created);
    updated.push(...plan.updated);
    deleted.push(...plan.deleted);
  }
  // A Service without Pods has one slice that's empty.
  if (deleted.length === slices.length && created.length === 0) {
    const [only, ...others] = deleted;
    const isEmpty =
      only && others.length === 0 && isOwnedByService(only) && !only.endpoints?.length && !only.ports?.length;
    const placeholder = newSlice(service, family, []);
    if (isEmpty && deepEqual(only.metadata.labels, placeholder.metadata.labels)) deleted.pop();
    else created.push(placeholder);
  }
  return recycleSlices({ created, updated, deleted }, isOwnedByService);
}

/** Turns pairs of a delete and a create into one update, which is cheaper. */
function recycleSlices(plan: SlicePlan, isOwnedByService: (slice: EndpointSlice) => boolean): SlicePlan {
  const { created, updated, deleted } = plan;
  const left = [...created];
  const renamed: EndpointSlice[] = [];
  const stillDeleted = deleted.filter((slice) => {
    const next = isOwnedByService(slice) ? left.pop() : undefined;
    const { name } = slice.metadata;
    if (next && name) renamed.push({ ...next, metadata: { ...next.metadata, name } });
    return !next;
  });
  return { created: left, updated: [...updated, ...renamed], deleted: stillDeleted };
}

/**
 * Plans the slices for one set of ports. Existing endpoints stay in their slices. New ones preferably go into
 * slices that have to be updated anyway.
 */
function planPorts(slices: EndpointSlice[], endpoints: Endpoint[], empty: EndpointSlice): SlicePlan {
  const left = new Map(endpoints.map((endpoint) => [endpointKey(endpoint), endpoint]));
  const drafts = slices.map((slice) => {
    const next = (slice.endpoints ?? []).flatMap((endpoint) => {
      const desired = left.get(endpointKey(endpoint));
      left.delete(endpointKey(endpoint));
      return desired ?? [];
    });
    const isChanged = !deepEqual(next, slice.endpoints ?? []);
    return { slice, next, isChanged, isGone: isChanged && next.length === 0 };
  });
  const add = (next: Endpoint[]): void => {
    for (const [key, endpoint] of left) {
      if (next.length >= ENDPOINTS_MAX) return;
      next.push(endpoint);
      left.delete(key);
    }
  };
  const open = drafts.filter(({ isGone }) => !isGone);
  const byLength = [...open].sort((a, b) => b.next.length - a.next.length);
  for (const { next, isChanged } of byLength) if (isChanged) add(next);
  const sliceWithRoom = byLength.find(
    ({ next, isChanged }) => !isChanged && next.length + left.size <= ENDPOINTS_MAX,
  );
  if (sliceWithRoom && left.size > 0) add(sliceWithRoom.next);
  const created: EndpointSlice[] = [];
  while (left.size > 0) {
    const next: Endpoint[] = [];
    add(next);
    created.push({ ...empty, endpoints: next });
  }
  const updated = open.flatMap(({ slice, next }): EndpointSlice[] => {
    const { labels } = empty.metadata;
    const isSame = deepEqual(next, slice.endpoints ?? []) && deepEqual(labels, slice.metadata.labels);
    return isSame
      ? []
      : [{ ...slice, metadata: { ...slice.metadata, ...(labels && { labels }) }, endpoints: next }];
  });
  return { created, updated, deleted: drafts.filter(({ isGone }) => isGone).map(({ slice }) => slice) };
}

/** A key for a slice's ports. It must equal `JSON.stringify(portsOf(…))` for the same ports. */
const portsKey = ({ ports }: EndpointSlice): string => JSON.stringify((ports ?? []).map(comparablePort));

const comparablePort = ({ name = '', port, protocol, appProtocol }: EndpointPort) => ({
  name,
  port,
  protocol,
  appProtocol,
});

const endpointKey = ({ addresses, hostname, targetRef }: Endpoint): string =>
  JSON.stringify([addresses, hostname, targetRef?.uid]);

const portsOf = (service: Service, pod: Pod): EndpointPort[] =>
  (service.spec?.ports ?? []).flatMap((servicePort) => {
    const port = targetPort(pod, servicePort);
    const { name = '', protocol = 'TCP', appProtocol } = servicePort;
    return port === undefined ? [] : [{ name, port, protocol, ...(appProtocol && { appProtocol }) }];
  });

function endpointOf(pod: Pod, node: KubeObject | undefined, service: Service, family: string): Endpoint {
  const serving = isReady(pod);
  const terminating = pod.metadata.deletionTimestamp !== undefined;
  const ready = Boolean(service.spec?.publishNotReadyAddresses) || (serving && !terminating);
  const { namespace = '', name = '', uid = '' } = pod.metadata;
  const hostname = hostnameOf(pod, service);
  const { nodeName } = pod.spec;
  const zone = node?.metadata.labels?.['topology.kubernetes.io/zone'];
  const hints = ready ? hintsOf(service, zone, nodeName) : undefined;
  return {
    addresses: (pod.status.podIPs ?? []).flatMap(({ ip }) =>
      ip && ip.includes(':') === (family === 'IPv6') ? [ip] : [],
    ),
    conditions: { ready, serving, terminating },
    ...(hostname && { hostname }),
    targetRef: { kind: 'Pod', namespace, name, uid },
    ...(nodeName && { nodeName }),
    ...(zone && { zone }),
    ...(hints && { hints }),
  };
}

/** The topology hints that say which clients should use the endpoint, if the Service prefers nearby ones. */
function hintsOf({ spec }: Service, zone?: string, nodeName?: string): EndpointHints | undefined {
  const { trafficDistribution = '' } = spec ?? {};
  if (!['PreferClose', 'PreferSameZone', 'PreferSameNode'].includes(trafficDistribution)) return undefined;
  const hints = {
    ...(zone && { forZones: [{ name: zone }] }),
    ...(nodeName && trafficDistribution === 'PreferSameNode' && { forNodes: [{ name: nodeName }] }),
  };
  return Object.keys(hints).length > 0 ? hints : undefined;
}

function newSlice(service: Service, addressType: string, ports: EndpointPort[]): EndpointSlice {
  const { namespace = '', name = '', labels } = service.metadata;
  return {
    kind: 'EndpointSlice',
    apiVersion: 'discovery.k8s.io/v1',
    metadata: {
      generateName: `${name}-`,
      namespace,
      labels: {
        ...labels,
        ...(isHeadless(service) && { [HEADLESS]: '' }),
        [MANAGED_BY]: NAME,
        [SERVICE_NAME]: name,
      },
      ownerReferences: [controllerRef(service)],
    },
    addressType,
    endpoints: [],
    ports,
  };
}
