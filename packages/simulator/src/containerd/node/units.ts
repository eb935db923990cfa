/** Starts and stops a node's two systemd services, containerd and the kubelet. */
import { type KubeletService, kubeletService } from '../../linux/kubelet-service.ts';
import { type Node, nodeNameOf, systemd } from '../tasks/task.ts';
import { kernelOf } from './kernel.ts';

/** The services, with their descriptions. */
export const units: ReadonlyMap<string, string> = new Map([
  ['containerd', 'containerd container runtime'],
  ['kubelet', 'kubelet: The Kubernetes Node Agent'],
]);

/** Each service's command line, its PID at boot, and how long systemd waits to restart it after a crash. */
export const services = {
  containerd: { line: '/usr/bin/containerd', pid: 104, restartAfter: '5s' },
  kubelet: {
    line: '/usr/bin/kubelet --kubeconfig=/etc/kubernetes/kubelet.conf --config=/var/lib/kubelet/config.yaml',
    pid: 228,
    restartAfter: '10s',
  },
} as const;

export async function startOrStopUnit(node: Node, verb: 'start' | 'stop', unit: string): Promise<void> {
  const component = `${unit}/${nodeNameOf(node)}`;
  await systemd(node.sim).change?.(verb === 'stop' ? { stop: component } : { start: component });
  if (verb === 'stop') kernelOf(node).daemons.get(unit)?.exit();
}

export const isStopped = (node: Node, unit: string): boolean =>
  node.sim.outages.has(`${unit}/${nodeNameOf(node)} stopped`);

/** Returns the kubelet service's command line, log and last failure. Undefined for containerd. */
export const serviceOf = (node: Node, unit: string): KubeletService | undefined =>
  unit === 'kubelet' ? kubeletService(node.sim, nodeNameOf(node)) : undefined;

/** Returns the service's last startup failure while it's in a crash loop, and otherwise undefined. */
export const failureOf = (node: Node, unit: string): KubeletService['failure'] =>
  isStopped(node, unit) ? undefined : serviceOf(node, unit)?.failure;
