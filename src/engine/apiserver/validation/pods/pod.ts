/**
 * Validates a Pod, and reports errors in the same order as the real API server. A few rare checks are left out.
 * Source: pkg/apis/core/validation/validation.go `ValidatePodCreate`, `ValidatePodUpdate`.
 */

import type { Pod, PodSpec } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly, ObjectMeta } from '../../../api/object.ts';
import type { ReasonCause } from '../../../api/status.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsLabelErrors, dnsSubdomainErrors } from '../../../api/validation/names.ts';
import { validateLabels, validateMetadata } from '../metadata.ts';
import { validateVolumes } from '../storage/volumes.ts';
import { validateContainers } from './containers.ts';
import { hasAnyField, rareFields } from './rare-fields.ts';
import { validateTolerations } from './tolerations.ts';
import { visitContainers } from './visit-containers.ts';

const restartPolicies = ['Always', 'OnFailure', 'Never'];
const dnsPolicies = ['ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None'];
const INT32_MAX = 2_147_483_647;

export function validatePod(pod: DeepReadonly<Pod>): ReasonCause[] {
  const errors = validatePodState(pod);
  const { spec } = pod;
  if (spec.ephemeralContainers?.length)
    errors.forbidden('spec.ephemeralContainers', 'cannot be set on create');
  if (spec.nodeName && spec.schedulingGates?.length) {
    errors.forbidden('spec.nodeName', 'cannot be set until all schedulingGates have been cleared');
  }
  if (pod.metadata.annotations) rareFields().validateAnnotationsMatch(pod, errors);
  return errors.causes;
}

/** Runs the checks of a Pod's metadata and spec that apply to both creates and updates. */
export function validatePodState(pod: DeepReadonly<Pod>): ErrorList {
  const { metadata, spec } = pod;
  const errors = validateMetadata(metadata);
  if (metadata.annotations) rareFields().validateAnnotations(pod, errors);
  validatePodSpec(spec, metadata, errors);
  validateImageSpaces(spec, errors);
  return errors;
}

/** Validates the spec of a Pod or a Pod template. For a template, `metadata` is empty. */
export function validatePodSpec(
  spec: DeepReadonly<PodSpec>,
  metadata: DeepReadonly<ObjectMeta>,
  errors: ErrorList,
): void {
  const podName = metadata.name ?? '';
  const { resourceClaims, readinessGates, schedulingGates, topologySpreadConstraints } = spec;
  const volumes = validateVolumes(spec.volumes ?? [], podName, errors);
  if (resourceClaims) rareFields().validatePodClaims(resourceClaims, metadata, errors);
  validateContainers(spec, volumes, errors);
  if (spec.resources)
    rareFields().validatePodResources(spec, new Set(resourceClaims?.map(({ name }) => name)), errors);
  if (spec.hostNetwork) rareFields().validateHostNetwork(spec, podName, errors);
  if (!restartPolicies.includes(spec.restartPolicy ?? '')) {
    errors.notSupported('spec.restartPolicy', spec.restartPolicy, restartPolicies);
  }
  if (!dnsPolicies.includes(spec.dnsPolicy ?? ''))
    errors.notSupported('spec.dnsPolicy', spec.dnsPolicy, dnsPolicies);
  validateLabels('spec.nodeSelector', spec.nodeSelector, errors);
  let hasSecuritySettings = hasAnyField(spec.securityContext) || spec.hostPID;
  visitContainers(spec, ({ securityContext }) => {
    hasSecuritySettings ||= securityContext !== undefined;
  });
  if (hasSecuritySettings) rareFields().validatePodSecurityContext(spec, errors);
  if (spec.affinity) rareFields().validateAffinity(spec.affinity, errors);
  if (spec.dnsConfig || spec.dnsPolicy === 'None') rareFields().validateDns(spec, errors);
  if (readinessGates || schedulingGates) rareFields().validateGates(spec, errors);
  if (topologySpreadConstraints) rareFields().validateSpread(topologySpreadConstraints, errors);
  if (hasSecuritySettings) rareFields().validateHostProcess(spec, errors);
  if (spec.hostUsers === false) rareFields().validateHostUsers(spec, errors);
  validateNames(spec, errors);
  if (spec.tolerations) validateTolerations(spec.tolerations, 'spec.tolerations', errors);
  const { preemptionPolicy = 'PreemptLowerPriority' } = spec;
  const isPlain = preemptionPolicy === 'PreemptLowerPriority' && !spec.containers?.some(({ env }) => env);
  if (!isPlain || remainingFields.some((name) => spec[name] !== undefined))
    rareFields().validateRemainingFields(spec, errors);
}

const remainingFields = [
  'initContainers',
  'ephemeralContainers',
  'hostAliases',
  'priorityClassName',
  'runtimeClassName',
  'overhead',
  'os',
] as const;

function validateNames(spec: DeepReadonly<PodSpec>, errors: ErrorList): void {
  const { serviceAccountName, nodeName, activeDeadlineSeconds, hostname, subdomain, hostnameOverride } = spec;
  if (hostnameOverride !== undefined) rareFields().validateHostnameOverride(spec, errors);
  if (serviceAccountName) {
    errors.allInvalid('spec.serviceAccountName', serviceAccountName, dnsSubdomainErrors(serviceAccountName));
  }
  if (nodeName) errors.allInvalid('spec.nodeName', nodeName, dnsSubdomainErrors(nodeName));
  if (activeDeadlineSeconds !== undefined) {
    errors.range('spec.activeDeadlineSeconds', activeDeadlineSeconds, 1, INT32_MAX);
  }
  if (hostname) errors.allInvalid('spec.hostname', hostname, dnsLabelErrors(hostname));
  if (subdomain) errors.allInvalid('spec.subdomain', subdomain, dnsLabelErrors(subdomain));
}

function validateImageSpaces(spec: DeepReadonly<PodSpec>, errors: ErrorList): void {
  for (const part of ['containers', 'initContainers'] as const) {
    spec[part]?.forEach(({ image = '' }, i) => {
      if (image === image.trim()) return;
      errors.invalid(`spec.${part}[${i}].image`, image, 'must not have leading or trailing whitespace');
    });
  }
}
