/** A container's devices in its config.json. Source: containerd 2.1, internal/cri/opts, `WithDevices`. */
import { type DeviceFile, nodeDevices } from '../../linux/devices.ts';
import { type Device, nodeAt } from '../../linux/files.ts';
import { diskOf } from '../../linux/machine.ts';
import { type Node, nodeNameOf, type Task } from '../tasks/task.ts';
import { devices as denyAll } from './oci-spec.ts';

interface RequestedDevice {
  readonly file: DeviceFile;
  readonly access: string;
  readonly device: Device;
}

/** The node's devices that the kubelet asks for, each with its path in the container. */
export function requestedDevices(node: Node, { config }: Task): RequestedDevice[] {
  return (config.devices ?? []).flatMap(({ containerPath: path, hostPath, permissions: access }) => {
    const device = nodeAt(diskOf(node.sim, nodeNameOf(node)), hostPath);
    if (device?.kind !== 'device' || !device.block) return [];
    const { block, mode: fileMode, uid, gid } = device;
    return { file: { path, type: 'b', ...block, fileMode, uid, gid }, access, device };
  });
}

/** Returns the device files that runc should create, and the cgroup's rules for device access. */
export function devicesOf(node: Node, task: Task): { files: DeviceFile[]; rules: typeof denyAll } {
  const requested = requestedDevices(node, task);
  const files = requested.map(({ file }) => file);
  if (task.config.linux.securityContext.privileged)
    return { files: [...files, ...nodeDevices], rules: [{ allow: true, access: 'rwm' }] };
  const allowed = requested.map(({ file, access }) => {
    const { type, major, minor } = file;
    return { allow: true, type, major, minor, access };
  });
  return { files, rules: [...denyAll, ...allowed] };
}
