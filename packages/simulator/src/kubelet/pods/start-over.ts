/**
 * Stops and removes a Pod's containers, so that the Pod can start over. Source: kuberuntime_manager.go
 * (`SyncPod`), 1.36.4.
 */

import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { containersOf } from '../containers/restart-rules.ts';
import { isSidecar } from '../containers/sidecars.ts';
import { removeContainers } from '../node/garbage-collection.ts';
import { containersNamed, type RuntimeStatus } from '../status/status.ts';
import type { WorkerContext } from '../worker-context.ts';
import { killContainer, killPod } from './kill-pod.ts';

/** Stops all containers and the sandbox. If the Pod gets a new sandbox, its init containers have to run again. */
export async function killSandbox(
  kubelet: WorkerContext,
  pod: ReadonlyPod,
  runtime: RuntimeStatus,
  isReplaced: boolean,
): Promise<void> {
  const { initContainers = [] } = pod.spec;
  if (isReplaced) {
    const message = 'Pod sandbox changed, it will be killed and re-created.';
    kubelet.events.record(pod, 'Normal', 'SandboxChanged', message);
  }
  await killPod(kubelet, pod);
  // Poll the runtime now, so that the kubelet sees each sidecar's exit before the container is removed.
  if (initContainers.some(isSidecar)) await kubelet.pleg.relist(pod.metadata.uid);
  if (isReplaced)
    for (const { name } of initContainers) await removeContainers(kubelet, containersNamed(runtime, name));
}

/** Carries out the restart rule RestartAllContainers. The sandbox and the volumes stay. */
export async function removeAllContainers(
  kubelet: WorkerContext,
  pod: ReadonlyPod,
  runtime: RuntimeStatus,
): Promise<void> {
  for (const { name } of containersOf(pod).reverse())
    for (const { id, state } of containersNamed(runtime, name)) {
      if (state === 'CONTAINER_RUNNING') {
        await killContainer(kubelet, pod, { id, name, message: 'killing', graceSeconds: 0 });
        await kubelet.pleg.relist(pod.metadata.uid);
      }
      await kubelet.cri.call('RemoveContainer', { containerId: id });
    }
}
