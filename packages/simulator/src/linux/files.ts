/**
 * A simulated filesystem: a tree of directories, files and symbolic links. To simulate a bind mount, two
 * trees share one JavaScript object, so a change shows up in both trees.
 */

import { utf8 } from '../api/encoding/utf8.ts';
import type { Micros } from '../sim/time.ts';
import { Errno } from './errno.ts';
import type { Input, Output } from './streams.ts';

export { Errno };

interface Inode {
  mode: number;
  uid: number;
  gid: number;
  modified: Micros;
}

export interface RegularFile extends Inode {
  readonly kind: 'file';
  text: string;
  /** Listeners that are called after each write, for `tail -f` and `logs -f`. */
  readonly readers?: Set<() => void>;
  /** How many zero bytes follow the file's text. They're counted instead of stored, to save memory. */
  zeros?: number;
  /** Whether the file represents a Unix socket. Only the type check of hostPath volumes looks at this. */
  readonly isSocket?: boolean;
  /** Whether reads fail with EACCES regardless of the mode, as for another user's /proc/PID/environ. */
  readonly isDenied?: boolean;
  /**
   * Handles a write to a file whose text is computed on each read (see `liveFile`), such as a file in /sys.
   */
  store?(text: string): void;
}

export interface Directory extends Inode {
  readonly kind: 'directory';
  readonly entries: Map<string, FileNode>;
  /** How many bytes the directory can hold. It's only set for the root of a tmpfs. */
  readonly capacity?: number;
  /** The disk's size, if this is the root of a PersistentVolume. It isn't enforced. */
  diskBytes?: number;
  /** Deletes an entry. Only directories with computed contents have this method (see `liveDirectory`). */
  remove?(name: string): void;
}

export interface SymbolicLink extends Inode {
  readonly kind: 'link';
  readonly target: string;
  /**
   * Overrides `target` for a magic link such as /proc/PID/root: the node that the link resolves to, possibly
   * in another container, or the error from following it.
   */
  readonly leadsTo?: FileNode | Errno['code'];
}

/** A device such as `/dev/null`. Its content is generated when it's opened. */
export interface Device extends Inode {
  readonly kind: 'device';
  readonly input?: () => Input;
  readonly output?: () => Output;
  /** Whether only privileged containers may use the device. */
  readonly isRestricted?: boolean;
  /** The major and minor numbers of a block device. Undefined for a character device. */
  readonly block?: { readonly major: number; readonly minor: number };
  /** The files on the device, if it's a disk. */
  readonly content?: Directory;
}

export type FileNode = RegularFile | Directory | SymbolicLink | Device;

const ROOT = { uid: 0, gid: 0, modified: 0 as Micros };

export const directory = (entries: Iterable<readonly [string, FileNode]> = [], mode = 0o755): Directory => ({
  ...ROOT,
  kind: 'directory',
  mode,
  entries: new Map(entries),
});

export const file = (text: string, mode = 0o644): RegularFile => ({
  ...ROOT,
  kind: 'file',
  mode,
  text,
  readers: new Set(),
});

/** An empty executable file. When it's run, its name decides which simulated program starts. */
export const executable = (): RegularFile => file('', 0o755);

/** The mode bit that gives a folder's new files the folder's group. */
export const SETGID = 0o2000;

export const link = (target: string): SymbolicLink => ({ ...ROOT, kind: 'link', mode: 0o777, target });

/** A file whose text is generated on each read, like those in /proc. It's read-only unless `store` is given. */
export const liveFile = (read: () => string, store?: (text: string) => unknown): RegularFile => ({
  ...ROOT,
  kind: 'file',
  mode: store ? 0o644 : 0o444,
  get text() {
    return read();
  },
  store(text) {
    if (!store) throw new Errno('EACCES');
    if (text) store(text);
  },
});

/** A directory whose entries come from `list`. You can't add entries. Pass `remove` to allow deletes. */
export const liveDirectory = (
  list: () => Iterable<readonly [string, FileNode]>,
  remove?: (name: string) => unknown,
): Directory => ({
  ...ROOT,
  kind: 'directory',
  mode: 0o755,
  get entries() {
    return new Map(list());
  },
  remove(name) {
    if (!remove) throw new Errno('EPERM');
    remove(name);
  },
});

/**
 * The 1 MiB of zero bytes that one read of /dev/zero returns.
 * To save memory, `writeText` doesn't store these bytes. It only adds to the target file's `zeros` count.
 */
export const ZEROS: string = '\0'.repeat(1_048_576);

/** The absolute form of `path`, without `.`, `..` or double slashes. */
export function absolutePath(path: string, from = '/'): string {
  const parts: string[] = [];
  for (const part of `${path.startsWith('/') ? '' : from}/${path}`.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}`;
}

export const baseName = (path: string): string => path.replace(/\/+$/, '').split('/').pop() || '/';

export const parentOf = (path: string): string => path.replace(/\/[^/]*$/, '') || '/';

/** The most symbolic links that a path may go through. */
const LINKS_MAX = 40;

type FindOptions = { readonly follow?: boolean };

export interface ResolvedPath {
  /** The path with all links resolved. */
  readonly path: string;
  readonly node: FileNode;
}

/** Looks up a path, or throws an Errno. With `follow: false`, a symbolic link at the end isn't followed. */
export function find(root: Directory, path: string, options?: FindOptions): ResolvedPath {
  const found = walk(root, path, options);
  if (typeof found === 'string') throw new Errno(found);
  return found;
}

/** Returns the FileNode (a file, directory or device) at a path, or undefined if there's none. */
export function nodeAt(root: Directory, path: string, options?: FindOptions): FileNode | undefined {
  const found = walk(root, path, options);
  return typeof found === 'string' ? undefined : found.node;
}

/**
 * Resolves a path, following symbolic links. Returns an error code instead of throwing, because Errors are
 * slow to create, and most lookups in a `$PATH` search fail.
 */
function walk(
  root: Directory,
  path: string,
  { follow = true }: FindOptions = {},
): ResolvedPath | Errno['code'] {
  let found: ResolvedPath = { path: '/', node: root };
  const rest = absolutePath(path).split('/').filter(Boolean);
  for (let links = 0; rest.length > 0;) {
    const name = rest.shift() as string;
    if (found.node.kind !== 'directory') return 'ENOTDIR';
    const node = found.node.entries.get(name);
    if (!node) return 'ENOENT';
    const next = node.kind === 'link' && (rest.length > 0 || follow) ? node.leadsTo : node;
    if (typeof next === 'string') return next;
    if (next) {
      found = { path: `${found.path === '/' ? '' : found.path}/${name}`, node: next };
      continue;
    }
    if (++links > LINKS_MAX) return 'ELOOP';
    rest.unshift(
      ...absolutePath((node as SymbolicLink).target, found.path)
        .split('/')
        .filter(Boolean),
    );
    found = { path: '/', node: root };
  }
  return found;
}

/** Returns the directory at a path. Creates it and its parents if they're missing. */
export function makeDirectories(root: Directory, path: string, mode = 0o755): Directory {
  let current = root;
  let prefix = '';
  for (const name of absolutePath(path).split('/').filter(Boolean)) {
    prefix += `/${name}`;
    if (!current.entries.has(name)) current.entries.set(name, directory([], mode));
    const { node } = find(root, prefix);
    if (node.kind !== 'directory') throw new Errno('ENOTDIR');
    current = node;
  }
  return current;
}

/** Puts a file or directory at a path, and replaces anything that was there. Creates missing parents. */
export function place<T extends FileNode>(root: Directory, path: string, node: T): T {
  makeDirectories(root, parentOf(absolutePath(path))).entries.set(baseName(path), node);
  return node;
}

/** Writes to a file, and notifies its readers. */
export function writeText(target: RegularFile, text: string, now: Micros, append = true): void {
  if (target.store) return target.store(text);
  if (!append) Object.assign(target, { text: '', zeros: 0 });
  if (text === ZEROS) target.zeros = (target.zeros ?? 0) + text.length;
  else target.text += text;
  target.modified = now;
  for (const notify of target.readers ?? []) notify();
}

/** The size in bytes, as `ls -l` shows it. */
export function sizeOf(node: FileNode): number {
  if (node.kind === 'directory') return 4096;
  if (node.kind === 'link') return node.target.length;
  return node.kind === 'file' ? utf8(node.text).length + (node.zeros ?? 0) : 0;
}

/** The size of a file, or of all files in a folder. */
export function bytesIn(node: FileNode | undefined): number {
  if (node?.kind === 'directory')
    return [...node.entries.values()].reduce((sum, entry) => sum + bytesIn(entry), 0);
  return node ? sizeOf(node) : 0;
}
