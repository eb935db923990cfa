/**
 * Translates a node's Service rules to iptables chains. Source: pkg/proxy/iptables/proxier.go, 1.36.4, and
 * iptables-save 1.8.
 */
import { sha256 } from '../api/encoding/sha256.ts';
import type { RuleEndpoint, ServiceRule } from './rules.ts';

/** The rules of each chain in a table, without `-A CHAIN`. */
type Chains = Record<string, string[]>;

const POD_RANGE = '10.244.0.0/16';
const MASQUERADE_MARK = '0x4000/0x4000';
const IS_NEW = '-m conntrack --ctstate NEW';
const REJECT = '-j REJECT --reject-with icmp-port-unreachable';

const comment = (text: string): string => `-m comment --comment "${text}"`;

/** Builds the chains of the `filter` and `nat` tables. */
export function buildIptables(rules: readonly ServiceRule[]): Record<string, Chains> {
  const filter = filterChains();
  const nat = natChains();
  for (const rule of rules) {
    if (rule.endpoints.length > 0) addForwarding(nat, rule);
    addRejectRules(filter, rule);
  }
  const last = comment('kubernetes service nodeports; NOTE: this must be the last rule in this chain');
  append(nat, 'KUBE-SERVICES', `${last} -m addrtype --dst-type LOCAL -j KUBE-NODEPORTS`);
  return { filter, nat };
}

function filterChains(): Chains {
  const firewall = `${IS_NEW} ${comment('kubernetes load balancer firewall')} -j KUBE-PROXY-FIREWALL`;
  const services = `${IS_NEW} ${comment('kubernetes service portals')} -j KUBE-SERVICES`;
  const external = `${IS_NEW} ${comment('kubernetes externally-visible service portals')} -j KUBE-EXTERNAL-SERVICES`;
  const forwarding = comment('kubernetes forwarding rules');
  return {
    INPUT: [firewall, `${comment('kubernetes health check service ports')} -j KUBE-NODEPORTS`, external],
    FORWARD: [firewall, `${forwarding} -j KUBE-FORWARD`, services, external],
    OUTPUT: [firewall, services],
    'KUBE-EXTERNAL-SERVICES': [],
    'KUBE-FORWARD': [
      '-m conntrack --ctstate INVALID -j DROP',
      `${forwarding} -m mark --mark ${MASQUERADE_MARK} -j ACCEPT`,
      `${comment('kubernetes forwarding conntrack rule')} -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT`,
    ],
    'KUBE-NODEPORTS': [],
    'KUBE-PROXY-FIREWALL': [],
    'KUBE-SERVICES': [],
  };
}

function natChains(): Chains {
  const services = `${comment('kubernetes service portals')} -j KUBE-SERVICES`;
  return {
    PREROUTING: [services],
    INPUT: [],
    OUTPUT: [services],
    POSTROUTING: [`${comment('kubernetes postrouting rules')} -j KUBE-POSTROUTING`],
    'KUBE-MARK-MASQ': [`-j MARK --set-xmark ${MASQUERADE_MARK}`],
    'KUBE-NODEPORTS': [],
    'KUBE-POSTROUTING': [
      `-m mark ! --mark ${MASQUERADE_MARK} -j RETURN`,
      '-j MARK --set-xmark 0x4000/0x0',
      `${comment('kubernetes service traffic requiring SNAT')} -j MASQUERADE --random-fully`,
    ],
  };
}

function append(chains: Chains, chain: string, rule: string): void {
  chains[chain] ??= [];
  chains[chain].push(rule);
}

/** The name of a Service's port, such as `default/kubernetes:https`. */
const servicePortName = ({ service, portName }: ServiceRule): string =>
  portName ? `${service}:${portName}` : service;

const protocolOf = ({ protocol }: ServiceRule): string => protocol.toLowerCase();

/** Matches packets for the Service's port at an address. */
function matchAddress(rule: ServiceRule, address: string, note: string): string {
  const protocol = protocolOf(rule);
  return `-d ${address}/32 -p ${protocol} ${comment(`${servicePortName(rule)} ${note}`)} -m ${protocol} --dport ${rule.port}`;
}

/** Rejects connections to a Service without endpoints, and drops those that need a local endpoint if there's none. */
function addRejectRules(filter: Chains, rule: ServiceRule): void {
  const isEmpty = rule.endpoints.length === 0;
  const dropped = rule.local?.endpoints.length === 0 ? rule.local : undefined;
  const [note, action] = isEmpty ? ['has no endpoints', REJECT] : ['has no local endpoints', '-j DROP'];
  const protocol = protocolOf(rule);
  if (isEmpty || dropped?.internal)
    append(filter, 'KUBE-SERVICES', `${matchAddress(rule, rule.clusterIP, note)} ${action}`);
  if (!isEmpty && !dropped?.external) return;
  for (const address of [...rule.externalIPs, ...rule.loadBalancerIPs])
    append(filter, 'KUBE-EXTERNAL-SERVICES', `${matchAddress(rule, address, note)} ${action}`);
  if (!rule.nodePort) return;
  const toNode = `-p ${protocol} ${comment(`${servicePortName(rule)} ${note}`)} -m addrtype --dst-type LOCAL`;
  append(filter, 'KUBE-EXTERNAL-SERVICES', `${toNode} -m ${protocol} --dport ${rule.nodePort} ${action}`);
}

const isExposed = ({ nodePort, externalIPs, loadBalancerIPs }: ServiceRule): boolean =>
  nodePort !== undefined || externalIPs.length + loadBalancerIPs.length > 0;

/**
 * Names one of a Service port's chains. `SVC` picks from all endpoints, `SVL` picks from this node's
 * endpoints, and `EXT` handles external traffic.
 */
const chainOf = (kind: 'SVC' | 'SVL' | 'EXT', rule: ServiceRule): string =>
  chainName(kind, servicePortName(rule) + protocolOf(rule));

function addForwarding(nat: Chains, rule: ServiceRule): void {
  const { local } = rule;
  if (!local?.internal || local.endpoints.length > 0) {
    const chain = chainOf(local?.internal ? 'SVL' : 'SVC', rule);
    const toClusterIP = matchAddress(rule, rule.clusterIP, 'cluster IP');
    append(nat, 'KUBE-SERVICES', `${toClusterIP} -j ${chain}`);
    append(nat, chain, `! -s ${POD_RANGE} ${toClusterIP} -j KUBE-MARK-MASQ`);
  }
  if (isExposed(rule)) addExternalAccess(nat, rule);
  if (!local?.internal || isExposed(rule)) addEndpointRules(nat, rule, chainOf('SVC', rule), rule.endpoints);
  if (local) addEndpointRules(nat, rule, chainOf('SVL', rule), local.endpoints);
}

function addEndpointRules(
  nat: Chains,
  rule: ServiceRule,
  from: string,
  endpoints: readonly RuleEndpoint[],
): void {
  const { affinitySeconds } = rule;
  const name = servicePortName(rule);
  const protocol = protocolOf(rule);
  const targets = endpoints.map(({ address, port }) => {
    const endpoint = `${address}:${port}`;
    const chain = chainName('SEP', name + protocol + endpoint);
    const list = `--name ${chain} --mask 255.255.255.255 --rsource`;
    return { address, endpoint, chain, list, label: comment(`${name} -> ${endpoint}`) };
  });
  for (const { chain, list, label } of affinitySeconds ? targets : [])
    append(nat, from, `${label} -m recent --rcheck --seconds ${affinitySeconds} --reap ${list} -j ${chain}`);
  for (const [index, { address, endpoint, chain, list, label }] of targets.entries()) {
    append(nat, from, `${label}${oneIn(targets.length - index)} -j ${chain}`);
    const remember = affinitySeconds ? ` -m recent --set ${list}` : '';
    nat[chain] = [
      `-s ${address}/32 ${comment(name)} -j KUBE-MARK-MASQ`,
      `-p ${protocol} ${comment(name)}${remember} -m ${protocol} -j DNAT --to-destination ${endpoint}`,
    ];
  }
}

function addExternalAccess(nat: Chains, rule: ServiceRule): void {
  const { externalIPs, loadBalancerIPs, nodePort, local } = rule;
  const name = servicePortName(rule);
  const protocol = protocolOf(rule);
  const chain = chainOf('EXT', rule);
  for (const address of externalIPs)
    append(nat, 'KUBE-SERVICES', `${matchAddress(rule, address, 'external IP')} -j ${chain}`);
  for (const address of loadBalancerIPs)
    append(nat, 'KUBE-SERVICES', `${matchAddress(rule, address, 'loadbalancer IP')} -j ${chain}`);
  if (nodePort)
    append(
      nat,
      'KUBE-NODEPORTS',
      `-p ${protocol} ${comment(name)} -m ${protocol} --dport ${nodePort} -j ${chain}`,
    );
  const about = (what: string): string => comment(`${what} for ${name} external destinations`);
  const toAll = `-j ${chainOf('SVC', rule)}`;
  nat[chain] = local?.external
    ? [
        `-s ${POD_RANGE} ${about('pod traffic')} ${toAll}`,
        `${about('masquerade LOCAL traffic')} -m addrtype --src-type LOCAL -j KUBE-MARK-MASQ`,
        `${about('route LOCAL traffic')} -m addrtype --src-type LOCAL ${toAll}`,
        ...(local.endpoints.length > 0 ? [`-j ${chainOf('SVL', rule)}`] : []),
      ]
    : [`${about('masquerade traffic')} -j KUBE-MARK-MASQ`, toAll];
}

/**
 * Returns the iptables match for a random 1 in `count` of connections. The kernel stores a probability in 31
 * bits, so a third is printed as 0.33333333349.
 */
function oneIn(count: number): string {
  const probabilityScale = 0x80000000;
  const probability = (Math.round(probabilityScale / count) / probabilityScale).toFixed(11);
  return count === 1 ? '' : ` -m statistic --mode random --probability ${probability}`;
}

const BASE32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/**
 * Returns a name such as `KUBE-SVC-` plus 16 characters of a hash of `text`, which is the same on every node.
 */
function chainName(kind: 'SVC' | 'SVL' | 'SEP' | 'EXT', text: string): string {
  const hash = sha256([...text].map((character) => character.charCodeAt(0)));
  const bits = hash.map((byte) => byte.toString(2).padStart(8, '0')).join('');
  const characters = bits.replace(/.{5}/g, (five) => BASE32.charAt(Number.parseInt(five, 2)));
  return `KUBE-${kind}-${characters.slice(0, 16)}`;
}
