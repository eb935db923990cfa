/**
 * Calculates how much of a ResourceQuota an object uses, such as a Pod's requests and limits, a
 * PersistentVolumeClaim's storage, or a Service's node ports. Most other objects just count as one.
 * Source: pkg/quota/v1/evaluator/core, k8s.io/apiserver/pkg/quota/v1/generic, 1.36.4.
 */

import type {
  PersistentVolumeClaim,
  Pod,
  ScopedResourceSelectorRequirement,
  Service,
} from '../../api/generated/core-v1.ts';
import type { ResourceClaim } from '../../api/generated/resource-v1.ts';
import type { DeepReadonly, KubeObject } from '../../api/object.ts';
import { addTo, type ResourceList, wholePodTotals } from '../../api/pod-totals.ts';
import { qosClass } from '../../api/qos-class.ts';
import { type GroupResource, qualified } from '../../api/status.ts';
import { EPOCH_SECONDS, type Micros, parseRfc3339, seconds } from '../../sim/time.ts';
import { classOfClaim } from '../scheduling/volume-claims.ts';
import type { AdmissionAttributes } from './admission.ts';

type Metadata = DeepReadonly<KubeObject>['metadata'];
type Scope = DeepReadonly<ScopedResourceSelectorRequirement>;

export interface QuotaEvaluator {
  handles(attributes: AdmissionAttributes): boolean;
  /** Whether this evaluator measures a resource that's in a quota. */
  measures(resource: string): boolean;
  inScope(scope: Scope, object: DeepReadonly<KubeObject>): boolean;
  /** Describes the requests and limits that the quota requires and the object lacks, or returns ''. */
  missing?(resources: readonly string[], object: DeepReadonly<KubeObject>): string;
  usage(object: DeepReadonly<KubeObject>, now: Micros): ResourceList;
}

const RESOURCE_CLAIMS = 'resourceclaims.resource.k8s.io';
const ignored = ['bindings', 'events', 'localsubjectaccessreviews.authorization.k8s.io'];
/** Resources that a quota can also count without the prefix `count/`. */
const aliases = ['configmaps', 'resourcequotas', 'replicationcontrollers', 'secrets'];

export function evaluatorOf(resource: GroupResource): QuotaEvaluator | undefined {
  const name = qualified(resource);
  if (ignored.includes(name)) return undefined;
  if (name === 'pods') return podEvaluator;
  if (name === 'services') return serviceEvaluator;
  if (name === 'persistentvolumeclaims') return claimEvaluator;
  if (name === RESOURCE_CLAIMS) return deviceEvaluator;
  return countEvaluator(aliases.includes(name) ? [`count/${name}`, name] : [`count/${name}`]);
}

const countEvaluator = (names: readonly string[]): QuotaEvaluator => ({
  handles: ({ operation, subresource }) => operation === 'CREATE' && subresource === '',
  measures: (resource) => names.includes(resource),
  inScope: () => false,
  usage: () => Object.fromEntries(names.map((name) => [name, '1'])),
});

const quotaNamesOf = (name: string): string[] => [name, `requests.${name}`, `limits.${name}`];
const computeResources = ['cpu', 'memory'].flatMap(quotaNamesOf);
const storage = 'ephemeral-storage';
const podResources = ['count/pods', 'pods', ...computeResources, ...quotaNamesOf(storage)];
const isExtended = (name: string): boolean => name.includes('/') && !name.includes('kubernetes.io/');
const isHugePages = (name: string): boolean => name.startsWith('hugepages-');
const isTerminating = ({ spec }: DeepReadonly<Pod>): boolean => (spec.activeDeadlineSeconds ?? -1) >= 0;

/**
 * Whether a deleted Pod has outlasted its grace period, as on a dead node. Such a Pod stops using quota, so
 * that it can be replaced. Source: `QuotaV1Pod`.
 */
function isOverdue({ deletionTimestamp, deletionGracePeriodSeconds }: Metadata, now: Micros): boolean {
  const deleted = parseRfc3339(deletionTimestamp ?? '');
  if (deleted === undefined || deletionGracePeriodSeconds === undefined) return false;
  return now > seconds(deleted + deletionGracePeriodSeconds - EPOCH_SECONDS);
}

const podEvaluator: QuotaEvaluator = {
  handles({ operation, subresource, object, oldObject }) {
    if (subresource === 'resize') return operation === 'UPDATE';
    if (subresource !== '') return false;
    if (operation !== 'UPDATE') return operation === 'CREATE';
    return isTerminating(object as DeepReadonly<Pod>) !== isTerminating(oldObject as DeepReadonly<Pod>);
  },
  measures: (name) =>
    podResources.includes(name) ||
    isHugePages(name.replace(/^requests\./, '')) ||
    (name.startsWith('requests.') && isExtended(name)),
  inScope: (scope, object) => podInScope(scope, object as DeepReadonly<Pod>),

  missing(resources, object) {
    const { spec } = object as DeepReadonly<Pod>;
    if (spec.resources?.requests || spec.resources?.limits) return '';
    const required = resources.filter((name) => computeResources.includes(name)).sort();
    return required
      .map((name) => {
        const without = [...spec.containers, ...(spec.initContainers ?? [])].filter(
          ({ resources: own = {} }) => !(name in computeUsage(own.requests, own.limits)),
        );
        const names = without.map((container) => container.name).sort();
        return names.length > 0 ? `${name} for: ${[...new Set(names)].join(',')}` : '';
      })
      .filter((text) => text !== '')
      .join('; ');
  },

  usage(object, now) {
    const { metadata, spec, status } = object as DeepReadonly<Pod>;
    const counted: ResourceList = { 'count/pods': '1' };
    if (status.phase === 'Succeeded' || status.phase === 'Failed' || isOverdue(metadata, now)) return counted;
    const requests = wholePodTotals(spec, 'requests');
    const limits = wholePodTotals(spec, 'limits');
    addTo(requests, spec.overhead);
    for (const [name, quantity] of Object.entries(spec.overhead ?? {}))
      if (limits[name] !== undefined) addTo(limits, { [name]: quantity });
    return { ...counted, pods: '1', ...computeUsage(requests, limits) };
  },
};

function computeUsage(requests: ResourceList = {}, limits: ResourceList = {}): ResourceList {
  const usage: ResourceList = {};
  for (const [name, quantity] of Object.entries(requests)) {
    const isNative = name === 'cpu' || name === 'memory' || name === storage || isHugePages(name);
    if (isNative) usage[name] = quantity;
    if (isNative || isExtended(name)) usage[`requests.${name}`] = quantity;
  }
  for (const name of ['cpu', 'memory', storage]) {
    const limit = limits[name];
    if (limit !== undefined) usage[`limits.${name}`] = limit;
  }
  return usage;
}

/** Whether a scope selects this PriorityClass or VolumeAttributesClass. `''` means that there's no class. */
function selectsClass({ operator, values = [] }: Scope, name = ''): boolean {
  if (operator === 'Exists') return name !== '';
  if (operator === 'DoesNotExist') return name === '';
  return (name !== '' && values.includes(name)) === (operator === 'In');
}

function podInScope(scope: Scope, pod: DeepReadonly<Pod>): boolean {
  const { priorityClassName, affinity } = pod.spec;
  switch (scope.scopeName) {
    case 'Terminating':
      return isTerminating(pod);
    case 'NotTerminating':
      return !isTerminating(pod);
    case 'BestEffort':
      return qosClass(pod) === 'BestEffort';
    case 'NotBestEffort':
      return qosClass(pod) !== 'BestEffort';
    case 'PriorityClass':
      return selectsClass(scope, priorityClassName);
    case 'CrossNamespacePodAffinity':
      return [affinity?.podAffinity, affinity?.podAntiAffinity]
        .flatMap((rules) => [
          ...(rules?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
          ...(rules?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(
            (term) => term.podAffinityTerm,
          ),
        ])
        .some((term) => term.namespaceSelector !== undefined || (term.namespaces?.length ?? 0) > 0);
    default:
      return false;
  }
}

const serviceEvaluator: QuotaEvaluator = {
  handles: ({ operation, subresource }) => subresource === '' && operation !== 'DELETE',
  measures: (name) =>
    ['count/services', 'services', 'services.nodeports', 'services.loadbalancers'].includes(name),
  inScope: () => false,
  usage(object) {
    const { spec = {} } = object as DeepReadonly<Service>;
    const { type, ports = [], allocateLoadBalancerNodePorts } = spec;
    const isBalancer = type === 'LoadBalancer';
    const all = type === 'NodePort' || (isBalancer && allocateLoadBalancerNodePorts !== false);
    const nodePorts = all ? ports : isBalancer ? ports.filter(({ nodePort }) => nodePort) : [];
    return {
      'count/services': '1',
      services: '1',
      'services.loadbalancers': isBalancer ? '1' : '0',
      'services.nodeports': String(nodePorts.length),
    };
  },
};

const CLASS = '.storageclass.storage.k8s.io/';
const claimResources = ['persistentvolumeclaims', 'requests.storage'];

const claimEvaluator: QuotaEvaluator = {
  handles: ({ operation, subresource }) => subresource === '' && operation !== 'DELETE',
  measures: (name) =>
    name === 'count/persistentvolumeclaims' ||
    claimResources.some((resource) => name === resource || name.endsWith(`${CLASS}${resource}`)),
  inScope: (scope, object) =>
    scope.scopeName === 'VolumeAttributesClass' &&
    selectsClass(scope, (object as DeepReadonly<PersistentVolumeClaim>).spec?.volumeAttributesClassName),
  usage(object) {
    const claim = object as DeepReadonly<PersistentVolumeClaim>;
    const storageClass = classOfClaim(claim);
    const requested = claim.spec?.resources?.requests?.storage;
    const usage: ResourceList = {
      persistentvolumeclaims: '1',
      ...(requested && { 'requests.storage': requested }),
    };
    const byClass = Object.entries(usage).map(([name, amount]) => [`${storageClass}${CLASS}${name}`, amount]);
    return {
      'count/persistentvolumeclaims': '1',
      ...usage,
      ...(storageClass && Object.fromEntries(byClass)),
    };
  },
};

const DEVICES = '.deviceclass.resource.k8s.io/devices';
/** The number of devices that a request with `allocationMode: All` counts as. */
const DEVICES_MAX = 32;

const deviceEvaluator: QuotaEvaluator = {
  ...countEvaluator([]),
  measures: (name) => name === `count/${RESOURCE_CLAIMS}` || name.endsWith(DEVICES),
  usage(object) {
    const { spec } = object as DeepReadonly<ResourceClaim>;
    const usage: ResourceList = { [`count/${RESOURCE_CLAIMS}`]: '1' };
    for (const { exactly, firstAvailable = [] } of spec?.devices?.requests ?? []) {
      // Only one of a request's alternatives is granted, so the largest one counts for each class.
      const most: ResourceList = {};
      for (const { deviceClassName, allocationMode, count = 0 } of exactly ? [exactly] : firstAvailable) {
        const name = deviceClassName + DEVICES;
        const devices = allocationMode === 'All' ? DEVICES_MAX : count;
        most[name] = String(Math.max(Number(most[name] ?? 0), devices));
      }
      addTo(usage, most);
    }
    return usage;
  },
};
