/**
 * Answers DNS queries as a cluster's CoreDNS does: for Services, their ports and endpoints, and Pods by
 * address. These functions are pure.
 * Source: github.com/kubernetes/dns, docs/specification.md; coredns, plugin/kubernetes and
 * plugin/backend_lookup.go.
 */

import {
  type DnsAnswer,
  type DnsRecord,
  type DnsServer,
  isIpv4,
  type RecordType,
  reverseName,
} from '../api/dns.ts';
import type { Service } from '../api/generated/core-v1.ts';
import type { EndpointSlice } from '../api/generated/discovery-v1.ts';
import type { DeepReadonly } from '../api/object.ts';

const ZONE = '.cluster.local';

export interface DnsRecords {
  readonly services: ReadonlyMap<string, DeepReadonly<Service>>;
  readonly endpointSlices: ReadonlyMap<string, DeepReadonly<EndpointSlice>>;
  readonly namespaces: ReadonlyMap<string, unknown>;
  /** The DNS server for names outside the cluster. */
  readonly upstream: DnsServer;
}

/** An address that a Service's name resolves to: its cluster IP, or one of its endpoints. */
interface Target {
  /** The target's fully qualified DNS name. */
  readonly name: string;
  readonly address: string;
  readonly ports: readonly { readonly name?: string; readonly protocol?: string; readonly port?: number }[];
}

/**
 * Returns a name's records of one type, or undefined if the name doesn't exist.
 * @param aliases the CNAMEs that have been followed so far, to detect loops
 */
export function lookUp(
  records: DnsRecords,
  query: string,
  type: RecordType,
  aliases: readonly string[] = [],
): DnsAnswer {
  const name = query.toLowerCase();
  const recordsIfType = (kind: RecordType, values: readonly string[]): DnsRecord[] =>
    kind === type ? [...new Set(values)].map((value) => ({ name, type, value })) : [];
  if (name.endsWith('.in-addr.arpa')) {
    const names = namesOfAddress(records, name);
    return names.length > 0 ? recordsIfType('PTR', names) : undefined;
  }
  if (!name.endsWith(ZONE)) return records.upstream(name, type);
  if (name === `dns-version${ZONE}`) return recordsIfType('TXT', ['"1.1.0"']);

  const [kind, namespace, objectLabel, ...before] = name.slice(0, -ZONE.length).split('.').reverse();
  if (kind !== 'pod' && kind !== 'svc') return undefined;
  if (namespace !== undefined && !records.namespaces.has(namespace)) return undefined;
  if (objectLabel === undefined) return [];
  const address = objectLabel.replaceAll('-', '.');
  if (kind === 'pod') return isIpv4(address) ? recordsIfType('A', [address]) : undefined;

  const service = records.services.get(`${namespace}/${objectLabel}`);
  if (!service || before.length > 2) return undefined;
  if (service.spec?.type === 'ExternalName')
    return resolveExternalName(
      records,
      name,
      service.spec.externalName?.replace(/\.$/, '') ?? '',
      type,
      aliases,
    );
  const targets = targetsOf(records, service, before);
  if (targets.length === 0) return undefined;
  const ports = targets.flatMap((target) => target.ports.map(({ port }) => `${port} ${target.name}.`));
  const weight = Math.max(1, Math.floor(100 / ports.length));
  return [
    ...recordsIfType(
      'A',
      targets.map((target) => target.address),
    ),
    ...recordsIfType(
      'SRV',
      ports.map((port) => `0 ${weight} ${port}`),
    ),
  ];
}

/**
 * Resolves an ExternalName Service to a CNAME and its target's records. Returns no records if the CNAMEs form
 * a loop, or if a target inside the cluster has none.
 */
function resolveExternalName(
  records: DnsRecords,
  name: string,
  target: string,
  type: RecordType,
  aliases: readonly string[],
): DnsAnswer {
  if (isIpv4(target)) return undefined;
  const alias: DnsRecord = { name, type: 'CNAME', value: `${target}.` };
  if (type === 'CNAME') return [alias];
  if (aliases.includes(name)) return [];
  const rest = lookUp(records, target, type, [...aliases, name]) ?? [];
  return rest.length === 0 && target.endsWith(ZONE) ? [] : [alias, ...rest];
}

/**
 * Returns the addresses that a query for a Service selects.
 * @param before the DNS labels before the Service's name, right to left: `[]`, `['web-0']` for an endpoint,
 * or `['_tcp', '_http']` for a port
 */
function targetsOf(records: DnsRecords, service: DeepReadonly<Service>, before: readonly string[]): Target[] {
  const [first, portName] = before;
  const { clusterIP = 'None', ports = [] } = service.spec ?? {};
  if (first !== undefined && portName === undefined)
    return endpointsOf(records, service).filter(({ name }) => name.startsWith(`${first}.`));
  const all =
    clusterIP === 'None'
      ? endpointsOf(records, service)
      : [{ name: dnsNameOf(service), address: clusterIP, ports }];
  if (portName === undefined) return all;
  return all.flatMap((target) => {
    const named = target.ports.filter(
      ({ name, protocol = 'TCP' }) => `_${name}` === portName && `_${protocol.toLowerCase()}` === first,
    );
    return named.length > 0 ? { ...target, ports: named } : [];
  });
}

const dnsNameOf = ({ metadata }: DeepReadonly<Service>): string =>
  `${metadata.name}.${metadata.namespace}.svc${ZONE}`;

/** A Service's ready endpoints. One without a hostname is named after its address. */
function endpointsOf({ endpointSlices }: DnsRecords, service: DeepReadonly<Service>): Target[] {
  const { name, namespace } = service.metadata;
  return [...endpointSlices.values()]
    .filter(
      ({ metadata }) =>
        metadata.namespace === namespace && metadata.labels?.['kubernetes.io/service-name'] === name,
    )
    .flatMap(({ endpoints, ports }) =>
      (endpoints ?? [])
        .filter(({ conditions }) => conditions?.ready !== false)
        .flatMap(({ addresses, hostname }) =>
          addresses.map((address) => ({
            name: `${hostname ?? address.replaceAll('.', '-')}.${dnsNameOf(service)}`,
            address,
            ports: ports ?? [],
          })),
        ),
    );
}

function namesOfAddress(records: DnsRecords, reverse: string): string[] {
  return [...records.services.values()]
    .flatMap((service) => [...targetsOf(records, service, []), ...endpointsOf(records, service)])
    .filter(({ address }) => reverseName(address) === reverse)
    .map(({ name }) => `${name}.`);
}
