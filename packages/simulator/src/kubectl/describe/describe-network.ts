/** `kubectl describe` for Ingresses, network policies and the addresses of Services. Source: k8s.io/kubectl/pkg/describe/describe.go. */

import type { Service } from '../../api/generated/core-v1.ts';
import type {
  Ingress,
  IngressBackend,
  IngressClass,
  NetworkPolicy,
  NetworkPolicyEgressRule,
  NetworkPolicyIngressRule,
  ServiceCIDR,
} from '../../api/generated/networking-v1.ts';
import { selectorText } from '../../api/selector-text.ts';
import { CommandError } from '../errors/errors.ts';
import { writeAnnotations, writeConditionTable, writeLabels } from './describe-object.ts';
import { formatEndpoints, listEndpointSlices } from './describe-service.ts';
import type { ObjectDescription } from './describer.ts';

export async function describeIngress(description: ObjectDescription): Promise<void> {
  const { text } = description;
  const { metadata, spec = {}, status } = description.object as Ingress;
  await description.readEvents();
  description.line('Name', metadata.name);
  writeLabels(text, 'Labels', metadata.labels);
  description.line('Namespace', metadata.namespace);
  const addresses = (status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip || hostname);
  description.line('Address', addresses.filter(Boolean).join(','));
  description.line('Ingress Class', spec.ingressClassName ?? '<none>');
  const otherwise = spec.defaultBackend
    ? await describeBackend(description, spec.defaultBackend)
    : '<default>';
  description.line('Default backend', otherwise);
  if (spec.tls?.length) text.line(0, 'TLS:');
  for (const { secretName, hosts = [] } of spec.tls ?? [])
    text.line(1, `${secretName ? `${secretName} terminates` : 'SNI routes'} ${hosts.join(',')}`);
  text.line(0, 'Rules:\n  Host\tPath\tBackends');
  text.line(1, '----\t----\t--------');
  const rules = (spec.rules ?? []).filter(({ http }) => http);
  for (const { host, http } of rules) {
    text.line(1, `${host || '*'}\t`);
    for (const { path = '', backend } of http?.paths ?? [])
      text.line(2, `\t${path} \t${await describeBackend(description, backend)}`);
  }
  if (rules.length === 0) text.line(1, `*\t*\t${otherwise}`);
  writeAnnotations(text, metadata.annotations);
}

/** Fetches an Ingress backend's endpoints, and returns a text such as `web:80 (10.244.0.5:80)`. */
async function describeBackend(
  description: ObjectDescription,
  { service, resource }: IngressBackend,
): Promise<string> {
  if (resource)
    return `APIGroup: ${resource.apiGroup ?? '<none>'}, Kind: ${resource.kind}, Name: ${resource.name}`;
  if (!service) return '';
  const { name, port } = service;
  const title = `${name}:${port?.number || port?.name || ''}`;
  try {
    const slices = await listEndpointSlices(description, name);
    const { namespace } = description.object.metadata;
    const { spec } = await description.get<Service>(`/api/v1/namespaces/${namespace}/services/${name}`);
    const served = spec?.ports?.findLast((one) =>
      port?.number ? port.number === one.port : port?.name && port.name === one.name,
    );
    return `${title} (${formatEndpoints(slices, served?.name ?? '')})`;
  } catch (error) {
    if (!(error instanceof Error) || error instanceof CommandError) throw error;
    return `${title} (<error: ${error.message}>)`;
  }
}

export function describeIngressClass(description: ObjectDescription): void {
  const { spec } = description.object as IngressClass;
  description.writeHeader();
  description.line('Controller', spec?.controller ?? '');
  const { apiGroup, kind, name } = spec?.parameters ?? {};
  if (spec?.parameters)
    description.text.section(0, 'Parameters', { APIGroup: apiGroup, Kind: kind, Name: name });
}

export function describeServiceCidr(description: ObjectDescription): void {
  const { spec, status } = description.object as ServiceCIDR;
  description.writeHeader();
  description.line('CIDRs', spec?.cidrs?.join(', ') ?? '');
  writeConditionTable(description.text, 'Status:\nConditions:', status?.conditions);
}

export function describeIpAddress(description: ObjectDescription): void {
  const { spec } = description.object as { spec?: { parentRef?: Readonly<Record<string, string>> } };
  description.writeHeader();
  description.text.line(0, 'Parent Reference:');
  for (const title of ['Group', 'Resource', 'Namespace', 'Name'])
    description.text.line(1, `${title}:\t${spec?.parentRef?.[title.toLowerCase()] ?? ''}`);
}

export function describeNetworkPolicy(description: ObjectDescription): void {
  const { text } = description;
  const { metadata, spec } = description.object as NetworkPolicy;
  description.writeName();
  description.line(
    'Created on',
    (metadata.creationTimestamp ?? '').replace('T', ' ').replace('Z', ' +0000 UTC'),
  );
  description.writeLabelsAndAnnotations();
  text.line(0, 'Spec:');
  const selected =
    selectorText(spec?.podSelector) || '<none> (Allowing the specific traffic to all pods in this namespace)';
  text.line(1, `PodSelector:     ${selected}`);
  const { policyTypes = [] } = spec ?? {};
  for (const type of ['Ingress', 'Egress'] as const) {
    const direction = type === 'Ingress' ? 'ingress' : 'egress';
    if (policyTypes.includes(type)) writeRules(description, direction, spec?.[direction]);
    else text.line(1, `Not affecting ${direction} traffic`);
  }
  text.line(1, `Policy Types: ${policyTypes.join(', ') || '<none>'}`);
}

type Rule = NetworkPolicyIngressRule & NetworkPolicyEgressRule;

function writeRules(
  { text }: ObjectDescription,
  direction: 'ingress' | 'egress',
  rules: readonly Rule[] = [],
): void {
  const [title, end] = direction === 'ingress' ? ['From', 'source'] : ['To', 'destination'];
  text.line(1, `Allowing ${direction} traffic:`);
  if (rules.length === 0) text.line(2, `<none> (Selected pods are isolated for ${direction} connectivity)`);
  rules.forEach(({ ports, from, to }, index) => {
    const peers = direction === 'ingress' ? from : to;
    if (!ports?.length) text.line(2, 'To Port: <any> (traffic allowed to all ports)');
    for (const { protocol = 'TCP', port, endPort } of ports ?? []) {
      const range = endPort === undefined ? `To Port: ${port}` : `To Port Range: ${port}-${endPort}`;
      text.line(2, `${range}/${protocol}`);
    }
    if (!peers?.length) text.line(2, `${title}: <any> (traffic not restricted by ${end})`);
    for (const { namespaceSelector, podSelector, ipBlock } of peers ?? []) {
      text.line(2, `${title}:`);
      if (namespaceSelector)
        text.line(3, `NamespaceSelector: ${selectorText(namespaceSelector) || '<none>'}`);
      if (podSelector) text.line(3, `PodSelector: ${selectorText(podSelector) || '<none>'}`);
      if (!ipBlock || namespaceSelector || podSelector) continue;
      text.line(3, 'IPBlock:');
      text.line(4, `CIDR: ${ipBlock.cidr}`);
      text.line(4, `Except: ${(ipBlock.except ?? []).join(', ')}`);
    }
    if (index < rules.length - 1) text.line(2, '----------');
  });
}
