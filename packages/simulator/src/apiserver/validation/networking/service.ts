/** Validates a Service. Source: pkg/apis/core/validation `validateService`, `ValidateServiceUpdate`. */

import type { Service, ServicePort, ServiceSpec } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsLabelErrors, dnsSubdomainErrors, qualifiedNameErrors } from '../../../api/validation/names.ts';
import { eachItem, requireName, requireUnique, type Validate, type ValidateUpdate } from '../checks.ts';
import { validateLabels, validateMetadata } from '../metadata.ts';
import { validatePortOrName } from '../pods/probes.ts';
import { isHeadless, validateClusterIps, validateClusterIpsUpdate } from './cluster-ips.ts';
import { addressErrors, cidrErrors, endpointAddressErrors } from './ip-addresses.ts';

export { warnings } from './service-warnings.ts';

type Spec = DeepReadonly<ServiceSpec>;

export const validate: Validate<Service> = (service) => {
  const errors = validateMetadata(service.metadata, dnsLabelErrors);
  validateService(service, undefined, errors);
  return errors.causes;
};

export const validateUpdate: ValidateUpdate<Service> = (service, old) => {
  const errors = new ErrorList();
  const { spec = {} } = service;
  const before = old.spec ?? {};
  validateClusterIpsUpdate(spec, before, errors);
  if (spec.type !== 'LoadBalancer' && spec.loadBalancerClass !== undefined)
    errors.forbidden('spec.loadBalancerClass', onlyForBalancers);
  if (spec.type === 'LoadBalancer' && before.type === 'LoadBalancer') {
    const { loadBalancerClass: name } = spec;
    if (name !== before.loadBalancerClass)
      errors.invalid('spec.loadBalancerClass', name, 'may not change once set');
    if (name) errors.allInvalid('spec.loadBalancerClass', name, qualifiedNameErrors(name));
  }
  if (
    needsHealthCheck(spec) &&
    needsHealthCheck(before) &&
    spec.healthCheckNodePort !== before.healthCheckNodePort
  )
    errors.forbidden('spec.healthCheckNodePort', 'field is immutable');
  validateService(service, before, errors);
  return errors.causes;
};

const types = ['ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort'];
const TOPOLOGY_HINTS = 'service.kubernetes.io/topology-aware-hints';
const TOPOLOGY_MODE = 'service.kubernetes.io/topology-mode';

/** Whether the Service can be reached from outside the cluster. Source: pkg/api/service/util.go. */
export const isExternal = ({ type, externalIPs = [] }: Spec): boolean =>
  type === 'LoadBalancer' || type === 'NodePort' || (type === 'ClusterIP' && externalIPs.length > 0);

export const needsHealthCheck = ({ type, externalTrafficPolicy }: Spec): boolean =>
  type === 'LoadBalancer' && externalTrafficPolicy === 'Local';

function validateService(
  { metadata, spec = {} }: DeepReadonly<Service>,
  old: Spec | undefined,
  errors: ErrorList,
): void {
  const { [TOPOLOGY_HINTS]: hints, [TOPOLOGY_MODE]: mode } = metadata.annotations ?? {};
  if (mode !== undefined && hints !== undefined && mode !== hints) {
    const why = `must match annotations[${TOPOLOGY_HINTS}] when both are specified`;
    errors.invalid(`metadata.annotations[${TOPOLOGY_MODE}]`, mode, why);
  }
  const { ports = [], type = '', sessionAffinity = '' } = spec;
  if (ports.length === 0 && !isHeadless(spec) && type !== 'ExternalName') errors.required('spec.ports');
  validateType(spec, errors);
  const names = new Set<string>();
  eachItem(ports, 'spec.ports', (port, at) => validatePort(port, at, ports.length > 1, names, errors));
  validateLabels('spec.selector', spec.selector, errors);
  errors.oneOf('spec.sessionAffinity', sessionAffinity, ['ClientIP', 'None']);
  validateAffinity(spec, errors);
  validateClusterIps(spec, old, errors);
  eachItem(spec.externalIPs, 'spec.externalIPs', (address, at) => {
    const messages = old?.externalIPs?.includes(address) ? [] : addressErrors(address);
    errors.allInvalid(at, address, messages.length > 0 ? messages : endpointAddressErrors(address));
  });
  errors.oneOf('spec.type', type, types);
  validateUniquePorts(ports, type, errors);
  validateSourceRanges(metadata.annotations ?? {}, spec, old, errors);
  validateBalancer(spec, errors);
  validateTraffic(spec, errors);
}

function validateType(spec: Spec, errors: ErrorList): void {
  const { type, externalName = '' } = spec;
  if (isHeadless(spec) && (type === 'LoadBalancer' || type === 'NodePort'))
    errors.invalid('spec.clusterIPs[0]', 'None', `may not be set to 'None' for ${type} services`);
  if (type !== 'ExternalName') return;
  const why = 'may not be set for ExternalName services';
  if (spec.clusterIPs?.length) errors.forbidden('spec.clusterIPs', why);
  if (spec.ipFamilies?.length) errors.forbidden('spec.ipFamilies', why);
  if (spec.ipFamilyPolicy !== undefined) errors.forbidden('spec.ipFamilyPolicy', why);
  const name = externalName.replace(/\.$/, '');
  requireName('spec.externalName', name, dnsSubdomainErrors, errors);
}

const AFFINITY_SECONDS_MAX = 86_400;

function validateAffinity({ sessionAffinity, sessionAffinityConfig: config }: Spec, errors: ErrorList): void {
  const field = 'spec.sessionAffinityConfig';
  if (sessionAffinity === 'None' && config)
    errors.forbidden(field, 'must not be set when session affinity is None');
  if (sessionAffinity !== 'ClientIP') return;
  const seconds = config?.clientIP?.timeoutSeconds;
  if (seconds === undefined)
    errors.required(`${field}.clientIP.timeoutSeconds`, 'when session affinity type is ClientIP');
  else if (seconds <= 0 || seconds > AFFINITY_SECONDS_MAX) {
    const why = `must be greater than 0 and less than ${AFFINITY_SECONDS_MAX}`;
    errors.invalid(`${field}.clientIP.timeoutSeconds`, seconds, why);
  }
}

function validatePort(
  { name = '', port, protocol, targetPort, appProtocol }: DeepReadonly<ServicePort>,
  field: string,
  needsName: boolean,
  names: Set<string>,
  errors: ErrorList,
): void {
  if (needsName && !name) errors.required(`${field}.name`);
  else if (name) {
    errors.allInvalid(`${field}.name`, name, dnsLabelErrors(name));
    requireUnique(`${field}.name`, name, names, errors);
  }
  errors.range(`${field}.port`, port ?? 0, 1, 65_535);
  errors.oneOf(`${field}.protocol`, protocol, ['SCTP', 'TCP', 'UDP']);
  validatePortOrName(targetPort, `${field}.targetPort`, errors);
  if (appProtocol !== undefined)
    errors.allInvalid(`${field}.appProtocol`, appProtocol, qualifiedNameErrors(appProtocol));
}

function validateUniquePorts(
  ports: readonly DeepReadonly<ServicePort>[],
  type: string,
  errors: ErrorList,
): void {
  eachItem(ports, 'spec.ports', ({ nodePort }, at) => {
    if (type === 'ClusterIP' && nodePort)
      errors.forbidden(`${at}.nodePort`, "may not be used when `type` is 'ClusterIP'");
  });
  const taken = new Set<string>();
  eachItem(ports, 'spec.ports', ({ protocol, nodePort }, at) => {
    const key = `${protocol} ${nodePort}`;
    if (nodePort && taken.has(key)) errors.duplicate(`${at}.nodePort`, nodePort);
    taken.add(key);
  });
  taken.clear();
  eachItem(ports, 'spec.ports', ({ protocol = '', port }, at) => {
    const key = `${protocol} ${port}`;
    const shown = { Name: '', Protocol: protocol, AppProtocol: null, Port: port, TargetPort: 0, NodePort: 0 };
    if (taken.has(key)) errors.duplicate(at, shown);
    taken.add(key);
  });
}

const SOURCE_RANGES = 'service.beta.kubernetes.io/load-balancer-source-ranges';
const onlyForBalancers = "may only be used when `type` is 'LoadBalancer'";

function validateSourceRanges(
  annotations: Readonly<Record<string, string>>,
  { type, loadBalancerSourceRanges: ranges = [] }: Spec,
  old: Spec | undefined,
  errors: ErrorList,
): void {
  const annotation = annotations[SOURCE_RANGES];
  if (ranges.length > 0) {
    const field = 'spec.LoadBalancerSourceRanges';
    if (type !== 'LoadBalancer') errors.forbidden(field, onlyForBalancers);
    const before = old?.loadBalancerSourceRanges?.map((range) => range.trim()) ?? [];
    eachItem(ranges, field, (text, at) => {
      const range = text.trim();
      if (!before.includes(range)) errors.allInvalid(at, range, cidrErrors(range));
    });
  } else if (annotation !== undefined) {
    const field = `metadata.annotations[${SOURCE_RANGES}]`;
    if (type !== 'LoadBalancer') errors.forbidden(field, onlyForBalancers);
    for (const text of annotation.trim() === '' ? [] : annotation.split(',')) {
      const range = text.trim();
      errors.allInvalid(field, range, cidrErrors(range));
    }
  }
}

function validateBalancer(spec: Spec, errors: ErrorList): void {
  const { type, allocateLoadBalancerNodePorts, loadBalancerClass } = spec;
  const field = 'spec.loadBalancerClass';
  if (type === 'LoadBalancer') {
    if (loadBalancerClass !== undefined)
      errors.allInvalid(field, loadBalancerClass, qualifiedNameErrors(loadBalancerClass));
    return;
  }
  if (allocateLoadBalancerNodePorts !== undefined)
    errors.forbidden('spec.allocateLoadBalancerNodePorts', onlyForBalancers);
  if (loadBalancerClass !== undefined) errors.forbidden(field, onlyForBalancers);
}

function validateTraffic(spec: Spec, errors: ErrorList): void {
  const { externalTrafficPolicy, internalTrafficPolicy, healthCheckNodePort, trafficDistribution } = spec;
  const policies = ['Cluster', 'Local'];
  if (isExternal(spec)) errors.oneOf('spec.externalTrafficPolicy', externalTrafficPolicy, policies);
  else if (externalTrafficPolicy) {
    const why = 'may only be set for externally-accessible services';
    errors.invalid('spec.externalTrafficPolicy', externalTrafficPolicy, why);
  }
  if (needsHealthCheck(spec)) errors.range('spec.healthCheckNodePort', healthCheckNodePort ?? 0, 1, 65_535);
  else if (healthCheckNodePort) {
    const why = "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'";
    errors.invalid('spec.healthCheckNodePort', healthCheckNodePort, why);
  }
  errors.oneOf('spec.internalTrafficPolicy', internalTrafficPolicy, policies);
  errors.oneOf('spec.trafficDistribution', trafficDistribution, [
    'PreferClose',
    'PreferSameZone',
    'PreferSameNode',
  ]);
}
