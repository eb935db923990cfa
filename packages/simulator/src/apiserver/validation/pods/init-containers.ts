/** Validates a Pod's init containers. Source: pkg/apis/core/validation/validation.go `validateInitContainers`. */

import type { Container, PodSpec } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { eachItem } from '../checks.ts';
import {
  requireRestartPolicyForRules,
  validateLifecycleAndProbes,
  validateRestart,
} from './container-fields.ts';
import { validateHostPorts } from './container-ports.ts';

const sidecarOnlyFields = ['lifecycle', 'livenessProbe', 'readinessProbe', 'startupProbe'] as const;

/** Validates the init containers, and adds their names to `names`, the set of container names in use. */
export function validateInitContainers(
  spec: DeepReadonly<PodSpec>,
  names: Set<string>,
  errors: ErrorList,
  validateCommon: (container: DeepReadonly<Container>, field: string) => void,
): void {
  eachItem(spec.initContainers, 'spec.initContainers', (container, field) => {
    validateCommon(container, field);
    // An init container's restart rules are only validated if it has a restart policy.
    if (container.restartPolicy === undefined) requireRestartPolicyForRules(container, field, errors);
    else validateRestart(container, field, errors);
    if (names.has(container.name)) errors.duplicate(`${field}.name`, container.name);
    else if (container.name) names.add(container.name);
    // Init containers run one at a time, so their host ports can't conflict with each other.
    validateHostPorts([container], () => 'spec.initContainers[0]', errors);
    const isSidecar = container.restartPolicy === 'Always';
    if (isSidecar) {
      validateLifecycleAndProbes(container, field, spec, errors);
    } else {
      const why = 'may not be set for init containers without restartPolicy=Always';
      for (const part of sidecarOnlyFields) if (container[part]) errors.forbidden(`${field}.${part}`, why);
    }
    eachItem(container.resizePolicy, `${field}.resizePolicy`, ({ restartPolicy }, at) => {
      if (isSidecar || restartPolicy !== 'RestartContainer') return;
      const why = "must not be set to 'RestartContainer' for non-sidecar initContainers";
      errors.invalid(`${at}.restartPolicy`, restartPolicy, why);
    });
  });
}
