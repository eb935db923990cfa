/** `kubectl describe` for Services and their endpoints. Source: k8s.io/kubectl/pkg/describe/describe.go. */

import type { Service } from '../../api/generated/core-v1.ts';
import type { EndpointSlice } from '../../api/generated/discovery-v1.ts';
import type { Endpoints } from '../../api/generated/endpoints-v1.ts';
import { labelsText } from '../../api/selector-text.ts';
import { unlessFailed } from '../errors/printed-error.ts';
import type { ObjectDescription } from './describer.ts';

export async function describeService(description: ObjectDescription): Promise<void> {
  const { metadata, spec = {}, status = {} } = description.object as Service;
  const slices = (await unlessFailed(listEndpointSlices(description, metadata.name ?? ''))) ?? [];
  const lineIfSet = (title: string, value: unknown): void => {
    if (value) description.line(title, value);
  };
  description.writeHeader();
  description.line('Selector', labelsText(spec.selector));
  description.line('Type', spec.type ?? '');
  lineIfSet('IP Family Policy', spec.ipFamilyPolicy);
  description.line('IP Families', spec.ipFamilies?.join(',') || '<none>');
  description.line('IP', spec.clusterIP ?? '');
  description.line('IPs', spec.clusterIPs?.join(',') || '<none>');
  lineIfSet('External IPs', spec.externalIPs?.join(','));
  lineIfSet('Desired LoadBalancer IP', spec.loadBalancerIP);
  lineIfSet('External Name', spec.externalName);
  const balanced = (status.loadBalancer?.ingress ?? []).map(({ ip, ipMode, hostname = '' }) =>
    ip ? `${ip}${ipMode ? ` (${ipMode})` : ''}` : hostname,
  );
  lineIfSet('LoadBalancer Ingress', balanced.join(', '));
  for (const { name = '', port, protocol = '', targetPort, appProtocol, nodePort } of spec.ports ?? []) {
    description.line('Port', `${name || '<unset>'}\t${port}/${protocol}`);
    description.line('TargetPort', `${targetPort ?? 0}/${protocol}`);
    lineIfSet('AppProtocol', appProtocol);
    if (nodePort) description.line('NodePort', `${name || '<unset>'}\t${nodePort}/${protocol}`);
    description.line('Endpoints', formatEndpoints(slices, name));
  }
  description.line('Session Affinity', spec.sessionAffinity ?? '');
  lineIfSet('External Traffic Policy', spec.externalTrafficPolicy);
  lineIfSet('Internal Traffic Policy', spec.internalTrafficPolicy);
  lineIfSet('HealthCheck NodePort', spec.healthCheckNodePort);
  lineIfSet('LoadBalancer Source Ranges', spec.loadBalancerSourceRanges?.join(','));
  lineIfSet('Traffic Distribution', spec.trafficDistribution);
}

export const listEndpointSlices = (
  description: ObjectDescription,
  service: string,
): Promise<EndpointSlice[]> =>
  description.listUnpaged<EndpointSlice>(
    `/apis/discovery.k8s.io/v1/namespaces/${description.object.metadata.namespace}/endpointslices`,
    { labelSelector: `kubernetes.io/service-name=${service}` },
  );

/** The number of endpoint addresses that are listed before `+ N more...`. */
const ENDPOINTS_SHOWN_MAX = 3;

/** Formats the ready endpoints of a Service's port: the first few addresses, and a count of the rest. */
export function formatEndpoints(slices: readonly EndpointSlice[], portName: string): string {
  if (slices.length === 0) return '<none>';
  const all = slices.flatMap((slice) => {
    const ports = slice.ports ?? [];
    // A headless Service can have endpoints without a port.
    const ends =
      ports.length === 0
        ? ['']
        : ports.filter(({ name = '' }) => name === portName).map(({ port }) => `:${port}`);
    return ends.flatMap((end) =>
      (slice.endpoints ?? []).map(({ addresses: [ip = ''], conditions }) => ({
        address: (end && ip.includes(':') ? `[${ip}]` : ip) + end,
        isReady: conditions?.ready !== false,
      })),
    );
  });
  const ready = all.filter(({ isReady }) => isReady);
  const shown = ready.slice(0, ENDPOINTS_SHOWN_MAX);
  // As in kubectl, a remaining endpoint counts here even if it isn't ready, which can print `+ 0 more...`.
  const hasMore = shown.length === ENDPOINTS_SHOWN_MAX && shown.at(-1) !== all.at(-1);
  const addresses = shown.map(({ address }) => address).join(',');
  return hasMore ? `${addresses} + ${ready.length - shown.length} more...` : addresses;
}

export function describeEndpoints(description: ObjectDescription): void {
  const { text } = description;
  const { subsets = [] } = description.object as Endpoints;
  description.writeHeader();
  text.line(0, 'Subsets:');
  for (const { addresses = [], notReadyAddresses = [], ports = [] } of subsets) {
    text.line(1, `Addresses:\t${addresses.map(({ ip }) => ip).join(',') || '<none>'}`);
    text.line(1, `NotReadyAddresses:\t${notReadyAddresses.map(({ ip }) => ip).join(',') || '<none>'}`);
    if (ports.length > 0) {
      text.line(1, 'Ports:');
      const rows = ports.map(({ name, port, protocol }) => [name || '<unset>', port, protocol]);
      text.table(2, ['Name', 'Port', 'Protocol'], rows);
    }
    text.line(0, '');
  }
}

export function describeEndpointSlice(description: ObjectDescription): void {
  const { text } = description;
  const { addressType, ...slice } = description.object as EndpointSlice;
  // The API returns null for these lists when they're empty.
  const [ports, endpoints] = [slice.ports ?? [], slice.endpoints ?? []];
  description.writeHeader();
  description.line('AddressType', addressType);
  text.line(0, ports.length > 0 ? 'Ports:' : 'Ports: <unset>');
  if (ports.length > 0) {
    const rows = ports.map(({ name, port, protocol }) => [name || '<unset>', port ?? '<unset>', protocol]);
    text.table(1, ['Name', 'Port', 'Protocol'], rows);
  }
  text.line(0, endpoints.length > 0 ? 'Endpoints:' : 'Endpoints: <none>');
  for (const { addresses, conditions, hostname, targetRef, nodeName, zone } of endpoints) {
    text.line(1, `- Addresses:\t${addresses.join(', ') || '<none>'}`);
    text.section(2, 'Conditions', { Ready: conditions?.ready ?? '<unset>' });
    text.line(2, `Hostname:\t${hostname ?? '<unset>'}`);
    if (targetRef) text.line(2, `TargetRef:\t${targetRef.kind}/${targetRef.name}`);
    text.fields(2, { NodeName: nodeName ?? '<unset>', Zone: zone ?? '<unset>' });
  }
}
