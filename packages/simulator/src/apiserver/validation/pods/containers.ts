/**
 * Validates a Pod's containers.
 * Source: pkg/apis/core/validation/validation.go `validateContainers`, `validateInitContainers`.
 */

import type { Container, PodSpec } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsLabelErrors } from '../../../api/validation/names.ts';
import { validateMounts } from '../storage/volume-mounts.ts';
import type { Volumes } from '../storage/volumes.ts';
import {
  validateContainerResources,
  validateEphemeral,
  validateLifecycleAndProbes,
  validateRestart,
} from './container-fields.ts';
import { validateHostPorts, validatePorts } from './container-ports.ts';
import { validateEnvironment } from './environment.ts';
import { validateInitContainers } from './init-containers.ts';
import { validateResizePolicy } from './resources.ts';
import { validateSecurityContext } from './security-context.ts';

const pullPolicies = ['Always', 'IfNotPresent', 'Never'];
const terminationMessagePolicies = ['File', 'FallbackToLogsOnError'];

export function validateContainers(spec: DeepReadonly<PodSpec>, volumes: Volumes, errors: ErrorList): void {
  const names = new Set<string>();
  const { containers = [] } = spec as Partial<DeepReadonly<PodSpec>>;
  if (containers.length === 0) errors.required('spec.containers');
  containers.forEach((container, i) => {
    const field = `spec.containers[${i}]`;
    validateCommon(container, field, spec, volumes, errors);
    if (names.has(container.name)) errors.duplicate(`${field}.name`, container.name);
    names.add(container.name);
    validateLifecycleAndProbes(container, field, spec, errors);
    validateRestart(container, field, errors);
  });
  validateHostPorts(containers, (i) => `spec.containers[${i}]`, errors);
  const validateOther = (container: DeepReadonly<Container>, field: string): void =>
    validateCommon(container, field, spec, volumes, errors);
  validateInitContainers(spec, names, errors, validateOther);
  validateEphemeral(spec, names, errors, validateOther);
}

function validateCommon(
  container: DeepReadonly<Container>,
  field: string,
  spec: DeepReadonly<PodSpec>,
  volumes: Volumes,
  errors: ErrorList,
): void {
  const { name, image, terminationMessagePolicy, imagePullPolicy = '' } = container;
  const { ports = [], resizePolicy, securityContext } = container;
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
  validateEnvironment(container, field, errors);
  validateMounts(container, field, volumes, errors);
  if (!imagePullPolicy) errors.required(`${field}.imagePullPolicy`);
  else if (!pullPolicies.includes(imagePullPolicy))
    errors.notSupported(`${field}.imagePullPolicy`, imagePullPolicy, pullPolicies);
  validateContainerResources(container, field, spec, errors);
  if (resizePolicy) validateResizePolicy(resizePolicy, `${field}.resizePolicy`, spec.restartPolicy, errors);
  if (securityContext) validateSecurityContext(securityContext, `${field}.securityContext`, spec, errors);
}
