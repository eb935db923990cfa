/** The files in a container: its image's layers, and what runc mounts on top. Source: runc 1.3, rootfs_linux.go. */
import { createDevDirectory, nodeDevices } from '../../linux/devices.ts';
import { Errno } from '../../linux/errno.ts';
import {
  absolutePath,
  baseName,
  type Device,
  directory,
  type FileNode,
  file,
  find,
  liveDirectory,
  makeDirectories,
  nodeAt,
  parentOf,
  place,
} from '../../linux/files.ts';
import { diskOf } from '../../linux/machine.ts';
import { MountNamespace } from '../../linux/mounts.ts';
import { overlay } from '../../linux/overlay.ts';
import { procOf } from '../../linux/proc.ts';
import type { OciMount } from '../../runc/oci-spec.ts';
import { standInsOf } from '../../sim/stand-ins.ts';
import { volumesDirectory } from '../images/image-folders.ts';
import { buildImageFiles, buildImageLayers } from '../images/image-layers.ts';
import { cgroupOf, cgroupTree } from '../node/kernel.ts';
import { nodeFiles } from '../node/node-files.ts';
import { requestedDevices } from '../spec/container-devices.ts';
import { bundleOf, stableDirectory, volatileDirectory } from '../spec/oci-spec.ts';
import { type Node, nodeNameOf, type Sandbox, type Task } from './task.ts';

/** Thrown when runc can't set up the container's files. */
export class MountError extends Error {
  override readonly name = 'MountError';
}

/** Builds a container's filesystem from its image and mounts. Throws a MountError if a mount fails. */
export function buildRootFilesystem(node: Node, task: Task): MountNamespace {
  const { root, mounts, linux, process } = task.spec;
  const files = new MountNamespace(node.sim, buildImageFiles(task), root.readonly === true);
  const readOnlyVolumes = new Set<string>();
  // Create the node's files now, because a privileged container can mount the node's disk.
  if (task.config.linux.securityContext.privileged) nodeFiles(node);
  for (const mount of mounts) {
    const { source, destination, options } = mount;
    const isReadOnly = options.some((option) => /^r?ro$/.test(option));
    const prefix = `error mounting "${source}" to rootfs at "${destination}"`;
    const content = withMountError(`${prefix}: ${formatMountCall(mount)}`, () =>
      contentOf(node, task, mount),
    );
    const blocked = blockedPath(files, destination, readOnlyVolumes);
    if (blocked) {
      const call = content.kind === 'directory' ? `mkdirat ${bundleOf(task.id)}/rootfs${blocked}: ` : '';
      throw new MountError(
        `${prefix}: create mountpoint for ${destination} mount: make mountpoint "${destination}": ${call}read-only file system`,
      );
    }
    withMountError(`${prefix}: ${formatMountCall(mount)}`, () =>
      files.mount(destination, content, isReadOnly, typeOf(mount)),
    );
    if (isReadOnly && isContentKnown(node, mount)) readOnlyVolumes.add(files.find(destination).path);
  }
  for (const { file, access, device } of requestedDevices(node, task)) {
    const allowed = access.includes('w') ? { ...device, isRestricted: false } : readOnly(device);
    withMountError(`error creating device nodes: mknod ${file.path}`, () =>
      place(files.root, file.path, allowed),
    );
  }
  for (const path of linux.readonlyPaths ?? []) files.protect(path);
  const blocked = blockedPath(files, process.cwd, readOnlyVolumes);
  if (blocked) throw new MountError(`mkdir ${blocked}: read-only file system`);
  withMountError(`mkdir ${process.cwd}`, () => makeDirectories(files.root, process.cwd));
  return files;
}

/** Runs `calls`, and converts an Errno into a MountError whose message starts with `prefix`. */
function withMountError<T>(prefix: string, calls: () => T): T {
  try {
    return calls();
  } catch (error) {
    throw error instanceof Errno ? new MountError(`${prefix}: ${error.message.toLowerCase()}`) : error;
  }
}

/** Returns the first missing part of `path` if it's in a read-only volume, where runc can't create it. */
function blockedPath(
  files: MountNamespace,
  path: string,
  readOnlyVolumes: ReadonlySet<string>,
): string | undefined {
  if (readOnlyVolumes.size === 0 || files.exists(path)) return undefined;
  let missing = absolutePath(path);
  while (!files.exists(parentOf(missing))) missing = parentOf(missing);
  const { path: parent, node } = files.find(parentOf(missing));
  const isBlocked = node.kind === 'directory' && readOnlyVolumes.has(files.mountOf(parent).path);
  return isBlocked ? `${parent}/${baseName(missing)}` : undefined;
}

/**
 * Whether we know all of a mount's files, so that a missing folder would also be missing on a real node.
 * That's not true for /sys, which is empty here, or for a volume that an unsimulated app would have filled.
 */
const isContentKnown = ({ sim }: Node, { type, source }: OciMount): boolean =>
  type === 'bind' &&
  !/^\/sys\b/.test(source) &&
  (!standInsOf(sim).options.healthy || /~(configmap|secret|projected|downward)/.test(source));

const readOnly = (device: Device): Device => ({
  ...device,
  isRestricted: false,
  output: () => {
    throw new Errno('EPERM');
  },
});

/** Formats a failed mount(2) call, as runc's error message does. */
const formatMountCall = ({ source, destination, options }: OciMount): string =>
  `mount src=${source}, dst=${destination}, dstFd=/proc/thread-self/fd/14, flags=${options.includes('ro') ? 'MS_RDONLY|' : ''}MS_BIND|MS_REC`;

function typeOf({ type, source }: OciMount): string {
  if (type !== 'bind') return type.replace('cgroup', 'cgroup2');
  return /~(secret|projected|downward)|\/shm$/.test(source) ? 'tmpfs' : 'ext4';
}

function contentOf(node: Node, task: Task, { type, source, destination }: OciMount): FileNode {
  const requested = task.config.mounts.find(({ containerPath }) => containerPath === destination);
  const image = requested?.image && node.images.find(requested.image.image);
  if (image) return find(buildImageLayers(image).reduce(overlay), requested.imageSubPath ?? '/').node;
  const { maskedPaths, namespaces, devices: listed } = task.spec.linux;
  switch (type) {
    case 'bind':
      // A Dockerfile's `VOLUME` starts out with the image's files at that path.
      if (source.startsWith(volumesDirectory(task.id))) return find(buildImageFiles(task), destination).node;
      return sandboxFiles(node, task.sandbox).get(source) ?? ensureHostPath(node, source);
    case 'proc':
      return liveDirectory(() => (task.processes ? procOf(task.processes, maskedPaths).entries : []));
    case 'cgroup':
      // In a cgroup namespace, the container's own cgroup is at the top.
      return liveDirectory(() =>
        namespaces.some((each) => each.type === 'cgroup')
          ? cgroupOf(node, task).files()
          : cgroupTree(node).entries,
      );
    case 'tmpfs': {
      const more = listed?.filter((each) => nodeDevices.includes(each));
      return createDevDirectory(node.sim, nodeNameOf(node), more);
    }
    default:
      return directory();
  }
}

const SHM_BYTES = 64 * 1_048_576;

const sandboxFilesCache = new WeakMap<Sandbox, ReadonlyMap<string, FileNode>>();

/**
 * The files that containerd writes for a sandbox, by their paths on the node. They're deleted with the
 * sandbox.
 */
function sandboxFiles(node: Node, sandbox: Sandbox): ReadonlyMap<string, FileNode> {
  const cached = sandboxFilesCache.get(sandbox);
  if (cached) return cached;
  const { id, config } = sandbox;
  const { servers, searches, options } = config.dnsConfig;
  const resolver = [
    ['search', ...searches],
    ...servers.map((server) => ['nameserver', server]),
    ['options', ...options],
  ];
  const files = new Map<string, FileNode>([
    [`${stableDirectory(id)}/hostname`, file(`${config.hostname || nodeNameOf(node)}\n`)],
    [
      `${stableDirectory(id)}/resolv.conf`,
      file(resolver.map((words) => (words.length > 1 ? `${words.join(' ')}\n` : '')).join('')),
    ],
    [`${volatileDirectory(id)}/shm`, { ...directory([], 0o1777), capacity: SHM_BYTES }],
  ]);
  sandboxFilesCache.set(sandbox, files);
  return files;
}

/**
 * Returns the file or folder at a path on the node. Like containerd, creates a folder if the path is missing.
 */
function ensureHostPath(node: Node, path: string): FileNode {
  const isKubeletPath = path.startsWith('/var/lib/kubelet/pods/');
  const disk = isKubeletPath ? diskOf(node.sim, nodeNameOf(node)) : nodeFiles(node);
  const existing = nodeAt(disk, path);
  if (existing) return existing;
  // The kubelet's hosts file and termination log are written lazily, so create those as files, not folders.
  if (isKubeletPath && path.endsWith('/etc-hosts')) return place(disk, path, file(''));
  return place(disk, path, isKubeletPath && path.includes('/containers/') ? file('', 0o666) : directory());
}
