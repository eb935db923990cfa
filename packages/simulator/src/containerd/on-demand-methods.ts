/** The CRI methods that stop, remove or inspect something. They load on first use. */

import type { CriMethod, CriRequest, CriResponse } from '../api/types/cri-v1.ts';
import { loggedContainers } from '../linux/log-files.ts';
import { update } from '../runc/rare-commands.ts';
import { EPOCH_SECONDS, millis, seconds } from '../sim/time.ts';
import { limitsOf } from './spec/resources.ts';
import { killContainer, stopContainer, stopSandbox } from './tasks/stop-containers.ts';
import { IDLE_BYTES, type Node, sandboxById, taskById, tasksIn } from './tasks/task.ts';

type Method<M extends CriMethod> = (node: Node, request: CriRequest<M>) => Promise<CriResponse<M>>;

const STATUS_MICROS = millis(1);
const REMOVE_MICROS = millis(5);

export const StopPodSandbox: Method<'StopPodSandbox'> = async (node, { podSandboxId }) => {
  const sandbox = node.sandboxes.get(podSandboxId);
  if (sandbox) await stopSandbox(node, sandbox);
  return {};
};

export const RemovePodSandbox: Method<'RemovePodSandbox'> = async (node, { podSandboxId }) => {
  const sandbox = node.sandboxes.get(podSandboxId);
  if (!sandbox) return {};
  await stopSandbox(node, sandbox);
  await node.sim.sleep(REMOVE_MICROS);
  for (const { id } of tasksIn(node, sandbox)) await RemoveContainer(node, { containerId: id });
  node.sandboxes.delete(podSandboxId);
  node.images.snapshots.delete(podSandboxId);
  return {};
};

export const StopContainer: Method<'StopContainer'> = async (node, { containerId, timeout }) => {
  const task = node.tasks.get(containerId);
  if (task) await stopContainer(node, task, seconds(Number(timeout)));
  return {};
};

export const RemoveContainer: Method<'RemoveContainer'> = async (node, { containerId }) => {
  await node.sim.sleep(REMOVE_MICROS);
  const task = node.tasks.get(containerId);
  if (task) await killContainer(node, task);
  node.tasks.delete(containerId);
  loggedContainers(node.sim).delete(containerId);
  node.images.snapshots.delete(containerId);
  return {};
};

/** Reopens a container's log file. Starts a lazily simulated server first, so that its log gets written. */
export const ReopenContainerLog: Method<'ReopenContainerLog'> = async (node, { containerId }) => {
  const task = taskById(node, containerId);
  if (task.state !== 'CONTAINER_RUNNING') return {};
  const { runProgram } = await node.sim.load(() => import('./tasks/container-processes.ts'));
  runProgram(node, task);
  task.log?.reopen();
  await node.sim.settled();
  return {};
};

const loadStreaming = (node: Node): Promise<typeof import('./tasks/exec.ts')> =>
  node.sim.load(() => import('./tasks/exec.ts'));

export const ExecSync: Method<'ExecSync'> = async (node, request) =>
  (await loadStreaming(node)).execSync(node, taskById(node, request.containerId), request);

export const Exec: Method<'Exec'> = async (node, request) =>
  (await loadStreaming(node)).exec(node, taskById(node, request.containerId), request);

export const Attach: Method<'Attach'> = async (node, request) =>
  (await loadStreaming(node)).attach(node, taskById(node, request.containerId));

export const PortForward: Method<'PortForward'> = async (node, { podSandboxId }) => {
  const sandbox = sandboxById(node, podSandboxId);
  return (await loadStreaming(node)).portForward(node, sandbox);
};

export const UpdateContainerResources: Method<'UpdateContainerResources'> = async (node, request) => {
  const { containerId, linux } = request;
  const task = taskById(node, containerId);
  await update(node.runc, containerId);
  const resources = { ...task.spec.linux.resources, ...limitsOf(linux) };
  task.spec = { ...task.spec, linux: { ...task.spec.linux, resources } };
  (await node.sim.load(() => import('./node/kernel.ts'))).applyResources(node, task);
  return {};
};

/** Does nothing here. The real containerd only notifies its plugins. */
export const UpdatePodSandboxResources: Method<'UpdatePodSandboxResources'> = async ({ sim }) => {
  await sim.sleep(STATUS_MICROS);
  return {};
};

/**
 * Reports each running container's usage. A server that isn't simulated yet (deferred-program.ts) counts as
 * idle.
 */
export const ListContainerStats: Method<'ListContainerStats'> = async ({ sim, tasks }) => {
  await sim.sleep(STATUS_MICROS);
  const timestamp = String(EPOCH_SECONDS * 1e9 + sim.now * 1e3);
  return {
    stats: [...tasks.values()]
      .filter(({ state }) => state === 'CONTAINER_RUNNING')
      .map(({ id, config, processes, writtenBytes }) => ({
        attributes: { id, metadata: config.metadata, labels: config.labels },
        cpu: {
          timestamp,
          usageCoreNanoSeconds: { value: String(Math.round((processes?.cgroup.cpuTime ?? 0) * 1e3)) },
        },
        memory: { timestamp, workingSetBytes: { value: String(processes?.cgroup.memory ?? IDLE_BYTES) } },
        // This is a getter because measuring the layer walks all of its files.
        get writableLayer() {
          return { timestamp, usedBytes: { value: String(writtenBytes?.() ?? 0) } };
        },
      })),
  };
};

/** Reports the runtime's conditions. `NetworkReady` is true if the node has a valid CNI configuration. */
export const Status: Method<'Status'> = async ({ cni }) => {
  const runtime = { type: 'RuntimeReady', status: true };
  try {
    cni.list();
    return { status: { conditions: [runtime, { type: 'NetworkReady', status: true }] } };
  } catch (error) {
    const message = `Network plugin returns error: ${(error as Error).message}`;
    const network = { type: 'NetworkReady', status: false, reason: 'NetworkPluginNotReady', message };
    return { status: { conditions: [runtime, network] } };
  }
};
