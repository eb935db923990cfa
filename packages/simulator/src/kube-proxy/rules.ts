/** Computes kube-proxy's rules from Services and EndpointSlices. Source: pkg/proxy/topology.go, 1.36.4. */

import type { Service } from '../api/generated/core-v1.ts';
import type { Endpoint, EndpointSlice } from '../api/generated/discovery-v1.ts';
import { type DeepReadonly, objectKey } from '../api/object.ts';

/** An address and a port that a rule sends connections to. */
export interface RuleEndpoint {
  readonly address: string;
  readonly port: number;
  /** The Pod that had the address when the rule was written, such as `default/nginx`. */
  readonly pod?: string;
}

/** Where a node sends the connections to one port of a Service. */
export interface ServiceRule {
  /** The Service's key, such as `default/web`. */
  readonly service: string;
  /** The port's name, or `''` if it has none. */
  readonly portName: string;
  readonly protocol: string;
  readonly clusterIP: string;
  readonly port: number;
  readonly nodePort?: number;
  readonly externalIPs: readonly string[];
  readonly loadBalancerIPs: readonly string[];
  /** The endpoints that get the connections. If there are none, the rule rejects connections. */
  readonly endpoints: readonly RuleEndpoint[];
  /** Set if one of the Service's traffic policies is `Local`, which limits those connections to this node's endpoints. */
  readonly local?: {
    readonly endpoints: readonly RuleEndpoint[];
    readonly internal: boolean;
    readonly external: boolean;
  };
  /** With `sessionAffinity: ClientIP`, how long after its last connection a client keeps its endpoint. */
  readonly affinitySeconds?: number;
}

/** The node that the rules are for. */
export interface ProxyNode {
  readonly name: string;
  readonly zone?: string | undefined;
}

type Slices = readonly DeepReadonly<EndpointSlice>[];

export function buildServiceRules(
  services: readonly DeepReadonly<Service>[],
  slices: Slices,
  node: ProxyNode,
): ServiceRule[] {
  const slicesOf = new Map<string, Slices>();
  for (const slice of slices) {
    const { namespace, labels } = slice.metadata;
    const service = `${namespace}/${labels?.['kubernetes.io/service-name']}`;
    if (slice.addressType === 'IPv4') slicesOf.set(service, [...(slicesOf.get(service) ?? []), slice]);
  }
  return services.flatMap((service) => rulesOfService(service, slicesOf.get(objectKey(service)) ?? [], node));
}

/**
 * Builds one rule for each port of a Service. A headless or ExternalName Service has no cluster IP, and gets
 * none.
 */
function rulesOfService(service: DeepReadonly<Service>, slices: Slices, node: ProxyNode): ServiceRule[] {
  const { spec = {}, status } = service;
  const { clusterIP, externalIPs = [], ports = [] } = spec;
  if (!clusterIP || clusterIP === 'None') return [];
  const policies = {
    internal: spec.internalTrafficPolicy === 'Local',
    external: spec.externalTrafficPolicy === 'Local',
  };
  const affinitySeconds = spec.sessionAffinityConfig?.clientIP?.timeoutSeconds;
  // Skip load balancers with `ipMode: Proxy`, because connections must not bypass them.
  const balancers = status?.loadBalancer?.ingress?.filter(({ ipMode }) => ipMode !== 'Proxy') ?? [];
  return ports.map(({ name = '', protocol = 'TCP', port, nodePort }) => {
    const all = candidatesOf(slices, name, protocol);
    const here = all.filter(({ nodeName }) => nodeName === node.name);
    return {
      service: objectKey(service),
      portName: name,
      protocol,
      clusterIP,
      port,
      ...(nodePort && { nodePort }),
      externalIPs,
      loadBalancerIPs: balancers.flatMap(({ ip }) => ip ?? []),
      endpoints: usableEndpoints(filterByHints(all, node)),
      ...((policies.internal || policies.external) && {
        local: { ...policies, endpoints: usableEndpoints(here) },
      }),
      ...(spec.sessionAffinity === 'ClientIP' && affinitySeconds && { affinitySeconds }),
    };
  });
}

/** An endpoint from an EndpointSlice, with its target port number for one of the Service's ports. */
type Candidate = DeepReadonly<Endpoint> & { readonly port: number };

const candidatesOf = (slices: Slices, portName: string, wanted: string): Candidate[] =>
  slices.flatMap(({ endpoints, ports }) => {
    const port = ports?.find(
      ({ name = '', protocol = 'TCP' }) => name === portName && protocol === wanted,
    )?.port;
    return port ? (endpoints ?? []).map((endpoint) => ({ ...endpoint, port })) : [];
  });

const isReady = ({ conditions }: Candidate): boolean => conditions?.ready !== false;

function usableEndpoints(all: readonly Candidate[]): RuleEndpoint[] {
  const ready = all.filter(isReady);
  if (ready.length > 0) return dedupe(ready);
  // A Pod that's shutting down, but still answers, is better than none.
  return dedupe(all.filter(({ conditions }) => conditions?.serving !== false && conditions?.terminating));
}

/**
 * Filters the endpoints by their `trafficDistribution` hints. Hints only apply if every ready endpoint has
 * one, and at least one names this node or its zone.
 */
function filterByHints(all: readonly Candidate[], { name, zone }: ProxyNode): readonly Candidate[] {
  const ready = all.filter(isReady);
  for (const [kind, location] of [
    ['forNodes', name],
    ['forZones', zone],
  ] as const) {
    const near = ready.filter(({ hints }) => hints?.[kind]?.some((hint) => hint.name === location));
    if (near.length > 0 && ready.every(({ hints }) => hints?.[kind]?.length)) return near;
  }
  return all;
}

/**
 * Converts candidates to endpoints, sorted by address. Removes duplicates, because two slices can list the
 * same one.
 */
function dedupe(candidates: readonly Candidate[]): RuleEndpoint[] {
  const byAddress = new Map<string, RuleEndpoint>();
  for (const { addresses, port, targetRef } of candidates) {
    const [address] = addresses;
    const pod = targetRef?.kind === 'Pod' && { pod: `${targetRef.namespace}/${targetRef.name}` };
    if (address) byAddress.set(`${address}:${port}`, { address, port, ...pod });
  }
  return [...byAddress].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, endpoint]) => endpoint);
}
