/** A node's own files: the CNI plugins, containerd's snapshots and bundles, and the cgroups. */
import { installCni } from '../../cni/installation.ts';
import { type Directory, directory, file, link, liveDirectory, place } from '../../linux/files.ts';
import { initialHosts } from '../../linux/machine.ts';
import { systemDisk } from '../../linux/node-system.ts';
import { buildImageLayers, writableLayerOf } from '../images/image-layers.ts';
import { bundleOf } from '../spec/oci-spec.ts';
import { completeSpec } from '../tasks/made-containers.ts';
import { type Node, nodeNameOf } from '../tasks/task.ts';
import { cgroupTree, runningOn } from './kernel.ts';
import { installUnits } from './unit-files.ts';

export const SNAPSHOTS = '/var/lib/containerd/io.containerd.snapshotter.v1.overlayfs/snapshots';

const installed = new WeakSet<Node>();

/** The node's disk, with the files of containerd and the CNI plugins. */
export function nodeFiles(node: Node): Directory {
  const name = nodeNameOf(node);
  const disk = systemDisk(node.sim, name);
  if (installed.has(node)) return disk;
  installed.add(node);
  place(disk, '/etc/hosts', file(initialHosts(name, node.cni.nodeAddress)));
  const generate = (path: string, list: Parameters<typeof liveDirectory>[0]) =>
    place(disk, path, liveDirectory(list));
  generate('/sys/fs/cgroup', () => cgroupTree(node).entries);
  // The kubelet links each container's log here, for log collectors.
  generate('/var/log/containers', () =>
    [...node.tasks.values()].map(({ id, config, sandbox: { config: pod } }) => [
      `${pod.metadata.name}_${pod.metadata.namespace}_${config.metadata.name}-${id}.log`,
      link(`${pod.logDirectory}/${config.logPath}`),
    ]),
  );
  generate(SNAPSHOTS, () =>
    [...node.images.snapshots].map(([key, number]) => [
      String(number),
      liveDirectory(() => [['fs', snapshot(node, key)]]),
    ]),
  );
  generate(bundleOf(''), () =>
    runningOn(node).map(({ id, spec }) => [
      id,
      liveDirectory(() => [
        ['config.json', file(`${JSON.stringify(completeSpec(spec))}\n`)],
        ['init.pid', file(String(node.runc.pid(id)))],
      ]),
    ]),
  );
  installCni(node.cni, disk);
  installUnits(disk);
  return disk;
}

/**
 * Returns the files of an unpacked layer. `key` is a layer's digest, or a container's ID for its writable
 * layer.
 */
function snapshot({ tasks, images }: Node, key: string): Directory {
  const task = tasks.get(key);
  if (task) return writableLayerOf(task);
  for (const image of images.images.values()) {
    const index = image.layers.findIndex(({ digest }) => digest === key);
    if (index >= 0) return buildImageLayers(image)[index] as Directory;
  }
  return directory();
}
