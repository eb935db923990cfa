/**
 * Routes a new TCP connection as a node's kernel does, using the Service rules that kube-proxy wrote.
 * Source: pkg/proxy/iptables/proxier.go, 1.36.4.
 */
import { perSimulation } from '../sim/per-simulation.ts';
import type { Simulation } from '../sim/simulation.ts';
import { type Micros, seconds } from '../sim/time.ts';
import type { RuleEndpoint, ServiceRule } from './rules.ts';

/** The first packet of a connection, which the node's rules are matched against. */
export interface Packet {
  readonly node: string;
  readonly client: string;
  /** Whether it comes from outside the node, and not from one of its Pods or programs. */
  readonly isExternal: boolean;
  readonly address: string;
  readonly port: number;
  /** Whether the destination `address` belongs to this node. */
  readonly isLocal: boolean;
}

export interface Route {
  readonly service: string;
  /** The chosen endpoint, or undefined if the Service has no usable one. */
  readonly endpoint: RuleEndpoint | undefined;
  /**
   * Whether the packet is dropped, because the traffic policy is `Local` and all endpoints are on other
   * nodes.
   */
  readonly drops?: boolean;
  readonly keepsSource?: boolean;
}

/** When each client last used an endpoint of a Service with session affinity. Each node has its own lists. */
const lastUsedAt = perSimulation(() => new Map<string, Micros>());

/**
 * Finds the rule that matches a packet, and picks one of its endpoints, at random unless session affinity
 * applies. Returns undefined if no rule matches.
 */
export function routeTo(sim: Simulation, rules: readonly ServiceRule[], packet: Packet): Route | undefined {
  const rule = rules.find((each) => matches(each, packet));
  if (!rule) return undefined;
  const { service, local } = rule;
  const isNodeLocal =
    packet.address === rule.clusterIP ? local?.internal : local?.external && packet.isExternal;
  if (!local || !isNodeLocal) return { service, endpoint: pickEndpoint(sim, rule, rule.endpoints, packet) };
  const endpoint = pickEndpoint(sim, rule, local.endpoints, packet);
  return { service, endpoint, drops: !endpoint && rule.endpoints.length > 0, keepsSource: true };
}

function pickEndpoint(
  sim: Simulation,
  { service, portName, affinitySeconds }: ServiceRule,
  endpoints: readonly RuleEndpoint[],
  { node, client }: Packet,
): RuleEndpoint | undefined {
  const chosen = endpoints[sim.random(`kernel/${node}`).below(endpoints.length || 1)];
  if (!chosen || !affinitySeconds) return chosen;
  const keyOf = ({ address, port }: RuleEndpoint): string =>
    [node, service, portName, address, port, client].join();
  const since = sim.now - seconds(affinitySeconds);
  const endpoint = endpoints.find((each) => (lastUsedAt(sim).get(keyOf(each)) ?? since) > since) ?? chosen;
  lastUsedAt(sim).set(keyOf(endpoint), sim.now);
  return endpoint;
}

function matches(rule: ServiceRule, { address, port, isLocal }: Packet): boolean {
  if (rule.protocol !== 'TCP') return false;
  if (isLocal && rule.nodePort === port) return true;
  return (
    rule.port === port && [rule.clusterIP, ...rule.externalIPs, ...rule.loadBalancerIPs].includes(address)
  );
}
