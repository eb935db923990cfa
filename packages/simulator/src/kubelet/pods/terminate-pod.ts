/**
 * Terminates a Pod: stops its containers and sandbox, unmounts its volumes, and reports its final status.
 * Source: pkg/kubelet/kubelet.go (`SyncTerminatingPod`, `SyncTerminatedPod`), status_manager.go
 * (`TerminatePod`), 1.36.4.
 */

import type { PodStatus } from '../../api/generated/core-v1.ts';
import { type DeepReadonly, deepCopy, objectKey } from '../../api/object.ts';
import { succeeds } from '../../api/status.ts';
import { isTokenVolume, tokenIn } from '../../api/token-volume.ts';
import { CriError } from '../../api/types/cri-v1.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { STEP } from '../../sim/step.ts';
import { RETRY_MICROS, retryDelay } from '../containers/start-failure.ts';
import { removeContainers, removeFromDisk } from '../node/garbage-collection.ts';
import { isConditionTrue, isTerminal, NO_TIMES } from '../status/pod-status.ts';
import { reportStatus } from '../status/report-status.ts';
import { retryMount } from '../volumes/mount-retries.ts';
import { checkObjectsWatched } from '../volumes/unwatched-volumes.ts';
import type { WorkerContext } from '../worker-context.ts';
import { killPod } from './kill-pod.ts';
import type { ManagedPod } from './managed-pod.ts';
import { podDirectory } from './pod-paths.ts';

export async function terminatePod(context: WorkerContext, worker: ManagedPod): Promise<void> {
  const { sim, emit, statuses, volumes, pleg, workers } = context;
  const { uid } = worker;
  const pod = objectKey(worker.pod);
  const isRemoved = !workers.has(uid);
  sim.step = STEP.syncPod;
  const { phase = 'Pending' } = statuses.get(worker.pod);
  emit('sync.started', { pod, updateType: isRemoved ? 'kill' : 'terminating', phase });
  if (phase === 'Running' && !volumes.mounted.has(uid)) remount(context, worker.pod);
  // Take a snapshot, because a sync ignores changes to the Pod that arrive while it runs.
  const podSnapshot = worker.allocation.pod;
  reportStatus(context, worker, podSnapshot);
  // Read this before stopping, because an init container that exits with 0 on SIGTERM would look complete.
  const wasInitialized = isConditionTrue(statuses.get(worker.pod), 'Initialized');
  const { metadata, spec } = worker.pod;
  const isEvicted = worker.ending?.reason === 'Evicted';
  const asked = metadata.deletionGracePeriodSeconds ?? spec.terminationGracePeriodSeconds ?? 30;
  const graceSeconds = worker.ending?.graceSeconds ?? Math.max(1, isRemoved ? 0 : asked);
  await stop(context, worker.pod, graceSeconds, isEvicted);
  worker.probes.stop();
  sim.step = STEP.statusPatch;
  reportStatus(context, worker, podSnapshot, true);
  const { generation } = worker.pod.metadata;
  sim.step = STEP.syncPod;
  emit('sync.finished', { pod });

  await pleg.waitForNewerThan(sim.now);
  volumes.mounted.delete(uid);
  volumes.tokens.delete(uid);
  emit('volume.unmounted', { pod }, { aside: true });
  removeFromDisk(context, podDirectory(worker.pod));
  sim.step = STEP.statusPatch;
  worker.finished = true;
  const final = finalStatus(statuses.get(worker.pod), wasInitialized);
  if (generation && generation !== podSnapshot.metadata.generation)
    for (const part of [final, ...(final.conditions ?? [])])
      if (part.observedGeneration === podSnapshot.metadata.generation) part.observedGeneration = generation;
  if (workers.has(uid)) statuses.set(worker.pod, final, true);
  else statuses.forget(uid);
  // A pod that has ended by itself keeps its containers, and with them their logs.
  if (worker.pod.metadata.deletionTimestamp || isEvicted)
    await removeContainers(context, pleg.status(uid).containers);
}

/**
 * Sets up a terminating Pod's volumes again after a kubelet restart, in the background. The token volume may
 * fail, because the kubelet doesn't watch a terminating Pod's ConfigMaps. That doesn't delay the termination.
 */
function remount(context: WorkerContext, pod: ReadonlyPod): void {
  const { sim, name, volumes } = context;
  const { uid = '' } = pod.metadata;
  volumes.mounted.set(uid, new Set());
  const volume = pod.spec.volumes?.find(isTokenVolume);
  const token = tokenIn(pod.spec.volumes);
  if (!volume || !token) return;
  sim.spawn(`${name} volumes of ${objectKey(pod)}`, async () => {
    await succeeds(volumes.requestToken(pod, token));
    const isOver = (): boolean =>
      context.isStopped || isTerminal(context.statuses.get(pod).phase) || !volumes.mounted.has(uid);
    const attempt = async (): Promise<boolean> => isOver() || checkObjectsWatched(context, pod, volume);
    if (!(await attempt())) await retryMount(sim, attempt, isOver);
  });
}

/** Stops the Pod's containers and sandbox. If the runtime is down, it retries until the runtime is back. */
async function stop(
  context: WorkerContext,
  pod: ReadonlyPod,
  graceSeconds: number,
  isEvicted: boolean,
): Promise<void> {
  const { sim, pleg, events } = context;
  for (;;) {
    try {
      await killPod(context, pod, graceSeconds);
      // Remove an evicted Pod's exited containers now. A real kubelet may do so before it reports the status.
      const { containers } = pleg.status(pod.metadata.uid ?? '');
      const exited = containers.filter(({ state }) => state === 'CONTAINER_EXITED');
      if (isEvicted) await removeContainers(context, exited);
      if (await pleg.relist(pod.metadata.uid)) return;
    } catch (error) {
      if (!(error instanceof CriError)) throw error;
      events.record(pod, 'Warning', 'FailedKillPod', `error killing pod: ${error.message}`);
      await sim.sleep(retryDelay(context, RETRY_MICROS));
    }
    await pleg.waitForNewerThan(sim.now);
  }
}

/**
 * Returns the Pod's final status. A container that wasn't seen to exit is reported as terminated, unless it
 * was still waiting for an init container.
 */
function finalStatus(status: DeepReadonly<PodStatus>, wasInitialized: boolean): PodStatus {
  const final = deepCopy<PodStatus>(status);
  const { initContainerStatuses: init = [], containerStatuses = [] } = final;
  const reached = init.findLastIndex(({ state, lastState }) => !state?.waiting || lastState?.terminated);
  const begun = [...init.slice(0, Math.max(reached, 0) + 1), ...(wasInitialized ? containerStatuses : [])];
  for (const container of begun)
    if (!container.state?.terminated)
      container.state = {
        terminated: {
          exitCode: 137,
          reason: 'ContainerStatusUnknown',
          message: 'The container could not be located when the pod was terminated',
          ...NO_TIMES,
        },
      };
  if (!isTerminal(final.phase)) final.phase = 'Failed';
  return final;
}
