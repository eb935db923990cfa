/**
 * Decides which connections the NetworkPolicies allow. On a kind cluster, an agent on each node drops the
 * packets of all other connections, so their senders time out.
 * Source: k8s.io/api/networking/v1/types.go, 1.36.4; sigs.k8s.io/kube-network-policies.
 */

import type { Namespace, Pod } from '../api/generated/core-v1.ts';
import type {
  IPBlock,
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
} from '../api/generated/networking-v1.ts';
import { bitsOf, parseAddress } from '../api/ip-address.ts';
import type { DeepReadonly } from '../api/object.ts';
import { type Labels, labelSelector } from '../api/selectors.ts';
import type { Connection } from '../linux/network.ts';

type Policy = DeepReadonly<NetworkPolicy>;
type Direction = 'Ingress' | 'Egress';

export interface PolicyTables {
  readonly policies: ReadonlyMap<string, Policy>;
  readonly pods: readonly DeepReadonly<Pod>[];
  readonly namespaces: ReadonlyMap<string, DeepReadonly<Namespace>>;
}

/** One end of a connection. */
interface End {
  readonly address: string;
  /** The Pod at this address. Undefined for other addresses, such as a node's. */
  readonly pod?: DeepReadonly<Pod>;
}

interface Rule {
  readonly ports: readonly DeepReadonly<NetworkPolicyPort>[] | undefined;
  readonly peers: readonly DeepReadonly<NetworkPolicyPeer>[] | undefined;
}

/**
 * Whether the policies of the Pods at both ends allow a connection. Traffic from a Pod's own node is always
 * allowed, and the caller must check for that.
 */
export function isAllowed(tables: PolicyTables, connection: Connection): boolean {
  if (tables.policies.size === 0) return true;
  const from = endAt(tables, connection.from);
  const to = endAt(tables, connection.to);
  const passes = (subject: End, peer: End, type: Direction): boolean => {
    const policies = policiesFor(tables, subject, type);
    const allows = ({ ports, peers }: Rule, namespace = ''): boolean =>
      (!ports?.length || ports.some((port) => matchesPort(port, connection, to))) &&
      (!peers?.length || peers.some((each) => matchesPeer(tables, each, peer, namespace)));
    if (policies.length === 0) return true;
    return policies.some((policy) =>
      rulesOf(policy, type).some((rule) => allows(rule, policy.metadata.namespace)),
    );
  };
  return passes(from, to, 'Egress') && passes(to, from, 'Ingress');
}

function endAt({ pods }: PolicyTables, address: string): End {
  const pod = pods.find(
    ({ spec, status }) =>
      status?.podIP === address &&
      !spec.hostNetwork &&
      status.phase !== 'Succeeded' &&
      status.phase !== 'Failed',
  );
  return { address, ...(pod && { pod }) };
}

const policiesFor = ({ policies }: PolicyTables, { pod }: End, type: Direction): Policy[] =>
  [...policies.values()].filter(
    ({ metadata, spec }) =>
      pod !== undefined &&
      metadata.namespace === pod.metadata.namespace &&
      spec?.policyTypes?.includes(type) &&
      labelSelector(spec.podSelector).matches(pod.metadata.labels),
  );

const rulesOf = ({ spec }: Policy, type: Direction): readonly Rule[] =>
  (type === 'Ingress'
    ? spec?.ingress?.map(({ ports, from }) => ({ ports, peers: from }))
    : spec?.egress?.map(({ ports, to }) => ({ ports, peers: to }))) ?? [];

/** Whether a rule's port matches the connection. A named port is looked up in the destination Pod. */
export function matchesPort(
  rule: DeepReadonly<NetworkPolicyPort>,
  connection: Pick<Connection, 'port' | 'protocol'>,
  { pod }: End,
): boolean {
  const { protocol = 'TCP', port, endPort } = rule;
  if (connection.port === undefined || protocol !== (connection.protocol ?? 'TCP')) return false;
  if (port === undefined) return true;
  if (typeof port === 'number') return connection.port >= port && connection.port <= (endPort ?? port);
  return (pod?.spec.containers ?? [])
    .flatMap(({ ports }) => ports ?? [])
    .some(({ name, containerPort }) => name === port && containerPort === connection.port);
}

function matchesPeer(
  { namespaces }: PolicyTables,
  { ipBlock, podSelector, namespaceSelector }: DeepReadonly<NetworkPolicyPeer>,
  { address, pod }: End,
  policyNamespace: string,
): boolean {
  if (ipBlock) return isInBlock(address, ipBlock);
  if (!pod) return false;
  const namespace = pod.metadata.namespace ?? '';
  const labels: Labels | undefined = namespaces.get(namespace)?.metadata.labels;
  return (
    (namespaceSelector ? labelSelector(namespaceSelector).matches(labels) : namespace === policyNamespace) &&
    (!podSelector || labelSelector(podSelector).matches(pod.metadata.labels))
  );
}

const isInBlock = (address: string, { cidr, except = [] }: DeepReadonly<IPBlock>): boolean =>
  isInRange(address, cidr) && !except.some((range) => isInRange(address, range));

function isInRange(text: string, range: string): boolean {
  const [start = '', length] = range.split('/');
  const [address, first] = [parseAddress(text), parseAddress(start)];
  const hostBits = BigInt(bitsOf(first) - Number(length));
  return address.family === first.family && address.value >> hostBits === first.value >> hostBits;
}
