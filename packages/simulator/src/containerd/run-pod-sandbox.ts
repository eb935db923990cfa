/**
 * Step 17, RunPodSandbox: creates the Linux namespaces that a Pod's containers share. containerd creates the
 * network namespace, and CNI connects it. Then runc starts `pause`, a process that keeps the namespaces alive.
 * Source: containerd 2.1, internal/cri/server/sandbox_run.go; a recording of a real node (recordings/story/nginx.json).
 */

import { deepFreeze } from '../api/object.ts';
import { CriError, type CriRequest, type CriResponse } from '../api/types/cri-v1.ts';
import type { SandboxNetwork } from '../cni/cni.ts';
import type { PortMapping } from '../cni/plugin.ts';
import { podMemoryLimit } from '../linux/pod-cgroups.ts';
import type { OciSpec } from '../runc/oci-spec.ts';
import { STEP } from '../sim/step.ts';
import { millis } from '../sim/time.ts';
import type { RegistryImage } from './images/registry.ts';
import { pullImage } from './pull-image.ts';
import { bundleOf, PAUSE_IMAGE, sandboxSpec } from './spec/oci-spec.ts';
import { securedSandboxSpec } from './spec/sandbox-spec.ts';
import { IDLE_BYTES, type Node, nodeNameOf, podKey, type SandboxConfig } from './tasks/task.ts';

/** containerd's share of a sandbox's start time (real median: 163 ms). Network setup and runc add the rest. */
const NETNS_MICROS = millis(7);
const SNAPSHOT_MICROS = millis(22);
const SHIM_MICROS = millis(44);
const SANDBOX_DONE_MICROS = millis(4);

export async function runPodSandbox(
  node: Node,
  { config, runtimeHandler = 'runc' }: CriRequest<'RunPodSandbox'>,
): Promise<CriResponse<'RunPodSandbox'>> {
  const { sim, emit, random, cni, runc, images, sandboxes } = node;
  const id = random.hex(64);
  if (runtimeHandler !== 'runc') throw noSuchRuntime(id, runtimeHandler);
  const network: SandboxNetwork | undefined =
    config.linux.securityContext.namespaceOptions.network === 'NODE'
      ? undefined
      : {
          id,
          netns: `/var/run/netns/cni-${random.uuid()}`,
          pod: config.metadata,
          portMappings: portsForCni(config),
        };
  let image: RegistryImage;
  let spec: OciSpec;
  try {
    // 1. Create the network namespace, and let CNI connect it. A Pod with hostNetwork skips this.
    if (network) {
      await sim.spend(NETNS_MICROS);
      emit('namespace.created', { path: network.netns });
      network.result = await sim.inStep(STEP.cniAdd, () => cni.add(network));
    }
    // 2. Get the `pause` image. Build the sandbox's config.json.
    image = images.find(PAUSE_IMAGE) ?? (await pullImage(images, PAUSE_IMAGE));
    spec = securedSandboxSpec(id, sandboxSpec(id, config, image.settings, network?.netns), config);
    await checkConfig(node, id, spec, config);
  } catch (error) {
    throw await abandon(node, network, error);
  }
  // 3. Add a root filesystem (snapshot) and a parent process (shim), then start the idle `pause` process.
  images.addSnapshot(id);
  await sim.spend(SNAPSHOT_MICROS);
  await sim.spend(SHIM_MICROS);
  await runc.create(id, bundleOf(id), deepFreeze(spec));
  const createdAt = sim.now;
  await runc.start(id);
  await sim.spend(SANDBOX_DONE_MICROS);
  sandboxes.set(id, { id, config, image, spec, network, createdAt, state: 'SANDBOX_READY' });
  emit('container.state', { pod: podKey(config), container: 'pause', id, state: 'running' });
  return { podSandboxId: id };
}

/** The error for a RuntimeClass that names a runtime other than runc, such as gVisor. */
const noSuchRuntime = (id: string, handler: string): CriError =>
  new CriError(
    'Unknown',
    `unable to get OCI runtime for sandbox "${id}": no runtime for "${handler}" is configured`,
  );

const portsForCni = ({ portMappings }: SandboxConfig): PortMapping[] | undefined =>
  portMappings?.map(({ hostPort, containerPort, protocol, hostIp = '' }) => ({
    HostPort: hostPort,
    ContainerPort: containerPort,
    Protocol: protocol.toLowerCase(),
    HostIP: hostIp,
  }));

/** Rejects with a CriError if the Pod's memory limit is too low even for `pause`, or if a sysctl's value is invalid. */
async function checkConfig(node: Node, id: string, spec: OciSpec, config: SandboxConfig): Promise<void> {
  const hasMemory = podMemoryLimit(node.sim, nodeNameOf(node), config.linux.cgroupParent) >= IDLE_BYTES;
  if (hasMemory && !config.linux.sysctls) return;
  const { checkSandbox } = await node.sim.load(() => import('./tasks/failed-sandbox.ts'));
  await checkSandbox(node, id, spec, hasMemory);
}

/** Releases the network of a sandbox that failed, and returns the error for the kubelet. */
async function abandon(node: Node, network: SandboxNetwork | undefined, error: unknown): Promise<CriError> {
  const { sim, cni } = node;
  if (network) {
    const { id } = network;
    const { forgetNetwork, removeNetwork } = await sim.load(() => import('../cni/remove.ts'));
    // If a CNI plugin also fails during the cleanup, remove the network namespace without the plugins.
    await sim.inStep(STEP.cniAdd, () => removeNetwork(cni, network)).catch(() => forgetNetwork(cni, id));
  }
  if (error instanceof CriError && error.message.startsWith('failed to start sandbox')) return error;
  if (error instanceof CriError)
    return new CriError(
      error.code,
      `failed to get sandbox image "${PAUSE_IMAGE}": failed to pull image "${PAUSE_IMAGE}": ${error.message}`,
    );
  const { message } = error as Error;
  return new CriError('Unknown', `failed to setup network for sandbox "${network?.id}": ${message}`);
}
