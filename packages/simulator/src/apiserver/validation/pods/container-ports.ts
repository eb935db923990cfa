/**
 * Validates the ports of containers.
 * Source: pkg/apis/core/validation/validation.go `validateContainerPorts`, `checkHostPortConflicts`.
 */

import type { Container, ContainerPort } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { portNameErrors } from '../../../api/validation/text-formats.ts';
import { type Check, eachItem, requireUnique } from '../checks.ts';

const protocols = ['SCTP', 'TCP', 'UDP'];

export const validatePorts: Check<ContainerPort[]> = (ports, field, errors) => {
  const names = new Set<string>();
  eachItem(ports, field, ({ name, containerPort, hostPort, protocol = '' }, at) => {
    if (name) {
      const messages = portNameErrors(name);
      errors.allInvalid(`${at}.name`, name, messages);
      if (messages.length === 0 && names.has(name)) errors.duplicate(`${at}.name`, name);
      names.add(name);
    }
    if (!containerPort) errors.required(`${at}.containerPort`);
    else errors.range(`${at}.containerPort`, containerPort, 1, 65_535);
    if (hostPort) errors.range(`${at}.hostPort`, hostPort, 1, 65_535);
    errors.oneOf(`${at}.protocol`, protocol, protocols);
  });
};

/** Checks that no two containers use the same host port. */
export function validateHostPorts(
  containers: readonly DeepReadonly<Container>[],
  fieldOf: (index: number) => string,
  errors: ErrorList,
): void {
  const taken = new Set<string>();
  containers.forEach(({ ports = [] }, index) => {
    eachItem(ports, `${fieldOf(index)}.ports`, ({ hostPort, protocol, hostIP = '' }, at) => {
      if (!hostPort) return;
      const key = `${protocol}/${hostIP}/${hostPort}`;
      requireUnique(`${at}.hostPort`, key, taken, errors);
    });
  });
}
