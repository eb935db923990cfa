/**
 * Decides whether a container that has exited is restarted. These functions are pure.
 * Source: pkg/api/v1/pod/util.go (`ContainerShouldRestart`).
 */

import type { DeepReadonly } from '../../api/object.ts';
import type { ContainerStatus } from '../../api/types/cri-v1.ts';
import type { ReadonlyContainer, ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { containersNamed, type RuntimeStatus } from '../status/status.ts';

export const latestStatusOf = (
  runtime: RuntimeStatus,
  { name }: Pick<ReadonlyContainer, 'name'>,
): DeepReadonly<ContainerStatus> | undefined => containersNamed(runtime, name).at(-1);

/** The init containers and regular containers, but not the ephemeral ones. */
export const containersOf = ({ spec }: ReadonlyPod): ReadonlyContainer[] => [
  ...(spec.initContainers ?? []),
  ...spec.containers,
];

export const policyOf = ({ spec }: ReadonlyPod, container: ReadonlyContainer): string =>
  container.restartPolicy ?? spec.restartPolicy ?? 'Always';

/** The action of the first rule that matches this exit code. */
const actionFor = ({ restartPolicyRules = [] }: ReadonlyContainer, exitCode: number): string | undefined =>
  restartPolicyRules.find(
    ({ exitCodes }) => (exitCodes?.values ?? []).includes(exitCode) === (exitCodes?.operator === 'In'),
  )?.action;

/**
 * Whether to restart a container that has exited. A match in its `restartPolicyRules` means yes. Otherwise
 * the container's `restartPolicy` decides, or the Pod's if the container has none.
 */
export function shouldRestart(pod: ReadonlyPod, container: ReadonlyContainer, exitCode: number): boolean {
  const policy = policyOf(pod, container);
  return (
    actionFor(container, exitCode) !== undefined ||
    policy === 'Always' ||
    (policy === 'OnFailure' && exitCode !== 0)
  );
}

/** Whether the container has to be started or restarted. */
export function needsStart(pod: ReadonlyPod, container: ReadonlyContainer, runtime: RuntimeStatus): boolean {
  const { state, exitCode = 0 } = latestStatusOf(runtime, container) ?? {};
  return state === 'CONTAINER_EXITED'
    ? shouldRestart(pod, container, exitCode)
    : state !== 'CONTAINER_RUNNING';
}

export const mayRestartAll = (pod: ReadonlyPod): boolean =>
  containersOf(pod).some(({ restartPolicyRules }) =>
    restartPolicyRules?.some(({ action }) => action === 'RestartAllContainers'),
  );

/** Whether any container in the Pod has exited with a code that triggers a `RestartAllContainers` rule. */
export const mustRestartAll = (pod: ReadonlyPod, runtime: RuntimeStatus): boolean =>
  containersOf(pod).some((container) => {
    const { state, exitCode = 0 } = latestStatusOf(runtime, container) ?? {};
    return state === 'CONTAINER_EXITED' && actionFor(container, exitCode) === 'RestartAllContainers';
  });
