/**
 * Enforces `runAsNonRoot`. The kubelet doesn't start a container that would run as root, or whose user it can't
 * verify.
 * Source: pkg/kubelet/kuberuntime/security_context_others.go (`verifyRunAsNonRoot`), 1.36.4.
 */

import type { DeepReadonly } from '../../api/object.ts';
import type { Image } from '../../api/types/cri-v1.ts';
import type { ReadonlyContainer, ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { notesOf } from '../../sim/notes.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { standInsOf } from '../../sim/stand-ins.ts';
import { StartError } from './start-error.ts';

/** Throws a StartError if the container violates `runAsNonRoot`. */
export function verifyRunAsNonRoot(
  sim: Simulation,
  ...[pod, container, image]: Parameters<typeof runAsNonRootError>
): void {
  const objection = runAsNonRootError(pod, container, image);
  if (!objection) return;
  if (objection.includes('image will run as root') && !standInsOf(sim).knowsUserOf?.(container.image ?? ''))
    notesOf(sim).add(
      `The stand-in for ${container.image} runs as root, so runAsNonRoot stops it. The real image may have another user. To start it here, set runAsUser.`,
    );
  throw new StartError('CreateContainerConfigError', objection);
}

/** Returns the error message if the container violates `runAsNonRoot`, or else undefined. */
export function runAsNonRootError(
  pod: ReadonlyPod,
  container: ReadonlyContainer,
  image: DeepReadonly<Image> | undefined,
): string | undefined {
  const { runAsNonRoot, runAsUser } = { ...pod.spec.securityContext, ...container.securityContext };
  if (!runAsNonRoot) return undefined;
  const { name, namespace, uid } = pod.metadata;
  const which = `(pod: "${name}_${namespace}(${uid})", container: ${container.name})`;
  if (runAsUser !== undefined)
    return runAsUser === 0 ? `container's runAsUser breaks non-root policy ${which}` : undefined;
  if (image?.username !== undefined)
    return `container has runAsNonRoot and image has non-numeric user (${image.username}), cannot verify user is non-root ${which}`;
  return Number(image?.uid?.value ?? 0) === 0
    ? `container has runAsNonRoot and image will run as root ${which}`
    : undefined;
}
