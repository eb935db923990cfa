/**
 * Validates a Pod, and reports errors in the same order as the real API server. A few rare checks are left out.
 * Source: pkg/apis/core/validation/validation.go `ValidatePodCreate`, `ValidatePodUpdate`.
 */

import type { Pod, PodSpec } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly, ObjectMeta } from '../../../api/object.ts';
import type { ReasonCause } from '../../../api/status.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsLabelErrors, dnsSubdomainErrors } from '../../../api/validation/names.ts';
import { validateAnnotationsMatch, validatePodAnnotations } from '../annotations.ts';
import { validateLabels, validateMetadata } from '../metadata.ts';
import { validateVolumes } from '../storage/volumes.ts';
import { validateAffinity } from './affinity.ts';
import { validateContainers } from './containers.ts';
import {
  validateDns,
  validateGates,
  validateHostNetwork,
  validateHostnameOverride,
  validateHostUsers,
  validateRemainingFields,
  validateSpread,
} from './pod-fields.ts';
import { validatePodClaims, validatePodResources } from './resources.ts';
import { validateHostProcess, validatePodSecurityContext } from './security-context.ts';
import { validateTolerations } from './tolerations.ts';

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
  validateAnnotationsMatch(pod, errors);
  return errors.causes;
}

/** Runs the checks of a Pod's metadata and spec that apply to both creates and updates. */
export function validatePodState(pod: DeepReadonly<Pod>): ErrorList {
  const { metadata, spec } = pod;
  const errors = validateMetadata(metadata);
  validatePodAnnotations(pod, errors);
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
  const { resourceClaims, topologySpreadConstraints } = spec;
  const volumes = validateVolumes(spec.volumes ?? [], podName, errors);
  if (resourceClaims) validatePodClaims(resourceClaims, metadata, errors);
  validateContainers(spec, volumes, errors);
  validatePodResources(spec, new Set(resourceClaims?.map(({ name }) => name)), errors);
  if (spec.hostNetwork) validateHostNetwork(spec, podName, errors);
  if (!restartPolicies.includes(spec.restartPolicy ?? '')) {
    errors.notSupported('spec.restartPolicy', spec.restartPolicy, restartPolicies);
  }
  if (!dnsPolicies.includes(spec.dnsPolicy ?? ''))
    errors.notSupported('spec.dnsPolicy', spec.dnsPolicy, dnsPolicies);
  validateLabels('spec.nodeSelector', spec.nodeSelector, errors);
  validatePodSecurityContext(spec, errors);
  if (spec.affinity) validateAffinity(spec.affinity, errors);
  validateDns(spec, errors);
  validateGates(spec, errors);
  if (topologySpreadConstraints) validateSpread(topologySpreadConstraints, errors);
  validateHostProcess(spec, errors);
  if (spec.hostUsers === false) validateHostUsers(spec, errors);
  validateNames(spec, errors);
  if (spec.tolerations) validateTolerations(spec.tolerations, 'spec.tolerations', errors);
  validateRemainingFields(spec, errors);
}

function validateNames(spec: DeepReadonly<PodSpec>, errors: ErrorList): void {
  const { serviceAccountName, nodeName, activeDeadlineSeconds, hostname, subdomain, hostnameOverride } = spec;
  if (hostnameOverride !== undefined) validateHostnameOverride(spec, errors);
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
