/**
 * Step 20, CreateContainer: prepares a container's config.json and writable layer.
 * Source: containerd 2.1, internal/cri/server/container_create.go.
 */
import { CriError, type CriRequest, type CriResponse } from '../api/types/cri-v1.ts';
import { millis } from '../sim/time.ts';
import type { RegistryImage } from './images/registry.ts';
import { containerSpec } from './spec/oci-spec.ts';
import { securedSpec } from './spec/security-context.ts';
import { identityOf, type Node, sandboxById, type Task } from './tasks/task.ts';

/** How long CreateContainer takes. This is the median on the real cluster that we recorded. */
const CREATE_CONTAINER_MICROS = millis(19);

export async function createContainer(
  node: Node,
  { podSandboxId, config }: CriRequest<'CreateContainer'>,
): Promise<CriResponse<'CreateContainer'>> {
  const { sim, emit, random, runc, images, tasks } = node;
  await sim.spend(CREATE_CONTAINER_MICROS);

  // 1. Find the sandbox and the image. Both should be on the node by now.
  const sandbox = sandboxById(node, podSandboxId);
  const image = images.find(config.image.image);
  if (!image) throw new CriError('NotFound', `failed to resolve image "${config.image.image}": not found`);

  // 2. Combine the image's settings, the kubelet's config and the sandbox's namespaces into config.json.
  const id = random.hex(64);
  const spec = containerSpec(id, config, { ...sandbox, pid: runc.pid(podSandboxId) }, image.settings);
  const task: Task = { id, sandbox, config, image, spec, createdAt: sim.now, state: 'CONTAINER_CREATED' };

  // 3. Apply the user, the capabilities, the seccomp profile and the limits.
  task.spec = await securedSpec(node, task);

  // 4. Put an empty writable layer on top of the image's layers, and remember the container.
  images.addSnapshot(id);
  tasks.set(id, task);
  emit('container.state', {
    ...identityOf(task),
    state: 'created',
    args: task.spec.process.args,
    image: summaryOf(image),
  });
  return { containerId: id };
}

const summaryOf = ({ settings: { entrypoint = [], cmd = [] }, layers }: RegistryImage) => ({
  entrypoint,
  cmd,
  layerBytes: layers.map(({ size }) => size),
});
