/**
 * Allocates cluster IPs from 10.96.0.0/12, and node ports from 30000 to 32767.
 * Source: pkg/registry/core/service/storage, ipallocator, portallocator.
 */

import { goQuote } from '../../../api/encoding/go-quote.ts';
import type { Service, ServicePort, ServiceSpec } from '../../../api/generated/core-v1.ts';
import { type DeepReadonly, deepCopy, deepEqual } from '../../../api/object.ts';
import { internalError, invalid, StatusError } from '../../../api/status.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { pathSegmentErrors } from '../../../api/validation/names.ts';
import type { RandomStream } from '../../../sim/random.ts';
import { familyOf, validateClusterIps } from '../../validation/networking/cluster-ips.ts';
import { isExternal, needsHealthCheck } from '../../validation/networking/service.ts';

/** The number of addresses in 10.96.0.0/12. The last one is the broadcast address. */
const ADDRESSES = 1 << 20;
/** How many addresses at the start of the range are reserved for Services that choose their own IP. */
const STATIC_ADDRESSES = 256;
const NODE_PORT_FIRST = 30_000;
const NODE_PORTS = 2_768;

interface AllocationContext {
  readonly random: RandomStream;
  list(group: string, resource: string): readonly DeepReadonly<object>[];
}

type OldSpec = DeepReadonly<ServiceSpec> | undefined;

/** Gives a Service its cluster IP and node ports. Throws a StatusError if one isn't available. */
export function allocateService(
  draft: Service,
  context: AllocationContext,
  before?: DeepReadonly<Service>,
  dryRun = false,
): void {
  const { spec, metadata } = draft;
  if (!spec) return;
  const old = before?.spec;
  if (old) keepAllocated(spec, old);
  normalizeAddresses(spec, old);
  const check = (find: (errors: ErrorList) => void): void => {
    const errors = new ErrorList();
    find(errors);
    if (errors.causes.length > 0)
      throw invalid({ group: '', kind: 'Service' }, metadata.name ?? '', errors.causes);
  };
  if (spec.type !== 'ExternalName') {
    // A new Service also competes with an existing one of the same name.
    const others = (context.list('', 'services') as readonly DeepReadonly<Service>[]).filter(
      (other) =>
        !before || other.metadata.name !== metadata.name || other.metadata.namespace !== metadata.namespace,
    );
    defaultPolicy(spec, old);
    check((errors) => validateClusterIps(spec, old, errors));
    check((errors) => completeFamilies(spec, errors));
    check((errors) => chooseFamilies(spec, errors));
    // Only allocate a cluster IP once. Validation rejects an update that changes it.
    // A dry run doesn't check whether the IP is free.
    if (!old?.clusterIP)
      check((errors) => allocateAddress(spec, dryRun ? [] : others, context.random, errors));
    if (!old && spec.clusterIP !== 'None') check((errors) => checkIpAddressParent(draft, errors));
    if (spec.type !== 'ClusterIP')
      check((errors) => allocatePorts(spec, old, others, context.random, errors));
  }
  if (old) dropTypeDependentFields(draft, spec, old);
  if (spec.type === 'ExternalName') delete spec.internalTrafficPolicy;
}

/** Restores the allocated IPs and node ports that an update omits. Source: `patchAllocatedValues`. */
function keepAllocated(spec: ServiceSpec, old: DeepReadonly<ServiceSpec>): void {
  if (spec.type !== 'ExternalName' && old.type !== 'ExternalName') {
    if (old.clusterIP) spec.clusterIP ||= old.clusterIP;
    if (old.clusterIPs && !spec.clusterIPs?.length) spec.clusterIPs = deepCopy<string[]>(old.clusterIPs);
  }
  if (needsNodePorts(old) && needsNodePorts(spec)) {
    const used = new Set(spec.ports?.map(({ nodePort }) => nodePort));
    for (const port of spec.ports ?? []) {
      const oldNodePort = old.ports?.findLast((one) => (one.name ?? '') === (port.name ?? ''))?.nodePort;
      if (!port.nodePort && oldNodePort && !used.has(oldNodePort)) port.nodePort = oldNodePort;
    }
  }
  if (needsHealthCheck(old) && needsHealthCheck(spec) && old.healthCheckNodePort)
    spec.healthCheckNodePort ||= old.healthCheckNodePort;
}

const needsNodePorts = ({
  type,
  allocateLoadBalancerNodePorts: requested,
}: DeepReadonly<ServiceSpec>): boolean =>
  type === 'NodePort' || (type === 'LoadBalancer' && requested !== false);

/** Keeps `clusterIPs` in sync for older clients, which only set `clusterIP`. */
function normalizeAddresses(spec: ServiceSpec, old: OldSpec): void {
  const { clusterIP } = spec;
  if (!old) {
    if (clusterIP && !spec.clusterIPs?.length) spec.clusterIPs = [clusterIP];
  } else if (old.clusterIP !== clusterIP && deepEqual(old.clusterIPs, spec.clusterIPs)) {
    if (clusterIP) spec.clusterIPs = [clusterIP];
    else delete spec.clusterIPs;
  }
}

const isHeadlessWithoutSelector = ({ clusterIP, selector }: ServiceSpec): boolean =>
  clusterIP === 'None' && Object.keys(selector ?? {}).length === 0;

function defaultPolicy(spec: ServiceSpec, old: OldSpec): void {
  spec.ipFamilyPolicy ??=
    old?.ipFamilyPolicy ?? (isHeadlessWithoutSelector(spec) ? 'RequireDualStack' : 'SingleStack');
}

/** Fills in the IP families of the given cluster IPs. This cluster only supports IPv4. */
function completeFamilies(spec: ServiceSpec, errors: ErrorList): void {
  const { clusterIPs = [], ipFamilies = [], ipFamilyPolicy } = spec;
  const tooMany = (what: string): void => {
    const why = `must be 'RequireDualStack' or 'PreferDualStack' when multiple ${what} are specified`;
    errors.invalid('spec.ipFamilyPolicy', ipFamilyPolicy, why);
  };
  if (ipFamilyPolicy === 'SingleStack' && clusterIPs.length === 2) tooMany('cluster IPs');
  if (ipFamilyPolicy === 'SingleStack' && ipFamilies.length === 2) tooMany('IP families');
  if (clusterIPs[0] === 'None') return;
  clusterIPs.forEach((address, i) => {
    if (ipFamilies[i] !== undefined) return;
    if (familyOf(address) === 'IPv6')
      errors.invalid(`spec.clusterIPs[${i}]`, clusterIPs, 'IPv6 is not configured on this cluster');
    else spec.ipFamilies = [...(spec.ipFamilies ?? []), 'IPv4'];
  });
}

function chooseFamilies(spec: ServiceSpec, errors: ErrorList): void {
  if (!spec.ipFamilies?.length) {
    if (!isHeadlessWithoutSelector(spec) && spec.ipFamilyPolicy === 'RequireDualStack') spec.ipFamilies = [];
    else spec.ipFamilies = ['IPv4'];
  }
  const { ipFamilies, ipFamilyPolicy } = spec;
  if (isHeadlessWithoutSelector(spec)) {
    if (ipFamilies.length < 2 && ipFamilyPolicy !== 'SingleStack')
      ipFamilies.push(ipFamilies[0] === 'IPv4' ? 'IPv6' : 'IPv4');
    return;
  }
  if (ipFamilyPolicy === 'RequireDualStack') {
    const why = 'this cluster is not configured for dual-stack services';
    errors.invalid('spec.ipFamilyPolicy', ipFamilyPolicy, why);
  }
  ipFamilies.forEach((family, i) => {
    if (family !== 'IPv4') errors.invalid(`spec.ipFamilies[${i}]`, family, 'not configured on this cluster');
  });
}

function allocateAddress(
  spec: ServiceSpec,
  others: readonly DeepReadonly<Service>[],
  random: RandomStream,
  errors: ErrorList,
): void {
  const requested = spec.clusterIPs?.[0];
  if (requested === 'None') return;
  const taken = new Set(others.map((other) => other.spec?.clusterIP));
  if (requested !== undefined) {
    const refuse = (why: string): void =>
      errors.invalid('spec.clusterIPs', spec.clusterIPs, `failed to allocate IP ${requested}: ${why}`);
    if (!inRange(requested)) refuse('the provided network does not match the current range');
    else if (taken.has(requested)) refuse('provided IP is already allocated');
    return;
  }
  spec.clusterIP = drawUnused(taken, () => randomAddress(random));
  spec.clusterIPs = [spec.clusterIP];
}

/**
 * Reports an invalid Service name as an allocation error. A real server fails this way, because it records
 * the IP in an IPAddress object that names the Service.
 */
function checkIpAddressParent({ metadata: { name = '' }, spec }: Service, errors: ErrorList): void {
  const [why] = pathSegmentErrors(name);
  const sentence = name ? why && `Invalid value: ${goQuote(name)}: ${why}` : 'Required value';
  if (!sentence) return;
  const what = `IPAddress.networking.k8s.io "${spec?.clusterIP}" is invalid`;
  errors.invalid('spec.clusterIPs', [''], `failed to allocate IP: ${what}: spec.parentRef.name: ${sentence}`);
}

/**
 * Allocates node ports. In a new Service, ports with the same number share a node port. In an update, each
 * new port gets its own. Source: `initNodePorts`, `updateNodePorts`.
 */
function allocatePorts(
  spec: ServiceSpec,
  old: OldSpec,
  others: readonly DeepReadonly<Service>[],
  random: RandomStream,
  errors: ErrorList,
): void {
  const taken = new Set(others.flatMap(({ spec: other }) => portsOf(other)));
  const heldPorts = new Set(portsOf(old));
  const byPort = new Map<number, number>();
  const reserve = (field: string, port: number): void => {
    const why = portError(port, taken);
    if (why) errors.invalid(field, port, why);
    taken.add(port);
  };
  const next = (): number => {
    const port = drawUnused(
      new Set([...taken, ...heldPorts]),
      () => NODE_PORT_FIRST + random.below(NODE_PORTS),
    );
    taken.add(port);
    return port;
  };
  spec.ports?.forEach((port: ServicePort, i) => {
    if (!port.nodePort && !needsNodePorts(spec)) return;
    const shared = old ? undefined : byPort.get(port.port);
    const requestedPort = port.nodePort || shared || (old ? undefined : findRequestedNodePort(port, spec));
    if (requestedPort && requestedPort !== shared && !heldPorts.has(requestedPort))
      reserve(`spec.ports[${i}].nodePort`, requestedPort);
    heldPorts.add(requestedPort || 0);
    port.nodePort = requestedPort || next();
    byPort.set(port.port, port.nodePort);
    const isSame = (other: ServicePort): boolean =>
      other.nodePort === requestedPort && other.protocol === port.protocol;
    if (old && errors.causes.length === 0 && spec.ports?.slice(0, i).some(isSame) && requestedPort)
      throw new StatusError(500, '', `duplicate nodePort: {${port.protocol} ${requestedPort}}`);
  });
  if (!needsHealthCheck(spec) || errors.causes.length > 0) return;
  const requested = spec.healthCheckNodePort;
  const why = requested && !(old && needsHealthCheck(old)) && portError(requested, taken);
  if (why) throw internalError(`failed to allocate requested HealthCheck NodePort ${requested}: ${why}`);
  spec.healthCheckNodePort ||= next();
}

function portError(port: number, taken: ReadonlySet<number>): string | undefined {
  if (port < NODE_PORT_FIRST || port >= NODE_PORT_FIRST + NODE_PORTS)
    return 'provided port is not in the valid range. The range of valid ports is 30000-32767';
  return taken.has(port) ? 'provided port is already allocated' : undefined;
}

const portsOf = (spec: OldSpec): readonly number[] => [
  ...(spec?.ports ?? []).flatMap(({ nodePort }) => nodePort || []),
  ...(spec?.healthCheckNodePort ? [spec.healthCheckNodePort] : []),
];

/** Finds the nodePort of any entry in `spec.ports` with the same port number. */
const findRequestedNodePort = ({ port }: ServicePort, { ports }: ServiceSpec): number | undefined =>
  ports?.find((other) => other.port === port && other.nodePort)?.nodePort;

/**
 * When a Service's type changes, drops the old type's fields, unless the update changes them too.
 * Source: `dropTypeDependentFields`.
 */
function dropTypeDependentFields(draft: Service, spec: ServiceSpec, old: DeepReadonly<ServiceSpec>): void {
  const drop = (...keys: readonly (keyof ServiceSpec)[]): void => {
    for (const key of keys) if (deepEqual(spec[key], old[key])) delete spec[key];
  };
  if (spec.type === 'ExternalName' && old.type !== 'ExternalName')
    drop('clusterIP', 'clusterIPs', 'ipFamilies', 'ipFamilyPolicy');
  const hasPorts = ({ type }: DeepReadonly<ServiceSpec>): boolean =>
    type === 'NodePort' || type === 'LoadBalancer';
  if (hasPorts(old) && !hasPorts(spec)) {
    const before = portsOf(old);
    const ports = spec.ports ?? [];
    if (ports.every(({ nodePort }) => !nodePort || before.includes(nodePort)))
      for (const port of ports) delete port.nodePort;
  }
  if (needsHealthCheck(old) && !needsHealthCheck(spec)) drop('healthCheckNodePort');
  if (old.type === 'LoadBalancer' && spec.type !== 'LoadBalancer')
    drop('allocateLoadBalancerNodePorts', 'loadBalancerClass');
  if (isExternal(old) && !isExternal(spec)) drop('externalTrafficPolicy');
  if (old.type === 'LoadBalancer' && spec.type !== 'LoadBalancer' && draft.status?.loadBalancer)
    draft.status.loadBalancer = {};
}

function drawUnused<T>(taken: ReadonlySet<T | undefined>, draw: () => T): T {
  let drawn = draw();
  while (taken.has(drawn)) drawn = draw();
  return drawn;
}

/** Whether an address is in 10.96.0.0/12, excluding the network and broadcast addresses. */
const inRange = (address: string): boolean => {
  if (address === '10.96.0.0' || address === '10.111.255.255') return false;
  const [first, second] = address.split('.').map(Number);
  return first === 10 && second !== undefined && second >= 96 && second < 112;
};

export function randomAddress(random: Pick<RandomStream, 'below'>): string {
  const offset = STATIC_ADDRESSES + random.below(ADDRESSES - STATIC_ADDRESSES - 1) + 1;
  const address = `10.${96 + (offset >> 16)}.${(offset >> 8) & 255}.${offset & 255}`;
  // The highest draw is the broadcast address. A smaller bound would shift the addresses in saved runs.
  return inRange(address) ? address : randomAddress(random);
}
