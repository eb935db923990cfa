/**
 * Validates the requests and limits of containers and Pods.
 * Source: pkg/apis/core/validation/validation.go `validateResourceRequirements`.
 */

import type {
  ContainerResizePolicy,
  PodResourceClaim,
  PodSpec,
  ResourceRequirements,
} from '../../../api/generated/core-v1.ts';
import type { DeepReadonly, ObjectMeta, Quantity } from '../../../api/object.ts';
import { ownValue } from '../../../api/own-value.ts';
import { podTotals } from '../../../api/pod-totals.ts';
import { compareQuantities, quantityMillis, quantityValue } from '../../../api/quantities.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsLabelErrors, dnsSubdomainErrors, qualifiedNameErrors } from '../../../api/validation/names.ts';
import { goStruct } from '../../decoding/go-struct.ts';
import { type Check, eachItem, requireOneOf, requireUnique } from '../checks.ts';

const standardResources = ['cpu', 'memory', 'ephemeral-storage'];
/** The built-in quota resources that count objects, and so must be whole numbers. */
export const countedResources: readonly string[] = [
  'pods',
  'services',
  'replicationcontrollers',
  'resourcequotas',
  'secrets',
  'configmaps',
  'persistentvolumeclaims',
  'services.nodeports',
  'services.loadbalancers',
];
/** The built-in resource names, except for `countedResources` and huge pages. */
const knownResources: readonly string[] = [
  ...standardResources,
  ...standardResources.map((name) => `requests.${name}`),
  ...standardResources.map((name) => `limits.${name}`),
  'storage',
  'requests.storage',
];
const HUGE_PAGES = 'hugepages-';
const isHugePages = (name: string): boolean => name.startsWith(HUGE_PAGES);
export const isQuotaHugePages = (name: string): boolean => isHugePages(name.replace(/^requests\./, ''));
export const isNative = (name: string): boolean => !name.includes('/') || name.includes('kubernetes.io/');
/** Whether this is an extended resource, such as `nvidia.com/gpu`. Source: pkg/apis/core/helper `IsExtendedResourceName`. */
export const isExtended = (name: string): boolean =>
  !isNative(name) && !name.startsWith('requests.') && qualifiedNameErrors(`requests.${name}`).length === 0;
/** Whether a limit may be higher than its request. That isn't allowed for huge pages or extended resources. */
export const isOvercommittable = (name: string): boolean => isNative(name) && !isHugePages(name);

export function validateResources(
  { limits = {}, requests = {}, claims = [] }: DeepReadonly<ResourceRequirements>,
  field: string,
  claimNames: ReadonlySet<string>,
  errors: ErrorList,
  validateName: Check<string> = validateContainerResourceName,
): void {
  for (const [name, quantity] of Object.entries(limits)) {
    const at = `${field}.limits[${name}]`;
    validateName(name, at, errors);
    validateQuantity(name, quantity, at, errors);
  }
  for (const [name, quantity] of Object.entries(requests)) {
    const at = `${field}.requests[${name}]`;
    validateName(name, at, errors);
    validateQuantity(name, quantity, at, errors, () =>
      validateWithinLimit(name, quantity, ownValue(limits, name), field, errors),
    );
  }
  const names = Object.keys({ ...limits, ...requests });
  if (names.some(isHugePages) && !names.includes('cpu') && !names.includes('memory'))
    errors.forbidden(field, 'HugePages require cpu or memory');
  validateClaims(claims, claimNames, `${field}.claims`, errors);
}

function validateWithinLimit(
  name: string,
  quantity: Quantity,
  limit: Quantity | undefined,
  field: string,
  errors: ErrorList,
): void {
  if (limit === undefined) {
    if (!isOvercommittable(name))
      errors.required(`${field}.limits`, 'Limit must be set for non overcommitable resources');
    return;
  }
  const [requestMillis, limitMillis] = [quantityMillis(quantity), quantityMillis(limit)];
  if (requestMillis !== limitMillis && !isOvercommittable(name)) {
    errors.invalid(`${field}.requests`, quantity, `must be equal to ${name} limit of ${limit}`);
  } else if (requestMillis > limitMillis) {
    errors.invalid(`${field}.requests`, quantity, `must be less than or equal to ${name} limit of ${limit}`);
  }
}

export const validateContainerResourceName: Check<string> = (name, field, errors) => {
  validateResourceName(name, field, errors);
  if (name.includes('/')) {
    if (!isNative(name) && !isExtended(name))
      errors.invalid(field, name, "doesn't follow extended resource name standard");
  } else if (!standardResources.includes(name) && !isHugePages(name))
    errors.invalid(field, name, 'must be a standard resource for containers');
};

export const validateResourceName: Check<string> = (name, field, errors) => {
  const messages = qualifiedNameErrors(name);
  errors.allInvalid(field, name, messages);
  if (name.includes('/')) return;
  const isKnown = knownResources.includes(name) || countedResources.includes(name) || isQuotaHugePages(name);
  if (!isKnown && messages.length === 0)
    errors.invalid(field, name, 'must be a standard resource type or fully qualified');
};

function validateQuantity(
  name: string,
  quantity: Quantity,
  field: string,
  errors: ErrorList,
  checkLimit: () => void = () => {},
): void {
  validateAmount(name, quantity, field, errors);
  checkLimit();
  if (!isHugePages(name)) return;
  const size = name.slice(HUGE_PAGES.length);
  const page = /^\d+(\.\d+)?([KMGTPE]i|[kMGTPE])?$/.test(size) ? quantityValue(size) : 0;
  if (page === 0 || quantityValue(quantity) % page !== 0)
    errors.invalid(field, quantity, `${quantity} is not positive integer multiple of ${name}`);
}

/** Checks that an amount isn't negative, and that a count is a whole number. Source: `ValidateResourceQuantityValue`. */
export function validateAmount(name: string, quantity: Quantity, field: string, errors: ErrorList): void {
  if (compareQuantities(quantity, '0') < 0)
    errors.invalid(field, quantity, 'must be greater than or equal to 0');
  if ((countedResources.includes(name) || isExtended(name)) && quantityMillis(quantity) % 1000 !== 0)
    errors.invalid(field, quantity, 'must be an integer');
}

function validateClaims(
  claims: readonly DeepReadonly<{ name: string; request?: string }>[],
  claimNames: ReadonlySet<string>,
  field: string,
  errors: ErrorList,
): void {
  const seen = new Set<string>();
  for (const [i, { name, request }] of claims.entries()) {
    const at = `${field}[${i}]`;
    if (!name) {
      errors.required(at);
      continue;
    }
    const key = request ? `${name}/${request}` : name;
    const overlaps = !request && [...seen].some((other) => other.startsWith(`${name}/`));
    if (seen.has(name) || overlaps) errors.duplicate(at, name);
    else {
      if (request) errors.allInvalid(`${at}.request`, request, dnsLabelErrors(request));
      if (seen.has(key)) errors.duplicate(at, key);
    }
    seen.add(key);
    if (claimNames.has(name)) continue;
    const list = claimNames.size === 0 ? ' which is empty' : `: ${[...claimNames].sort().join(', ')}`;
    errors.notFound(at, name, `must be one of the names in pod.spec.resourceClaims${list}`);
  }
}

/** Validates a Pod's resource claims. Source: `validatePodResourceClaims`. */
export function validatePodClaims(
  claims: readonly DeepReadonly<PodResourceClaim>[],
  { annotations }: DeepReadonly<ObjectMeta>,
  errors: ErrorList,
): void {
  const names = new Set<string>();
  eachItem(claims, 'spec.resourceClaims', (claim, field) => {
    if (annotations?.['kubernetes.io/config.mirror'] !== undefined) {
      errors.forbidden('[]', 'static pods do not support resource claims');
      return;
    }
    const { name, resourceClaimName: claimName, resourceClaimTemplateName: template } = claim;
    if (!name) errors.required(`${field}.name`);
    else if (names.has(name)) errors.duplicate(`${field}.name`, name);
    else errors.allInvalid(`${field}.name`, name, dnsLabelErrors(name));
    names.add(name);
    const refuse = (why: string): void => errors.invalid(field, goStruct('PodResourceClaim', claim), why);
    if (claimName !== undefined && template !== undefined)
      refuse('at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified');
    if (claimName === undefined && template === undefined)
      refuse('must specify one of: `resourceClaimName`, `resourceClaimTemplateName`');
    if (claimName !== undefined)
      errors.allInvalid(`${field}.resourceClaimName`, claimName, dnsSubdomainErrors(claimName));
    if (template !== undefined)
      errors.allInvalid(`${field}.resourceClaimTemplateName`, template, dnsSubdomainErrors(template));
  });
}

export function validateResizePolicy(
  policies: readonly DeepReadonly<ContainerResizePolicy>[],
  field: string,
  restartPolicy: string | undefined,
  errors: ErrorList,
): void {
  const seen = new Set<string>();
  eachItem(policies, field, (policy, at) => {
    requireUnique(at, policy.resourceName, seen, errors);
    requireOneOf(field, policy.resourceName, ['cpu', 'memory'], errors);
    requireOneOf(field, policy.restartPolicy, ['NotRequired', 'RestartContainer'], errors);
    if (restartPolicy === 'Never' && policy.restartPolicy !== 'NotRequired') {
      const why = "must be 'NotRequired' when pod `restartPolicy` is 'Never'";
      errors.invalid(field, policy.restartPolicy, why);
    }
  });
}

/** Validates the Pod-level requests and limits. Source: `validatePodResources`. */
export function validatePodResources(
  spec: DeepReadonly<PodSpec>,
  claimNames: ReadonlySet<string>,
  errors: ErrorList,
): void {
  const { resources } = spec;
  if (!resources) return;
  const field = 'spec.resources';
  if (spec.os?.name === 'windows') return errors.forbidden(field, 'may not be set for a windows pod');
  if (resources.claims)
    errors.forbidden(`${field}.claims`, 'claims may not be set for Resources at pod-level');
  validateResources(resources, field, claimNames, errors, (name, at) => {
    const before = errors.causes.length;
    validateResourceName(name, at, errors);
    if (errors.causes.length === before && name !== 'cpu' && name !== 'memory' && !isHugePages(name))
      errors.notSupported(at, name, ['cpu', HUGE_PAGES, 'memory']);
  });
  const { requests = {}, limits = {} } = resources;
  for (const [name, sum] of Object.entries(podTotals(spec, 'requests'))) {
    const podRequest = ownValue(requests, name);
    if (podRequest === undefined || quantityMillis(sum) <= quantityMillis(podRequest)) continue;
    const why = `must be greater than or equal to aggregate container requests of ${sum}`;
    errors.invalid(`${field}.requests[${name}]`, podRequest, why);
  }
  eachItem(
    spec.containers,
    `${field}.containers`,
    ({ resources: { limits: containerLimits = {} } = {} }, at) => {
      for (const [name, limit] of Object.entries(containerLimits)) {
        const podLimit = ownValue(limits, name);
        if (podLimit === undefined || quantityMillis(limit) <= quantityMillis(podLimit)) continue;
        const why = `must be less than or equal to pod limits of ${podLimit}`;
        errors.invalid(`${at}[${name}].limits`, limit, why);
      }
    },
  );
}
