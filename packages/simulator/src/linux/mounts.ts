/** The files as the processes of a container see them: its root file system, what's mounted into it, and permissions. */

import { notesOf, notSimulated } from '../sim/notes.ts';
import type { Simulation } from '../sim/simulation.ts';
import { checkSystemCall, isCapable, type User } from './credentials.ts';
import { ROOT_DISK } from './devices.ts';
import { countWrite } from './disk-space.ts';
import { Errno, errnoOf } from './errno.ts';
import {
  absolutePath,
  baseName,
  bytesIn,
  type Device,
  type Directory,
  directory,
  type FileNode,
  file,
  find,
  nodeAt,
  parentOf,
  place,
  type ResolvedPath,
  SETGID,
  type SymbolicLink,
  writeText,
  ZEROS,
} from './files.ts';
import { type Input, type Output, TextInput } from './streams.ts';

export interface Mount {
  readonly path: string;
  readonly source: string;
  readonly type: string;
  readonly readOnly: boolean;
  /** The file or directory that this mount covers. It's restored on unmount. */
  readonly hidden?: FileNode | undefined;
}

/** /proc/PID/root or /proc/PID/cwd. Its target is a path in that process's `files`. */
export interface ProcessLink extends SymbolicLink {
  readonly files?: MountNamespace;
}

/** Well-known files that a real /proc has, and ours doesn't. */
const MISSING_IN_PROC =
  /^(\/proc(?:\/\d+|\/self)?)\/(exe|fdinfo|io|limits|loadavg|maps|mountinfo|net(?:\/\w+)?|oom_score|smaps|stack|statm?|task|uptime|vmstat)(?:\/|$)/;

const READ = 4;
const WRITE = 2;

export class MountNamespace {
  readonly root: Directory;
  /** Charges bytes written to a tmpfs to the container's memory. A negative number frees memory. */
  charge: (bytes: number) => void = () => {};
  readonly #charged = new Map<FileNode, number>();
  readonly #sim: Simulation;
  readonly #mounts: Mount[];

  constructor(sim: Simulation, root: Directory, readOnly: boolean, type = 'overlay') {
    this.#sim = sim;
    this.root = root;
    this.#mounts = [{ path: '/', source: sourceOf(type), type, readOnly }];
  }

  get mounts(): readonly Mount[] {
    return this.#mounts;
  }

  /** Mounts `node` at a path, creating the mount point if needed. Both must be folders, or both files. */
  mount(path: string, node: FileNode, readOnly = false, type = 'ext4'): void {
    if (!this.exists(path)) place(this.root, path, node.kind === 'directory' ? directory() : file(''));
    const { path: real, node: hidden } = this.find(path);
    if ((hidden.kind === 'directory') !== (node.kind === 'directory')) throw new Errno('ENOTDIR');
    if (real === '/') throw new Errno('EINVAL');
    place(this.root, real, node);
    this.#mounts.push({ path: real, source: sourceOf(type), type, readOnly, hidden });
  }

  /** Makes a part of /proc read-only. */
  protect(path: string): void {
    this.#mounts.push({ path, source: 'proc', type: 'proc', readOnly: true });
  }

  /** Removes the most recent mount at a path. */
  unmount(path: string): void {
    const mount = this.#mountAt(path);
    if (!mount.hidden) throw new Errno('EBUSY');
    place(this.root, mount.path, mount.hidden);
    this.#mounts.splice(this.#mounts.indexOf(mount), 1);
  }

  remount(path: string, readOnly: boolean): void {
    const mount = this.#mountAt(path);
    this.#mounts[this.#mounts.indexOf(mount)] = { ...mount, readOnly };
  }

  /** Returns the view of the files that a process has after chroot(2) to `path`. */
  chroot(path: string): MountNamespace {
    const { path: real, node } = this.find(path);
    if (node.kind !== 'directory') throw new Errno('ENOTDIR');
    if (real === '/') return this;
    const inner = new MountNamespace(this.#sim, node, errnoOf(() => this.#checkWritable(real)) !== undefined);
    for (const mount of this.#mounts)
      if (mount.path.startsWith(`${real}/`))
        inner.#mounts.push({ ...mount, path: mount.path.slice(real.length) });
    return inner;
  }

  find(path: string, options?: { readonly follow?: boolean }): ResolvedPath {
    const [, folder, name] = MISSING_IN_PROC.exec(path) ?? [];
    if (folder && this.exists(folder) && !this.exists(path))
      notesOf(this.#sim).add(notSimulated(`${folder}/${name}`, "It's missing here."), `/proc/${name}`);
    return find(this.root, path, options);
  }

  exists(path: string): boolean {
    return nodeAt(this.root, path) !== undefined;
  }

  /** Opens a file or device for reading. */
  open(path: string, user: User): Input {
    const node = this.#readable(path, user);
    if (node.kind === 'device') return checkDeviceAccess(node, user).input?.() ?? new TextInput('');
    if (node.kind !== 'file') return new TextInput('');
    const text = new TextInput(node.text);
    let blocks = (node.zeros ?? 0) / ZEROS.length;
    return { read: async () => (blocks-- > 0 ? ZEROS : text.read()) };
  }

  read(path: string, user: User): string {
    const node = this.#readable(path, user);
    return node.kind === 'file' ? node.text : '';
  }

  list(path: string, user: User): readonly (readonly [string, FileNode])[] {
    const { node } = this.find(path);
    if (node.kind !== 'directory') throw new Errno('ENOTDIR');
    if (!hasPermission(node, user, READ)) throw new Errno('EACCES');
    return [...node.entries].sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
  }

  /** Opens a file for writing, and creates it if needed. Truncates the file unless `append` is set. */
  create(path: string, user: User, append = false): Output {
    const node = this.#writable(path, user);
    if (node.kind === 'device') return checkDeviceAccess(node, user).output?.() ?? { write: () => {} };
    if (node.kind !== 'file') throw new Errno('EISDIR');
    if (!append) {
      user.onChange?.();
      writeText(node, '', this.#sim.now, false);
      this.#free(node);
    }
    const mountRoot = this.find(this.mountOf(this.find(path).path).path).node;
    const { capacity, diskBytes }: Partial<Directory> = mountRoot.kind === 'directory' ? mountRoot : {};
    let used = (capacity ?? diskBytes) === undefined ? 0 : bytesIn(mountRoot);
    const write = (text: string): void => {
      used += text.length;
      if (capacity !== undefined && used > capacity) throw new Errno('ENOSPC');
      user.onChange?.();
      writeText(node, text, this.#sim.now);
      if (capacity === undefined) return countWrite(this.#sim, text.length, used > (diskBytes ?? used));
      this.#charged.set(node, (this.#charged.get(node) ?? 0) + text.length);
      this.charge(text.length);
    };
    return { takesAnyAmount: true, write };
  }

  write(path: string, user: User, text: string): void {
    const node = this.#writable(path, user);
    // This method is synchronous, so whatever a device can't accept without blocking is dropped.
    if (node.kind === 'device') return void this.create(path, user).write(text, () => new Promise(() => {}));
    if (node.kind !== 'file') throw new Errno('EISDIR');
    user.onChange?.();
    writeText(node, text, this.#sim.now, false);
  }

  makeDirectory(path: string, user: User, parents = false): void {
    checkSystemCall(user, 'mkdir');
    if (this.exists(path)) {
      if (parents && this.find(path).node.kind === 'directory') return;
      throw new Errno('EEXIST');
    }
    if (parents && !this.exists(parentOf(path))) this.makeDirectory(parentOf(path), user, true);
    this.add(path, user, directory());
  }

  /** Adds a new file, directory or link at a path, owned by `user`. */
  add(path: string, user: User, node: FileNode): void {
    const parent = this.#writableParent(path, user);
    if (this.mountOf(this.find(parentOf(path)).path).type === 'proc') throw new Errno('ENOENT');
    if (parent.remove) throw new Errno('EACCES');
    // In a folder with the setgid bit, new entries inherit the folder's group.
    const inherits = (parent.mode & SETGID) !== 0;
    Object.assign(node, { uid: user.uid, gid: inherits ? parent.gid : user.gid, modified: this.#sim.now });
    if (inherits && node.kind === 'directory') node.mode |= SETGID;
    parent.entries.set(baseName(path), node);
    parent.modified = this.#sim.now;
  }

  remove(path: string, user: User): void {
    const { node } = find(this.root, path, { follow: false });
    checkSystemCall(user, node.kind === 'directory' ? 'rmdir' : 'unlink');
    if (this.#mounts.some((mount) => `${mount.path}/`.startsWith(`${path}/`))) throw new Errno('EBUSY');
    const parent = this.#writableParent(path, user);
    if (parent.remove) parent.remove(baseName(path));
    else parent.entries.delete(baseName(path));
    // Wake `tail -F`, which then looks for a new file with this name.
    if (node.kind === 'file') for (const notify of node.readers ?? []) notify();
    this.#free(node);
  }

  #free(node: FileNode): void {
    const bytes = this.#charged.get(node);
    if (bytes) this.charge(-bytes);
    this.#charged.delete(node);
  }

  /**
   * Returns the node at a path, for the caller to change its metadata. Throws if the user may not do that.
   */
  findForUpdate(path: string, user: User): FileNode {
    const { path: real, node } = this.find(path);
    this.#checkWritable(real);
    if (!isCapable(user, 'FOWNER') && node.uid !== user.uid) throw new Errno('EPERM');
    user.onChange?.();
    return node;
  }

  /**
   * Changes a file's owner or group. This needs CAP_CHOWN, unless the owner is only switching to another of
   * their groups.
   */
  chown(path: string, user: User, uid?: number, gid?: number): void {
    const { path: real, node } = this.find(path);
    this.#checkWritable(real);
    const isOwn =
      node.uid === user.uid &&
      (uid ?? node.uid) === node.uid &&
      [node.gid, user.gid, ...user.groups].includes(gid ?? node.gid);
    checkSystemCall(user, 'chown', isOwn ? undefined : 'CHOWN');
    if ((uid ?? node.uid) !== node.uid || (gid ?? node.gid) !== node.gid) user.onChange?.();
    node.uid = uid ?? node.uid;
    node.gid = gid ?? node.gid;
  }

  #mountAt(path: string): Mount {
    const real = this.find(path).path;
    const mount = this.#mounts.findLast((each) => each.path === real);
    if (!mount) throw new Errno('EINVAL');
    return mount;
  }

  #readable(path: string, user: User): FileNode {
    const { node } = this.find(path);
    if (node.kind === 'directory') throw new Errno('EISDIR');
    if (!hasPermission(node, user, READ) || (node.kind === 'file' && node.isDenied))
      throw new Errno('EACCES');
    return node;
  }

  #writable(path: string, user: User): FileNode {
    if (errnoOf(() => this.find(path))?.code === 'ENOENT') this.add(path, user, file(''));
    const { path: real, node } = this.find(path);
    if (node.kind === 'directory') throw new Errno('EISDIR');
    if (node.kind !== 'device') this.#checkWritable(real);
    if (!hasPermission(node, user, WRITE)) throw new Errno('EACCES');
    return node;
  }

  #writableParent(path: string, user: User): Directory {
    const { path: real, node } = this.find(parentOf(path));
    if (node.kind !== 'directory') throw new Errno('ENOTDIR');
    this.#checkWritable(real);
    if (!hasPermission(node, user, WRITE)) throw new Errno('EACCES');
    user.onChange?.();
    return node;
  }

  #checkWritable(path: string): void {
    if (this.mountOf(path).readOnly) throw new Errno('EROFS');
  }

  /** The mount that a file is in: the newest mount with the longest matching path. */
  mountOf(path: string): Mount {
    const [, process, name, rest = ''] = /^(\/proc\/\d+)\/(root|cwd)(\/.*)?$/.exec(path) ?? [];
    const node = process ? nodeAt(this.root, `${process}/${name}`, { follow: false }) : undefined;
    const link: ProcessLink | undefined = node?.kind === 'link' ? node : undefined;
    if (link?.files) {
      const mount = link.files.mountOf(absolutePath(link.target + rest));
      return { ...mount, path: absolutePath(`${process}/root${mount.path}`) };
    }
    return this.#mounts
      .filter((mount) => mount.path === '/' || `${path}/`.startsWith(`${mount.path}/`))
      .reduce((longest, mount) => (mount.path.length >= longest.path.length ? mount : longest));
  }
}

const sourceOf = (type: string): string => (type === 'ext4' ? ROOT_DISK : type);

/**
 * Returns the device, or throws EPERM if the user may not open it. Simulates the cgroup device controller,
 * which runc attaches as an eBPF program.
 */
export function checkDeviceAccess(device: Device, { hasAllDevices }: User): Device {
  if (device.isRestricted && !hasAllDevices) throw new Errno('EPERM');
  return device;
}

/** Whether a file's mode allows the `access`, which is 4 for reading and 2 for writing. */
export function hasPermission(node: FileNode, user: User, access: number): boolean {
  if (isCapable(user, 'DAC_OVERRIDE')) return true;
  if (node.uid === user.uid) return (node.mode & (access << 6)) !== 0;
  if (node.gid === user.gid || user.groups.includes(node.gid)) return (node.mode & (access << 3)) !== 0;
  return (node.mode & access) !== 0;
}
