/** The kubelet's configuration file and flags. Source: k8s.io/kubelet, config/v1beta1, `KubeletConfiguration`, 1.36.4. */
import { nodeAt } from '../../linux/files.ts';
import type { WorkerContext } from '../worker-context.ts';

/** Whether running out of memory kills only a container's largest process. By default, all its processes die. */
export function killsSingleProcess({ disk }: WorkerContext): boolean {
  const config = nodeAt(disk, '/var/lib/kubelet/config.yaml');
  return config?.kind === 'file' && /^singleProcessOOMKill: *true *$/m.test(config.text);
}

/** Whether the kubelet keeps only the latest exited run of each container. That's the default. */
export function keepsOneDeadContainer({ disk }: WorkerContext): boolean {
  const flags = nodeAt(disk, '/var/lib/kubelet/kubeadm-flags.env');
  return flags?.kind !== 'file' || !/--maximum-dead-containers-per-container=([2-9]|\d\d)/.test(flags.text);
}
