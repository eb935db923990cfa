import { networkOf } from '../../src/cni/node-network.ts';
import { kernelOf } from '../../src/containerd/node/kernel.ts';
import { type Node, podKey } from '../../src/containerd/tasks/task.ts';

/**
 * Lists the resources that the node holds for Pods, to detect leaks. It should be empty once all Pods are
 * gone.
 */
export function leftovers(node: Node): string[] {
  const { sandboxes, tasks, runc, cni, images } = node;
  const { pids, daemons } = kernelOf(node);
  const { host, pods } = networkOf(cni);
  return [
    ...[...sandboxes.values()].map(({ config }) => `sandbox of ${podKey(config)}`),
    ...[...tasks.values()].map(({ id, config }) => `container ${config.metadata.name} ${id}`),
    ...[...cni.leases.keys()].filter((name) => /^\d/.test(name)).map((address) => `address ${address}`),
    ...[...pods.values()].map(({ name }) => `network namespace ${name}`),
    ...[...host.links.values()].filter(({ peer }) => peer).map(({ name }) => `veth pair ${name}`),
    ...[...cni.portMaps.keys()].map((id) => `port mappings of ${id}`),
    ...[...images.snapshots.keys()]
      .filter((key) => !key.startsWith('sha256:'))
      .map((id) => `snapshot of ${id}`),
    ...[...pids.processes]
      .filter(([, process]) => ![...daemons.values()].includes(process))
      .map(([pid, { command }]) => `process ${pid} (${command})`),
    ...[...runc.containers.values()].flatMap(({ bundle, spec }) => [
      `mount ${bundle}/rootfs`,
      `cgroup ${spec.linux.cgroupsPath}`,
    ]),
  ];
}
