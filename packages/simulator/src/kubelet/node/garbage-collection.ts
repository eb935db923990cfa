/**
 * Removes old containers and sandboxes, and everything that's left of deleted Pods.
 * Source: pkg/kubelet/kuberuntime/kuberuntime_gc.go, kubelet_pods.go (`HandlePodCleanups`), 1.36.4.
 */

import type { Pod } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import { type ContainerStatus, CriError } from '../../api/types/cri-v1.ts';
import { baseName, makeDirectories, parentOf } from '../../linux/files.ts';
import type { DestroyCgroup } from '../../linux/pod-cgroups.ts';
import { STEP } from '../../sim/step.ts';
import { millis } from '../../sim/time.ts';
import { containersNamed } from '../status/status.ts';
import type { WorkerContext } from '../worker-context.ts';

/** How many containers of each name are kept: the newest, and one for `kubectl logs --previous`. */
const CONTAINERS_TO_KEEP = 2;
/**
 * The delay before destroying the cgroup of a Pod that was deleted while the kubelet was down. By then, its
 * first container has received the stop signal.
 */
const DESTROY_MICROS = millis(7);

/** Runs `work`, and ignores errors from the container runtime. The next periodic run tries again. */
export async function ignoreCriError(work: () => Promise<unknown>): Promise<void> {
  try {
    await work();
  } catch (error) {
    if (!(error instanceof CriError)) throw error;
  }
}

export async function removeContainers(
  context: WorkerContext,
  containers: readonly DeepReadonly<ContainerStatus>[],
): Promise<void> {
  for (const { id, logPath } of containers)
    await ignoreCriError(async () => {
      await context.sim.inStep(STEP.runc, () => context.cri.call('RemoveContainer', { containerId: id }));
      const { entries } = makeDirectories(context.disk, parentOf(logPath));
      // The names of rotated logs start with the log's name.
      for (const name of entries.keys()) if (name.startsWith(baseName(logPath))) entries.delete(name);
    });
}

export function removeFromDisk({ disk }: WorkerContext, path: string): void {
  makeDirectories(disk, parentOf(path)).entries.delete(baseName(path));
}

/** Whether a Pod has been deleted from the API server, and its worker has finished cleaning up. */
const isGone = ({ workers, volumes }: WorkerContext, uid: string): boolean =>
  !workers.has(uid) && !volumes.mounted.has(uid);

/** Rebuilds a deleted Pod's identity from the labels of one of its containers. */
function podOf(labels: Readonly<Record<string, string>>): Pod {
  const [name = '', namespace = '', uid = ''] = ['name', 'namespace', 'uid'].map(
    (field) => labels[`io.kubernetes.pod.${field}`],
  );
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace, uid },
    spec: { containers: [] },
    status: {},
  };
}

/**
 * Stops the containers of Pods that were deleted while the kubelet was down. A kubelet that has just started
 * also passes `destroyCgroup`, which kills the containers before they can shut down.
 */
export async function stopOrphans(context: WorkerContext, destroyCgroup?: DestroyCgroup): Promise<void> {
  const { sim, cri, pleg, events } = context;
  for (const [uid, { sandboxes, containers }] of [...pleg.cache])
    if (isGone(context, uid))
      await ignoreCriError(async () => {
        sim.step = STEP.runc;
        if (destroyCgroup)
          sim.spawn(`${context.name} cgroup of ${uid}`, async () => {
            await sim.sleep(DESTROY_MICROS);
            if (!context.isStopped) destroyCgroup(uid);
          });
        for (const { id, state, metadata, labels } of containers) {
          if (state !== 'CONTAINER_RUNNING') continue;
          const { name } = metadata;
          events.record(podOf(labels), 'Normal', 'Killing', `Stopping container ${name}`, name);
          await cri.call('StopContainer', { containerId: id, timeout: '2' });
        }
        sim.step = STEP.runPodSandbox;
        for (const { id, state } of sandboxes)
          if (state === 'SANDBOX_READY') await cri.call('StopPodSandbox', { podSandboxId: id });
      });
}

export async function collectGarbage(context: WorkerContext): Promise<void> {
  const { sim, cri, pleg, events, disk } = context;
  if (cri.refusal) return events.record(context.node, 'Warning', 'ContainerGCFailed', String(cri.refusal));
  await stopOrphans(context);
  for (const [uid, runtime] of [...pleg.cache]) {
    const isDeleted = isGone(context, uid);
    const old = runtime.containers.filter(
      (container) =>
        isDeleted ||
        containersNamed(runtime, container.metadata.name).slice(0, -CONTAINERS_TO_KEEP).includes(container),
    );
    await removeContainers(context, old);
    sim.step = STEP.runPodSandbox;
    for (const { id: podSandboxId } of isDeleted ? runtime.sandboxes : runtime.sandboxes.slice(0, -1))
      await ignoreCriError(async () => {
        const filter = { labelSelector: { 'io.kubernetes.pod.uid': uid } };
        const { containers } = await cri.poll('ListContainers', { filter });
        if (containers.some((container) => container.podSandboxId === podSandboxId)) return;
        await cri.call('StopPodSandbox', { podSandboxId });
        await cri.call('RemovePodSandbox', { podSandboxId });
      });
  }
  for (const uid of events.histories.keys()) if (uid && isGone(context, uid)) events.histories.delete(uid);
  for (const path of ['/var/lib/kubelet/pods', '/var/log/pods']) {
    const { entries } = makeDirectories(disk, path);
    for (const name of entries.keys())
      if (isGone(context, name.split('_').at(-1) ?? '')) entries.delete(name);
  }
}
