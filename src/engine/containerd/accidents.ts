/** What happens to a node's containers without a request from the kubelet, and what they leave behind. */
import { SIGKILL } from '../linux/signals.ts';
import { noteExit, noteSandboxExit, pauseEnded } from './container-exit.ts';
import { runProgram } from './container-processes.ts';
import { type Node, podKey } from './task.ts';

/** What containerd reports if it can't find out how a process ended. Source: internal/cri/server/restart.go. */
const UNKNOWN_EXIT_CODE = 255;

/** Sends SIGKILL to the first process of a container or a sandbox, like `kill -9` on the node. */
export function killProcess(node: Node, id: string): void {
  const task = node.tasks.get(id);
  if (task?.state === 'CONTAINER_RUNNING') runProgram(node, task).main?.signal(SIGKILL);
  const sandbox = node.sandboxes.get(id);
  if (sandbox) node.sim.spawn(`${node.name} shim`, () => pauseEnded(node, sandbox, 128 + SIGKILL));
}

/** All processes end at once. Addresses stay reserved until the kubelet stops their sandboxes. */
export function powerOff(node: Node): void {
  for (const task of node.tasks.values()) {
    if (task.state !== 'CONTAINER_RUNNING') continue;
    task.reason = 'Unknown';
    noteExit(node, task, UNKNOWN_EXIT_CODE);
    task.processes?.killAll();
  }
  for (const sandbox of node.sandboxes.values()) noteSandboxExit(node, sandbox, UNKNOWN_EXIT_CODE);
}

/** Everything that the node holds for Pods, one line each. It's empty when all Pods are gone. */
export function leftovers(node: Node): string[] {
  const { sandboxes, tasks, runc, cni } = node;
  return [
    ...[...sandboxes.values()].map(({ config }) => `sandbox of ${podKey(config)}`),
    ...[...tasks.values()].map(({ id, config }) => `container ${config.metadata.name} ${id}`),
    ...[...cni.leases.keys()].filter((name) => /^\d/.test(name)).map((address) => `address ${address}`),
    ...[...runc.containers.values()].flatMap(({ bundle, spec }) => [
      `mount ${bundle}/rootfs`,
      `cgroup ${spec.linux.cgroupsPath}`,
    ]),
  ];
}
