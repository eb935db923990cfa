/** Validates a resize of a running Pod. Source: pkg/apis/core/validation/validation.go `ValidatePodResize`. */

import type { Container, Pod, ResourceRequirements } from '../../../api/generated/core-v1.ts';
import { type DeepReadonly, deepEqual } from '../../../api/object.ts';
import { qosClass } from '../../../api/qos-class.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import type { ValidateUpdate } from '../checks.ts';
import { validatePodState } from './pod.ts';

const MIRROR = 'kubernetes.io/config.mirror';
const MUTABLE = 'only cpu and memory resources are mutable';

export const validateUpdate: ValidateUpdate<Pod> = (pod, old) => {
  const fatalErrors = new ErrorList();
  if (old.metadata.annotations?.[MIRROR] !== undefined)
    fatalErrors.forbidden('[]', 'static pods cannot be resized');
  else if (old.spec.os?.name === 'windows') fatalErrors.forbidden('[]', 'windows pods cannot be resized');
  if (fatalErrors.causes.length > 0) return fatalErrors.causes;
  const errors = validatePodState(pod);
  if ((old.status.qosClass ?? qosClass(old)) !== qosClass(pod)) {
    const why = 'Pod QOS Class may not change as a result of resizing';
    errors.invalid('spec', pod.status.qosClass, why);
  }
  const running = old.status.containerStatuses?.find(({ state }) => state?.running);
  if (running && !running.resources)
    errors.forbidden('spec', 'Pod running on node without support for resize');
  validatePodLevelResize(pod.spec.resources, old.spec.resources, errors);
  if (!validateOrder(pod, old, errors)) return errors.causes;
  for (const part of ['initContainers', 'containers'] as const) {
    pod.spec[part]?.forEach(({ resources }, i) => {
      const field = `spec.${part}[${i}].resources`;
      validateNoneRemoved(resources, old.spec[part]?.[i]?.resources, field, 'resource', errors);
    });
  }
  pod.spec.containers.forEach((container, i) => {
    if (!equalExceptCpuAndMemory(container, old.spec.containers[i])) errors.forbidden('spec', MUTABLE);
  });
  pod.spec.initContainers?.forEach((container, i) => {
    const before = old.spec.initContainers?.[i];
    const field = `spec.initContainers[${i}]`;
    if (!equalExceptCpuAndMemory(container, before))
      errors.forbidden(field, 'only cpu and memory resources for init or sidecar containers are mutable');
    const restarts = container.resizePolicy?.some(
      ({ restartPolicy }) => restartPolicy === 'RestartContainer',
    );
    if (restarts && container.restartPolicy !== 'Always' && !deepEqual(container, before)) {
      const why = 'non-sidecar init containers with a resize policy of RestartContainer cannot be resized';
      errors.forbidden(field, why);
    }
  });
  return errors.causes;
};

type Requirements = DeepReadonly<ResourceRequirements> | undefined;

function validatePodLevelResize(now: Requirements, before: Requirements, errors: ErrorList): void {
  if (!before && !now) return;
  if (before && !now) return errors.forbidden('spec.resources', 'pod-level resources cannot be removed');
  validateNoneRemoved(now, before, 'spec.resources', 'pod-level resource', errors);
  if (!deepEqual(nonResizableResources(now), nonResizableResources(before)))
    errors.forbidden('spec', `${MUTABLE} at pod-level`);
}

/** Rejects a resize that removes a request or a limit. */
function validateNoneRemoved(
  now: Requirements,
  before: Requirements,
  field: string,
  what: string,
  errors: ErrorList,
): void {
  for (const part of ['requests', 'limits'] as const) {
    const removed = Object.keys(before?.[part] ?? {}).some((name) => now?.[part]?.[name] === undefined);
    if (removed) errors.forbidden(`${field}.${part}`, `${what} ${part} cannot be removed`);
  }
}

function validateOrder(pod: DeepReadonly<Pod>, old: DeepReadonly<Pod>, errors: ErrorList): boolean {
  const before = errors.causes.length;
  for (const part of ['containers', 'initContainers'] as const) {
    const [now, then] = [pod.spec[part] ?? [], old.spec[part] ?? []];
    if (now.length !== then.length)
      errors.forbidden(`spec.${part}`, `${part} may not be added or removed on resize`);
    else
      then.forEach(({ name }, i) => {
        if (now[i]?.name !== name)
          errors.forbidden(`spec.${part}[${i}].name`, `${part} may not be renamed or reordered on resize`);
      });
  }
  return errors.causes.length === before;
}

function equalExceptCpuAndMemory(
  now: DeepReadonly<Container>,
  before: DeepReadonly<Container> | undefined,
): boolean {
  const bare = ({ resources, ...rest }: DeepReadonly<Container>): unknown => [
    rest,
    nonResizableResources(resources),
  ];
  return before !== undefined && deepEqual(bare(now), bare(before));
}

/** Returns the requests and limits that a resize can't change: all except cpu and memory. */
function nonResizableResources(requirements: Requirements): unknown {
  const without = (list: Readonly<Record<string, string>> = {}): unknown =>
    Object.entries(list).filter(([name]) => name !== 'cpu' && name !== 'memory');
  return [without(requirements?.limits), without(requirements?.requests)];
}
