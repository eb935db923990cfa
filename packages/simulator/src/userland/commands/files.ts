/** Programs that show and change files. Source: POSIX.1-2024, busybox 1.37. */
import { checkSystemCall } from '../../linux/credentials.ts';
import { Errno, errnoOf } from '../../linux/errno.ts';
import {
  baseName,
  bytesIn,
  directory,
  type FileNode,
  file,
  link,
  nodeAt,
  parentOf,
  sizeOf,
} from '../../linux/files.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { UsageError } from '../options.ts';
import { cannot, forEachOperand, isBusybox, joinLines, type Program } from '../program.ts';
import { matchesPattern } from '../shell/patterns.ts';
import { noteUnsimulatedUse, parseFlags, readOptions } from '../simulated-flags.ts';
import { findAccount, groupName, userName } from '../user-names.ts';
import { formatDate } from './dates.ts';

const childOf = (folder: string, name: string): string => `${folder.replace(/\/$/, '')}/${name}`;

export const ls: Program = async (process, args) => {
  const { flags, operands } = readOptions('ls', args);
  const { files } = process;
  const sort = (entries: (readonly [string, FileNode])[]): void => {
    if (flags.has('t')) entries.sort(([, a], [, b]) => b.modified - a.modified);
    if (flags.has('r')) entries.reverse();
  };
  const line = (name: string, node: FileNode): string => {
    const target = node.kind === 'link' && node.target && flags.has('l') ? ` -> ${node.target}` : '';
    return flags.has('l') ? `${formatLongEntry(process, node, flags.has('h'))} ${name}${target}` : name;
  };
  let hasPrinted = false;
  const show = async (folder: string): Promise<void> => {
    const path = process.path(folder);
    const entries = files
      .list(path, process.user)
      .filter(([name]) => flags.has('a') || flags.has('A') || !name.startsWith('.'));
    if (flags.has('a'))
      entries.unshift(['.', files.find(path).node], ['..', files.find(parentOf(path)).node]);
    if (operands.length > 1 || flags.has('R')) await process.print(`${hasPrinted ? '\n' : ''}${folder}:\n`);
    hasPrinted = true;
    if (flags.has('l')) await process.print(`total ${entries.length * 4}\n`);
    sort(entries);
    await process.print(joinLines(entries.map(([name, node]) => line(name, node))));
    if (!flags.has('R')) return;
    for (const [name, node] of entries) {
      if (node.kind !== 'directory' || name === '.' || name === '..') continue;
      await show(childOf(folder, name));
    }
  };
  const named: [string, FileNode][] = [];
  const missing = await forEachOperand(
    process,
    operands.length > 0 ? operands.toSorted() : ['.'],
    (operand, path) => {
      named.push([operand, files.find(path, { follow: !flags.has('l') || operand.endsWith('/') }).node]);
    },
  );
  sort(named);
  const folders = named.flatMap(([name, { kind }]) => (kind === 'directory' && !flags.has('d') ? name : []));
  for (const [name, node] of named) if (!folders.includes(name)) await process.print(`${line(name, node)}\n`);
  hasPrinted = named.length > folders.length;
  const status = (await forEachOperand(process, folders, show)) || missing;
  return status && (isBusybox(process) ? 1 : 2);
};

const HALF_A_YEAR_MICROS = 15_552_000_000_000;

function formatLongEntry(process: LinuxProcess, node: FileNode, human: boolean): string {
  const letters = { file: '-', directory: 'd', link: 'l', device: 'c' };
  const kind = node.kind === 'device' && node.block ? 'b' : letters[node.kind];
  const mode = [...'rwxrwxrwx']
    .map((letter, index) => (node.mode & (0o400 >> index) ? letter : '-'))
    .join('');
  const group = node.mode & 0o2000 ? `${mode.slice(0, 5)}s${mode.slice(6)}` : mode;
  const sticky = node.mode & 0o1000 ? `${group.slice(0, 8)}t` : group;
  const links =
    node.kind === 'directory'
      ? 2 + [...node.entries.values()].filter((entry) => entry.kind === 'directory').length
      : 1;
  const size = sizeOf(node);
  const shown = human ? humanSize(size) : String(size);
  const isOld = process.sim.now - node.modified > HALF_A_YEAR_MICROS;
  const time = formatDate(node.modified, isOld ? '%b %e  %Y' : '%b %e %H:%M');
  return `${kind}${sticky} ${String(links).padStart(4)} ${userName(process, node.uid).padEnd(8)} ${groupName(process, node.gid).padEnd(8)} ${shown.padStart(9)} ${time}`;
}

function humanSize(bytes: number): string {
  const [unit, size] =
    Object.entries({ G: 1_073_741_824, M: 1_048_576, K: 1_024 }).find(([, each]) => bytes >= each) ?? [];
  return size ? `${(bytes / size).toFixed(1)}${unit}` : String(bytes);
}

export const mkdir: Program = async (process, args) => {
  const { flags, operands } = readOptions('mkdir', args);
  return forEachOperand(
    process,
    operands,
    (_, path) => process.files.makeDirectory(path, process.user, flags.has('p')),
    (operand, { message }) => `${cannot(process)} create directory '${operand}': ${message}`,
  );
};

export const touch: Program = async (process, args) => {
  const { files } = process;
  const { flags, operands } = readOptions('touch', args);
  return forEachOperand(
    process,
    operands,
    (_, path) => {
      const node = files.exists(path) && files.findForUpdate(path, process.user);
      if (node && (flags.has('m') || !flags.has('a'))) node.modified = process.sim.now;
      if (!node && !flags.has('c')) files.add(path, process.user, file(''));
    },
    (operand, { message }) => `${isBusybox(process) ? operand : `cannot touch '${operand}'`}: ${message}`,
  );
};

export const rm: Program = async (process, args) => {
  const { flags, operands } = readOptions('rm', args);
  const { files } = process;
  const remove = (path: string): void => {
    const { node } = files.find(path, { follow: false });
    if (node.kind === 'directory' && !flags.has('r')) throw new Errno('EISDIR');
    files.remove(path, process.user);
  };
  return forEachOperand(
    process,
    operands,
    (_, path) => {
      const error = errnoOf(() => remove(path));
      if (error && !(flags.has('f') && error.code === 'ENOENT')) throw error;
    },
    (operand, { message }) => `${cannot(process)} remove '${operand}': ${message}`,
  );
};

export const rmdir: Program = async (process, args) =>
  forEachOperand(process, readOptions('rmdir', args).operands, (_, path) => {
    const { node } = process.files.find(path);
    if (node.kind !== 'directory') throw new Errno('ENOTDIR');
    if (node.entries.size > 0) throw new Errno('ENOTEMPTY');
    process.files.remove(path, process.user);
  });

/**
 * Moves a regular file within its file system, and returns false for any other move. It stays the same file,
 * so a program that has it open keeps writing to it.
 */
function renameFile({ files, user }: LinuxProcess, from: string, to: string): boolean {
  const { node, path } = files.find(from, { follow: false });
  const old = nodeAt(files.root, to, { follow: false });
  if (node.kind !== 'file' || old === node || (old && old.kind !== 'file')) return false;
  if (files.mountOf(path) !== files.mountOf(files.find(old ? to : parentOf(to)).path)) return false;
  const { uid, gid, modified } = node;
  if (old) files.remove(to, user);
  files.add(to, user, node);
  Object.assign(node, { uid, gid, modified });
  files.remove(from, user);
  return true;
}

/** `cp` and `mv`. The last operand is the destination. If that's a directory, the files go inside it. */
const transfer =
  (move: boolean): Program =>
  async (process, args) => {
    const { flags, operands } = readOptions(move ? 'mv' : 'cp', args);
    const { files, user } = process;
    const target = operands.at(-1) ?? '';
    const path = process.path(target);
    const into = nodeAt(files.root, path)?.kind === 'directory';
    if (operands.length < 2) throw new UsageError('missing file operand');
    if (operands.length > 2 && !into) throw new UsageError(`target '${target}' is not a directory`);
    const recursive = move || flags.has('r') || flags.has('a');
    const followsLinks = !recursive || flags.has('L');
    const copyNode = (from: string, to: string, follow: boolean): void => {
      const { node, path: real } = files.find(from, { follow });
      if (`${to}/`.startsWith(childOf(real, ''))) throw new Errno('EINVAL');
      if (node.kind === 'directory') {
        const entries = files.list(from, user);
        const isNew = !files.exists(to);
        if (isNew) files.add(to, user, directory());
        for (const [name] of entries) copyNode(childOf(from, name), childOf(to, name), followsLinks);
        if (isNew) files.find(to).node.mode = node.mode;
      } else if (node.kind !== 'file') files.add(to, user, { ...node });
      else {
        const text = move ? node.text : files.read(from, user);
        const error = files.exists(to) ? errnoOf(() => files.write(to, user, text)) : 'missing';
        if (error instanceof Errno && !(error.code === 'EACCES' && (move || flags.has('f')))) throw error;
        if (error) files.add(to, user, file(text, node.mode));
      }
      if (node.kind === 'link' || !(move || flags.has('p') || flags.has('a'))) return;
      // Preserve as much as the user may.
      errnoOf(() => {
        Object.assign(files.findForUpdate(to, user), { mode: node.mode, modified: node.modified });
        files.chown(to, user, node.uid, node.gid);
      });
    };
    return forEachOperand(
      process,
      operands.slice(0, -1),
      (operand, from) => {
        if (!recursive && files.find(from).node.kind === 'directory') throw new Errno('EISDIR');
        // `cp -r folder/. target` copies the folder's contents.
        const to = into && !/(^|\/)\.\/?$/.test(operand) ? childOf(path, baseName(from)) : path;
        if (move && renameFile(process, from, to)) return;
        copyNode(from, to, followsLinks || /\/\.?$/.test(operand));
        if (move) files.remove(from, user);
      },
      (operand, { code, message }) =>
        code === 'EISDIR' && !recursive
          ? `omitting directory '${operand}'`
          : `can't ${move ? 'rename' : 'stat'} '${operand}': ${message}`,
    );
  };

export const cp: Program = transfer(false);
export const mv: Program = transfer(true);

export const ln: Program = async (process, args) => {
  const { flags, operands } = readOptions('ln', args);
  const { files, user } = process;
  const targets = [...operands];
  const name = (targets.length > 1 && targets.pop()) || '.';
  const into = nodeAt(files.root, process.path(name), { follow: !flags.has('n') })?.kind === 'directory';
  const nameFor = (target: string): string => (into ? childOf(name, baseName(target)) : name);
  return forEachOperand(
    process,
    targets,
    (target, from) => {
      const path = process.path(nameFor(target));
      if (nodeAt(files.root, path, { follow: false })) {
        if (!flags.has('f')) throw new Errno('EEXIST');
        files.remove(path, user);
      }
      files.add(path, user, flags.has('s') ? link(target) : files.find(from).node);
    },
    (target, { message }) => `${nameFor(target)}: ${message}`,
  );
};

/** Lists a path and, if `isRecursive`, everything below it but links. */
function listTree(process: LinuxProcess, path: string, isRecursive: boolean): string[] {
  const { node } = process.files.find(path, { follow: false });
  const entries = isRecursive && node.kind === 'directory' ? [...node.entries] : [];
  return [
    path,
    ...entries.flatMap(([name, { kind }]) =>
      kind === 'link' ? [] : listTree(process, childOf(path, name), true),
    ),
  ];
}

export const chmod: Program = async (process, args) => {
  const { flags, operands } = readOptions('chmod', args);
  const [mode = '', ...names] = operands;
  if (!/^([0-7]+|([ugoa]*[-+=][rwxX]*(,|$))+)$/.test(mode))
    noteUnsimulatedUse(process, `the mode ${mode} of chmod`);
  return forEachOperand(process, names, (_, path) => {
    checkSystemCall(process.user, isBusybox(process) ? 'chmod' : 'fchmodat');
    for (const each of listTree(process, path, flags.has('R'))) {
      const node = process.files.findForUpdate(each, process.user);
      // X only applies to folders, and to files that are already executable.
      const symbolic = mode.replaceAll('X', node.kind === 'directory' || node.mode & 0o111 ? 'x' : '');
      node.mode = /^[0-7]+$/.test(mode) ? Number.parseInt(mode, 8) : applySymbolicMode(symbolic, node.mode);
    }
  });
};

function applySymbolicMode(text: string, before: number): number {
  let mode = before;
  for (const clause of text.split(',')) {
    const [, who = '', operator = '', what = ''] = /^([ugoa]*)([-+=])([rwx]*)$/.exec(clause) ?? [];
    const bits = (what.includes('r') ? 4 : 0) | (what.includes('w') ? 2 : 0) | (what.includes('x') ? 1 : 0);
    const classes = [...(who === '' || who.includes('a') ? 'ugo' : who)].map(
      (letter) => 'ogu'.indexOf(letter) * 3,
    );
    for (const shift of classes) {
      if (operator === '=') mode &= ~(7 << shift);
      mode = operator === '-' ? mode & ~(bits << shift) : mode | (bits << shift);
    }
  }
  return mode;
}

export const chown: Program = async (process, args) => {
  const { flags, operands } = readOptions('chown', args);
  const [owner = '', ...names] = operands;
  const { files } = process;
  const [user = '', group] = owner.split(':');
  const account = findAccount(files, 'passwd', user);
  const uid = user ? (account?.id ?? Number(user)) : undefined;
  // `nginx:` means the user's own group.
  const gid = group
    ? (findAccount(files, 'group', group)?.id ?? Number(group))
    : group === ''
      ? account?.gid
      : undefined;
  if (Number.isNaN(uid) || Number.isNaN(gid)) {
    process.notSimulated(
      "all of an image's users and groups",
      'If the real image has this one, use its number here.',
    );
    throw new UsageError(`unknown user/group ${owner}`);
  }
  const change = (path: string): void => {
    for (const each of listTree(process, path, flags.has('R'))) files.chown(each, process.user, uid, gid);
  };
  return forEachOperand(
    process,
    names,
    (_, path) => change(path),
    (name, { message }) => `${isBusybox(process) ? name : `changing ownership of '${name}'`}: ${message}`,
  );
};

/** The names that `stat -f` prints for filesystem types, where they differ from those in `mount`. */
const filesystemNames: Readonly<Record<string, string>> = {
  cgroup2: 'cgroup2fs',
  ext4: 'ext2/ext3',
  overlay: 'overlayfs',
};

export const stat: Program = async (process, args) => {
  const { flags, operands } = readOptions('stat', args);
  return forEachOperand(process, operands, async (operand, path) => {
    const { node, path: real } = process.files.find(path, { follow: flags.has('L') || flags.has('f') });
    const { type } = process.files.mountOf(real);
    const values: Readonly<Record<string, string>> = {
      a: node.mode.toString(8),
      s: String(sizeOf(node)),
      n: operand,
      u: String(node.uid),
      g: String(node.gid),
      U: userName(process, node.uid),
      G: groupName(process, node.gid),
      ...(flags.has('f') && { T: filesystemNames[type] ?? type }),
    };
    const format =
      flags.get('c') ??
      (flags.has('f')
        ? '  File: "%n"\n  Type: %T'
        : '  File: %n\n  Size: %s\nAccess: (%a)  Uid: (%u/%U)   Gid: (%g/%G)');
    for (const [whole, letter = ''] of format.matchAll(/%(.)/g))
      if (!(letter in values)) noteUnsimulatedUse(process, `${whole} in the format of stat`);
    await process.print(
      `${format.replaceAll(/%(\w)/g, (whole, letter: string) => values[letter] ?? whole)}\n`,
    );
  });
};

export const find: Program = async (process, args) => {
  const { flags, operands, all } = parseFlags('find', args);
  const places = args.slice(
    0,
    [...args, '-'].findIndex((word) => /^[-!(]/.test(word)),
  );
  const kind = flags.get('type');
  if (operands.includes('!')) noteUnsimulatedUse(process, 'the operator ! of find');
  if (kind && !/^[fdl]$/.test(kind)) noteUnsimulatedUse(process, `the type ${kind} of find`);
  const depth = Number(flags.get('maxdepth') ?? Number.POSITIVE_INFINITY);
  const matches: string[] = [];
  const visit = (path: string, node: FileNode, level: number): void => {
    const isKind = kind === undefined || { f: 'file', d: 'directory', l: 'link' }[kind] === node.kind;
    if (isKind && all('name').every((pattern) => matchesPattern(pattern, baseName(path)))) matches.push(path);
    if (node.kind !== 'directory' || level >= depth) return;
    for (const [name, entry] of node.entries) visit(childOf(path, name), entry, level + 1);
  };
  const status = await forEachOperand(process, places.length > 0 ? places : ['.'], (operand, path) =>
    visit(operand, process.files.find(path).node, 0),
  );
  return process.finish(joinLines(matches), status);
};

const DISK = { size: 101_430_960, used: 12_483_916 };

/** The `df` command. Source: busybox 1.37, coreutils/df.c. */
export const df: Program = async (process, args) => {
  const { flags, operands } = readOptions('df', args);
  const readable = (size: number): string =>
    size < 1_048_576 ? `${(size / 1_024).toFixed(1)}M` : `${(size / 1_048_576).toFixed(1)}G`;
  const shown = (kibibytes: number): string =>
    (flags.has('h') ? readable(kibibytes) : String(kibibytes)).padStart(9);
  const paths = process.files.mounts
    .map(({ path }) => path)
    .filter((path) => !/^\/(proc|sys|dev\/pts|dev\/mqueue)(\/|$)/.test(path));
  const mountOf = (path: string): string =>
    paths
      .filter((mount) => mount === '/' || path === mount || path.startsWith(`${mount}/`))
      .reduce((longest, mount) => (mount.length > longest.length ? mount : longest), '/');
  const row = (path: string): string => {
    const { node } = process.files.find(path);
    const bytes = node.kind === 'directory' ? (node.capacity ?? node.diskBytes) : undefined;
    const { size, used } =
      bytes && Number.isFinite(bytes)
        ? { size: Math.ceil(bytes / 1_024), used: Math.ceil(bytesIn(node) / 1_024) }
        : DISK;
    const columns = [size, used, Math.max(0, size - used)].map(shown).join(' ');
    const share = `${Math.min(100, Math.round((100 * used) / size))}%`.padStart(4);
    return `${(process.files.mounts.findLast((mount) => mount.path === path)?.source ?? '').padEnd(20)} ${columns} ${share} ${path}`;
  };
  const header = `Filesystem           ${flags.has('h') ? '     Size' : flags.has('P') ? '1024-blocks' : '1K-blocks'}      Used Available ${flags.has('P') ? 'Capacity' : 'Use%'} Mounted on`;
  const wanted = operands.length > 0 ? operands.map((operand) => mountOf(process.path(operand))) : paths;
  return process.finish(joinLines([header, ...wanted.map(row)]));
};

export const du: Program = async (process, args) => {
  const { flags, operands } = readOptions('du', args);
  const lines: string[] = [];
  const measure = (name: string, node: FileNode, isOperand = false): number => {
    const size =
      node.kind === 'directory'
        ? [...node.entries].reduce((sum, [inner, entry]) => sum + measure(childOf(name, inner), entry), 4)
        : Math.ceil(sizeOf(node) / 4096) * 4;
    if (isOperand || (node.kind === 'directory' && !flags.has('s'))) lines.push(`${size}\t${name}`);
    return size;
  };
  const status = await forEachOperand(process, operands.length > 0 ? operands : ['.'], (operand, path) => {
    measure(operand, process.files.find(path).node, true);
  });
  return process.finish(joinLines(lines), status);
};

const resolve =
  (follow: boolean): Program =>
  async (process, args) => {
    const { flags, operands } = readOptions('readlink', args);
    const follows = follow || flags.has('f') || flags.has('e');
    let lacksLink = false;
    const status = await forEachOperand(process, operands, async (_, path) => {
      // Without -e, the last part of the path doesn't have to exist.
      if (follows && !flags.has('e') && !nodeAt(process.files.root, path, { follow: false }))
        return process.print(
          childOf(process.files.find(parentOf(path)).path, baseName(path)) + (flags.has('n') ? '' : '\n'),
        );
      const { path: real, node } = process.files.find(path, { follow: follows });
      if (node.kind === 'link' && node.leadsTo === 'EACCES') throw new Errno('EACCES');
      if (node.kind === 'device' && /\/fd\/\d$|^\/dev\/std/.test(real))
        process.notSimulated("the links to a process's open files", "They're devices here.");
      if (node.kind !== 'link' && !follows) lacksLink = true;
      else await process.print(`${node.kind === 'link' ? node.target : real}${flags.has('n') ? '' : '\n'}`);
    });
    return lacksLink ? 1 : status;
  };

export const readlink: Program = resolve(false);
export const realpath: Program = resolve(true);

const pathPart =
  (part: (path: string) => string): Program =>
  async (process, [path = '', suffix = '']) => {
    const text = part(path);
    return process.finish(`${suffix && text.endsWith(suffix) ? text.slice(0, -suffix.length) : text}\n`);
  };

export const basename: Program = pathPart(baseName);
export const dirname: Program = pathPart((path) =>
  path.includes('/') ? parentOf(path.replace(/\/+$/, '')) : '.',
);

export const mktemp: Program = async (process, args) => {
  const { flags, operands } = readOptions('mktemp', args);
  const [template = '/tmp/tmp.XXXXXX'] = operands;
  const name = template.replace(/X{3,}(?=[^X]*$)/, ({ length }) => process.sim.random('mktemp').hex(length));
  if (flags.has('d')) process.files.makeDirectory(process.path(name), process.user);
  else process.files.add(process.path(name), process.user, file('', 0o600));
  return process.finish(`${name}\n`);
};

export const sync: Program = () => 0;
