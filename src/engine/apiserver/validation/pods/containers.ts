/**
 * Validates a Pod's containers.
 * Source: pkg/apis/core/validation/validation.go `validateContainers`, `validateInitContainers`.
 */

import type { Container, ContainerPort, PodSpec } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsLabelErrors } from '../../../api/validation/names.ts';
import { validateMounts } from '../storage/volume-mounts.ts';
import type { Volumes } from '../storage/volumes.ts';
import { hasAnyField, rareFields } from './rare-fields.ts';

const pullPolicies = ['Always', 'IfNotPresent', 'Never'];
const terminationMessagePolicies = ['File', 'FallbackToLogsOnError'];

export function validateContainers(spec: DeepReadonly<PodSpec>, volumes: Volumes, errors: ErrorList): void {
  const names = new Set<string>();
  const { containers = [] } = spec as Partial<DeepReadonly<PodSpec>>;
  if (containers.length === 0) errors.required('spec.containers');
  containers.forEach((container, i) => {
    const field = `spec.containers[${i}]`;
    const { lifecycle, livenessProbe, readinessProbe, startupProbe } = container;
    validateCommon(container, field, spec, volumes, errors);
    if (names.has(container.name)) errors.duplicate(`${field}.name`, container.name);
    names.add(container.name);
    if (lifecycle || livenessProbe || readinessProbe || startupProbe)
      rareFields().validateLifecycleAndProbes(container, field, spec, errors);
    if (container.restartPolicy !== undefined || container.restartPolicyRules)
      rareFields().validateRestart(container, field, errors);
  });
  if (containers.some(({ ports }) => ports))
    rareFields().validateHostPorts(containers, (i) => `spec.containers[${i}]`, errors);
  const validateOther = (container: DeepReadonly<Container>, field: string): void =>
    validateCommon(container, field, spec, volumes, errors);
  if (spec.initContainers) rareFields().validateInitContainers(spec, names, errors, validateOther);
  if (spec.ephemeralContainers) rareFields().validateEphemeral(spec, names, errors, validateOther);
}

// region: container
function validateCommon(
  container: DeepReadonly<Container>,
  field: string,
  spec: DeepReadonly<PodSpec>,
  volumes: Volumes,
  errors: ErrorList,
): void {
  const { name, image, terminationMessagePolicy, imagePullPolicy = '' } = container;
  const { ports = [], env, envFrom, resources, resizePolicy, securityContext } = container;
  if (!name) errors.required(`${field}.name`);
  else errors.allInvalid(`${field}.name`, name, dnsLabelErrors(name));
  if (!image) errors.required(`${field}.image`);
  if (!terminationMessagePolicies.includes(terminationMessagePolicy ?? '')) {
    errors.notSupported(
      `${field}.terminationMessagePolicy`,
      terminationMessagePolicy,
      terminationMessagePolicies,
    );
  }
  validatePorts(ports, `${field}.ports`, errors);
  if (env || envFrom) rareFields().validateEnvironment(container, field, errors);
  validateMounts(container, field, volumes, errors);
  if (!imagePullPolicy) errors.required(`${field}.imagePullPolicy`);
  else if (!pullPolicies.includes(imagePullPolicy))
    errors.notSupported(`${field}.imagePullPolicy`, imagePullPolicy, pullPolicies);
  if (hasAnyField(resources)) rareFields().validateContainerResources(container, field, spec, errors);
  if (resizePolicy)
    rareFields().validateResizePolicy(resizePolicy, `${field}.resizePolicy`, spec.restartPolicy, errors);
  if (securityContext)
    rareFields().validateSecurityContext(securityContext, `${field}.securityContext`, spec, errors);
}
// endregion

const validatePorts = (
  ports: readonly DeepReadonly<ContainerPort>[],
  field: string,
  errors: ErrorList,
): void => {
  if (ports.length > 0) rareFields().validatePorts(ports, field, errors);
};
