import type { Service, ServicePort, ServiceSpec } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import { labelsText } from '../../../api/selector-text.ts';
import type { Resource } from '../../resource.ts';
import { isExternal, validate, validateUpdate, warnings } from '../../validation/networking/service.ts';
import { ageColumn, column, nameColumn, table, wideColumn } from '../columns.ts';
import { resourceNames } from '../served-names.ts';
import { clearStatus, keepStatus, statusSubresource } from '../spec-and-status.ts';
import { allocateService } from './service-addresses.ts';

/** The Service resource. Source: pkg/registry/core/service, pkg/apis/core/v1/defaults.go. */
export const services: Resource<Service> = {
  ...resourceNames('v1', 'services'),
  storagePrefix: 'services/specs',
  returnsDeleted: true,
  defaults: (draft) => {
    draft.spec ??= {};
    defaultSpec(draft.spec);
    if (draft.spec.type !== 'LoadBalancer') return;
    for (const ingress of draft.status?.loadBalancer?.ingress ?? []) if (ingress.ip) ingress.ipMode ??= 'VIP';
  },
  printAlways: (draft) => ({ ...draft, status: { loadBalancer: {}, ...(draft as Service).status } }),
  prepareForCreate: clearStatus,
  prepareForUpdate: keepStatus,
  allocate: allocateService,
  validate,
  validateUpdate,
  warnings,
  fieldNames: ['spec.clusterIP', 'spec.type'],
  fields: ({ spec = {} }) => ({ 'spec.clusterIP': spec.clusterIP ?? '', 'spec.type': spec.type ?? '' }),
  ...table<Service>(
    nameColumn,
    column('Type', ({ spec }) => spec?.type ?? ''),
    column('Cluster-IP', ({ spec }) => spec?.clusterIPs?.[0] ?? '<none>'),
    column('External-IP', externalAddress),
    column('Port(s)', ({ spec }) => spec?.ports?.map(portText).join(',') || '<none>'),
    ageColumn,
    wideColumn('Selector', ({ spec }) => labelsText(spec?.selector)),
  ),
  subresources: {
    ...statusSubresource(),
    proxy: { loadWhole: async () => ({ connect: (await import('../pods/proxying.ts')).proxyToService }) },
  },
};

function defaultSpec(spec: ServiceSpec): void {
  spec.type ||= 'ClusterIP';
  spec.sessionAffinity ||= 'None';
  if (spec.sessionAffinity === 'None') delete spec.sessionAffinityConfig;
  if (
    spec.sessionAffinity === 'ClientIP' &&
    spec.sessionAffinityConfig?.clientIP?.timeoutSeconds === undefined
  )
    spec.sessionAffinityConfig = { clientIP: { timeoutSeconds: 10_800 } };
  for (const port of spec.ports ?? []) {
    port.protocol ||= 'TCP';
    port.targetPort ||= port.port;
  }
  if (isExternal(spec)) spec.externalTrafficPolicy ||= 'Cluster';
  if (['ClusterIP', 'LoadBalancer', 'NodePort'].includes(spec.type)) spec.internalTrafficPolicy ??= 'Cluster';
  if (spec.type === 'LoadBalancer') spec.allocateLoadBalancerNodePorts ??= true;
}

const portText = ({ port, protocol, nodePort }: DeepReadonly<ServicePort>): string =>
  `${port}${nodePort ? `:${nodePort}` : ''}/${protocol}`;

/** Formats the External-IP column. Source: `getServiceExternalIP`. */
function externalAddress({ spec = {}, status }: DeepReadonly<Service>): string {
  if (spec.type === 'ExternalName') return spec.externalName ?? '';
  const balancer = spec.type === 'LoadBalancer';
  const ingress = balancer
    ? (status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip ?? hostname).sort()
    : [];
  const all = [...new Set([...ingress, ...(spec.externalIPs ?? [])])].join(',');
  return all || (balancer ? '<pending>' : '<none>');
}
