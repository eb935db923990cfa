/**
 * Works out which containers a sync has to stop and start. These functions are pure.
 * Source: kuberuntime_manager.go (`computePodActions`), 1.36.4.
 */

import { fullImageName } from '../../api/image-reference.ts';
import type { ReadonlyContainer, ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { computeInitContainerActions } from '../containers/init-containers.ts';
import { latestStatusOf, needsStart, policyOf } from '../containers/restart-rules.ts';
import { longRunningContainers } from '../containers/sidecars.ts';
import type { Probes } from '../prober/probes.ts';
import { type RuntimeStatus, readySandbox } from '../status/status.ts';

interface Kill {
  readonly container: ReadonlyContainer;
  readonly id: string;
  readonly message: string;
  /** Overrides the Pod's grace period. */
  readonly graceSeconds?: number | undefined;
  readonly restart: boolean;
}

export interface PodActions {
  /** The containers to stop. The value `'pod'` means all containers and the sandbox. */
  readonly kill: 'pod' | readonly Kill[];
  readonly start: readonly ReadonlyContainer[];
}

const STOP_POD: PodActions = { kill: 'pod', start: [] };

/** Decides which containers to start and which to kill. Those in `resized` must restart to be resized. */
export function computePodActions(
  pod: ReadonlyPod,
  runtime: RuntimeStatus,
  probes: Probes,
  resized: readonly string[],
): PodActions {
  if (!readySandbox(runtime)) return withNewSandbox(pod, runtime);
  const { containers, ephemeralContainers = [] } = pod.spec;
  const init = computeInitContainerActions(pod, runtime, (container) =>
    probes.passes(container, `containerd://${latestStatusOf(runtime, container)?.id}`, 'startup'),
  );
  if (init.state === 'failed') return STOP_POD;
  const kill = longRunningContainers(pod).flatMap(
    (container) => reasonToKill(pod, container, runtime, probes, resized) ?? [],
  );
  const killOf = (container: ReadonlyContainer) => kill.find((each) => each.container === container);
  const due = containers.filter(
    (container) => killOf(container)?.restart ?? needsStart(pod, container, runtime),
  );
  const isKept = (container: ReadonlyContainer) =>
    !killOf(container) && latestStatusOf(runtime, container)?.state === 'CONTAINER_RUNNING';
  if (init.state === 'done' && due.length === 0 && !containers.some(isKept)) return STOP_POD;
  return {
    kill,
    start: [
      // Start an ephemeral container only if it has never run.
      ...(ephemeralContainers as readonly ReadonlyContainer[]).filter(
        (container) => !latestStatusOf(runtime, container),
      ),
      ...(pod.spec.initContainers ?? []).filter(
        (container) => killOf(container) || init.start.includes(container),
      ),
      ...(init.state === 'done' ? due : []),
    ],
  };
}

/**
 * Returns the actions for a Pod without a ready sandbox. In a new one, it starts over with its first init
 * container.
 */
function withNewSandbox(pod: ReadonlyPod, runtime: RuntimeStatus): PodActions {
  const { restartPolicy, containers, initContainers: [first] = [] } = pod.spec;
  const left = containers.filter(
    (container) =>
      policyOf(pod, container) !== 'OnFailure' || latestStatusOf(runtime, container)?.exitCode !== 0,
  );
  if (left.length === 0 || (restartPolicy === 'Never' && runtime.containers.length > 0)) return STOP_POD;
  return { kill: runtime.sandboxes.length > 0 ? 'pod' : [], start: first ? [first] : left };
}

function reasonToKill(
  pod: ReadonlyPod,
  container: ReadonlyContainer,
  runtime: RuntimeStatus,
  probes: Probes,
  resized: readonly string[],
): Kill | undefined {
  const newest = latestStatusOf(runtime, container);
  if (newest?.state !== 'CONTAINER_RUNNING') return undefined;
  const { id } = newest;
  const { name, image = '' } = container;
  const [, digest] = image.split('@');
  const isChanged = digest ? !newest.imageRef.endsWith(digest) : fullImageName(image) !== newest.image.image;
  const failed = isChanged ? undefined : probes.failedProbe(`containerd://${id}`);
  if (!isChanged && !failed)
    return resized.includes(name)
      ? { container, id, message: `Container ${name} resize requires restart`, restart: true }
      : undefined;
  const restart = isChanged || policyOf(pod, container) !== 'Never';
  const why = failed ? `failed ${failed} probe` : 'definition changed';
  const message = pod.spec.containers.includes(container)
    ? `Container ${name} ${why}${restart ? ', will be restarted' : ''}`
    : `Init container ${name} ${why}`;
  return {
    container,
    id,
    message,
    restart,
    graceSeconds: failed && container[`${failed}Probe`]?.terminationGracePeriodSeconds,
  };
}
