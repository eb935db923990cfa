/** What's on a node's disk before any Pod arrives. */
import type { Simulation } from '../sim/simulation.ts';
import { standInsOf } from '../sim/stand-ins.ts';
import { createDevDirectory, device, nodeDevices } from './devices.ts';
import { systemLayer, systemPrograms } from './distributions.ts';
import { errnoOf } from './errno.ts';
import { type Directory, directory, type FileNode, file, makeDirectories, nodeAt, place } from './files.ts';
import { diskOf } from './machine.ts';
import { overlay } from './overlay.ts';

const tools =
  'containerd crictl ctr curl free ip iptables iptables-save journalctl kill kubeadm kubectl kubelet less netstat openssl pgrep ping pkill ps runc service ss sudo sysctl systemctl uptime vi watch wget'.split(
    ' ',
  );

const KUBELET_CONFIG = `apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
# This is the only setting in this file that One Pod's kubelet reads.
singleProcessOOMKill: false
`;

const KUBELET_FLAGS = 'KUBELET_KUBEADM_ARGS=""\n';

const installed = new WeakSet<Directory>();

/**
 * Returns a node's disk, and installs the system files on the first call. Until then, the disk only has the
 * Pods' folders.
 */
export function systemDisk(sim: Simulation, nodeName: string): Directory {
  const disk = diskOf(sim, nodeName);
  if (installed.has(disk)) return disk;
  installed.add(disk);
  overlay(disk, systemLayer('debian', [...systemPrograms('debian'), ...tools]));
  for (const path of ['/etc/cni/net.d', '/opt/cni/bin', '/proc', '/sys/fs/cgroup', '/var/log/pods'])
    makeDirectories(disk, path);
  place(disk, '/etc/hostname', file(`${nodeName}\n`));
  place(disk, '/var/lib/kubelet/config.yaml', file(KUBELET_CONFIG));
  place(disk, '/var/lib/kubelet/kubeadm-flags.env', file(KUBELET_FLAGS));
  place(disk, '/dev', createDevDirectory(sim, nodeName, nodeDevices));
  for (const [path, type] of Object.entries(standInsOf(sim).options.hostPaths ?? {}))
    errnoOf(() => nodeAt(disk, path) ?? place(disk, path, emptyFile(type)));
  return disk;
}

function emptyFile(type: string): FileNode {
  if (type === 'CharDevice') return device();
  if (type === 'BlockDevice') return device({ block: { major: 8, minor: 0 } });
  return type === 'Directory' ? directory() : { ...file(''), isSocket: type === 'Socket' };
}
