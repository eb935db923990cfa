/**
 * Step 16, SyncPod: makes what's running on the node match a Pod's spec.
 * pod-worker.ts calls SyncPod when the Pod arrives, and again whenever something changes.
 * Source: pkg/kubelet/kubelet.go and kuberuntime/kuberuntime_manager.go (`SyncPod` in both), 1.36.4.
 */

import type { PodSandboxConfig } from '../api/types/cri-v1.ts';
import type { ReadonlyContainer, ReadonlyPod } from '../plugin-api/scheduling/readonly-pod.ts';
import { STEP } from '../sim/step.ts';
import { millis } from '../sim/time.ts';
import { generateContainerConfig } from './containers/container-config.ts';
import { StartError } from './containers/start-error.ts';
import { removeSuperseded } from './node/superseded-containers.ts';
import { checkActiveDeadline } from './pods/active-deadline.ts';
import { admitPod } from './pods/admission.ts';
import type { ManagedPod } from './pods/managed-pod.ts';
import { computePodActions } from './pods/pod-actions.ts';
import { generateSandboxConfig } from './pods/sandbox-config.ts';
import { isConditionTrue } from './status/pod-status.ts';
import { dropStaleAddress, reportSandboxReady, reportStatus } from './status/report-status.ts';
import { readySandbox } from './status/status.ts';
import type { WorkerContext } from './worker-context.ts';

/** How long the kubelet takes between pulling an image and calling CreateContainer. */
const CREATE_CONTAINER_MICROS = millis(4);

/**
 * Makes a Pod's containers match its spec, and returns whether anything changed on the node.
 * If this function throws a StartError or CriError, the Pod's worker retries.
 */
export async function syncPod(
  kubelet: WorkerContext,
  worker: ManagedPod,
  isFirst: boolean,
): Promise<boolean> {
  const { sim, pleg, statuses, volumes } = kubelet;
  const { allocation, probes, failures } = worker;
  const runtime = pleg.status(worker.uid);

  // 1. Check that a new Pod fits on this node. If a Pod was resized, check that the new size fits.
  if (isFirst && !worker.pod.status.startTime) await admitPod(kubelet, allocation.pod);
  if (isFirst) dropStaleAddress(kubelet, allocation.pod);
  allocation.update();

  // 2. Check `activeDeadlineSeconds`, and report the current status. If the Pod was rejected or has ended,
  // tell the worker to terminate the Pod.
  checkActiveDeadline(kubelet, worker);
  const { pod } = allocation;
  if (reportStatus(kubelet, worker, pod)) worker.update('kill');
  removeSuperseded(kubelet, pleg.status(worker.uid));
  if (worker.terminating) return false;

  // 3. Check the network, volumes and pull secrets. Set up the probes, which stay idle until containers run.
  await failures.requireNetwork();
  await volumes.waitForMounts(pod, () => worker.terminating);
  if (worker.terminating) return false;
  if (pod.spec.imagePullSecrets)
    await (await sim.load(() => import('./images/pull-credentials.ts'))).checkPullSecrets(kubelet, pod);
  await probes.start();

  // 4. Note the restart count (`attempt`) that each container would get. Decide what to stop and start.
  for (const { metadata } of runtime.containers)
    worker.nextAttempts.set(metadata.name, (metadata.attempt ?? 0) + 1);
  if (isConditionTrue(statuses.get(pod), 'AllContainersRestarting')) {
    const { removeAllContainers } = await sim.load(() => import('./pods/start-over.ts'));
    await removeAllContainers(kubelet, pod, runtime);
    worker.update('update');
    return true;
  }
  const { kill, start } = computePodActions(
    allocation.pod,
    runtime,
    probes,
    allocation.containersToRestart(),
  );
  if (kill === 'pod') {
    const { killSandbox } = await sim.load(() => import('./pods/start-over.ts'));
    await killSandbox(kubelet, pod, runtime, start.length > 0);
  } else if (kill.length > 0) {
    const { killContainer } = await sim.load(() => import('./pods/kill-pod.ts'));
    for (const each of kill) await killContainer(kubelet, pod, { ...each, name: each.container.name });
  }
  const isResized = kill !== 'pod' && (await allocation.actuate(runtime, start));
  if (start.length === 0) return kill === 'pod' || kill.length > 0 || isResized;

  // 5. Create the sandbox, unless the Pod has one.
  const ready = readySandbox(runtime);
  const last = runtime.sandboxes.at(-1);
  const attempt = (last?.metadata.attempt ?? 0) + (last && !ready ? 1 : 0);
  const config = generateSandboxConfig(kubelet, pod, worker.firstSeen, attempt);
  const id = ready?.id ?? (await createPodSandbox(kubelet, worker, config));

  // 6. Start the containers in order. If a container fails to start, the next one is still tried.
  for (const container of start) {
    try {
      failures.beforeStart(container, runtime);
      await startContainer(kubelet, worker, pod, container, { id, config });
    } catch (error) {
      failures.startFailed(container, error);
    }
  }
  failures.throwIfAny();
  return true;
}

/** Asks the runtime for a sandbox, and returns the sandbox's id. See textbook steps 17 and 18. */
async function createPodSandbox(
  kubelet: WorkerContext,
  worker: ManagedPod,
  config: PodSandboxConfig,
): Promise<string> {
  const { sim, cri, pleg } = kubelet;
  sim.step = STEP.runPodSandbox;
  try {
    const { resourceClaims, setHostnameAsFQDN, dnsConfig, runtimeClassName } = worker.pod.spec;
    const checks =
      (resourceClaims || setHostnameAsFQDN || dnsConfig || runtimeClassName) &&
      (await sim.load(() => import('./pods/sandbox-requirements.ts')));
    const request = checks ? await checks.buildSandboxRequest(kubelet, worker.pod, config) : { config };
    const { podSandboxId } = await cri.call('RunPodSandbox', request);
    const { status } = await cri.call('PodSandboxStatus', { podSandboxId });
    // Cache the new sandbox now. The containers need its IP before the kubelet next polls the runtime.
    pleg.cache.set(worker.uid, { ...pleg.status(worker.uid), sandboxes: [status] });
    reportSandboxReady(kubelet, worker.pod);
    return podSandboxId;
  } catch (error) {
    worker.failures.sandboxFailed(error);
    throw error;
  }
}

/** Pulls the image, creates and starts the container, and runs postStart. See textbook steps 19 to 21. */
async function startContainer(
  kubelet: WorkerContext,
  worker: ManagedPod,
  pod: ReadonlyPod,
  container: ReadonlyContainer,
  sandbox: { readonly id: string; readonly config: PodSandboxConfig },
): Promise<void> {
  const { sim, cri, events, images } = kubelet;
  const { name } = container;
  sim.step = STEP.imagePull;
  const imageRef = await images.ensure(worker, container, sandbox.config);
  const { image } = await cri.call('ImageStatus', { image: { image: container.image ?? '' } });
  if (container.securityContext?.runAsNonRoot ?? pod.spec.securityContext?.runAsNonRoot)
    (await sim.load(() => import('./containers/run-as-non-root.ts'))).verifyRunAsNonRoot(
      sim,
      pod,
      container,
      image,
    );
  await sim.sleep(CREATE_CONTAINER_MICROS);

  sim.step = STEP.createContainer;
  const config = await generateContainerConfig(
    kubelet,
    pod,
    container,
    imageRef,
    worker.nextAttempts.get(name) ?? 0,
  );
  const request = { podSandboxId: sandbox.id, config, sandboxConfig: sandbox.config };
  const { containerId } = await cri.call('CreateContainer', request);
  events.record(pod, 'Normal', 'Created', 'Container created', name);

  sim.step = STEP.runc;
  await cri.call('StartContainer', { containerId });
  events.record(pod, 'Normal', 'Started', 'Container started', name);

  const handler = container.lifecycle?.postStart;
  if (!handler) return;
  const { runHook } = await sim.load(() => import('./containers/lifecycle-hooks.ts'));
  const failure = await runHook(kubelet, { pod, container, containerId, handler });
  if (failure === undefined) return;
  events.record(pod, 'Warning', 'FailedPostStartHook', 'PostStartHook failed', name);
  const { killContainer } = await sim.load(() => import('./pods/kill-pod.ts'));
  await killContainer(kubelet, pod, { id: containerId, name, message: 'FailedPostStartHook' });
  throw new StartError('PostStartHookError', failure);
}
