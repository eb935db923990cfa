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
  parentOf,
  sizeOf,
} from '../../linux/files.ts';
import type { Micros } from '../../sim/time.ts';
import { readOptions, UsageError } from '../options.ts';
import { cannot, forEachOperand, isBusybox, joinLines, type Program, userName, users } from '../program.ts';
import { matchesPattern } from '../shell/patterns.ts';
import { formatDate } from './dates.ts';

export const ls: Program = async (process, args) => {
  const { flags, operands } = readOptions(args, 'laA1hRtrdFinS');
  const { files } = process;
  const sorted = operands.toSorted();
  const line = (name: string, node: FileNode): string => {
    const target = node.kind === 'link' && node.target && flags.has('l') ? ` -> ${node.target}` : '';
    return flags.has('l')
      ? `${formatLongEntry(node, flags.has('h'), process.sim.now)} ${name}${target}`
      : name;
  };
  const show = async (path: string): Promise<void> => {
    const entries = files
      .list(path, process.user)
      .filter(([name]) => flags.has('a') || flags.has('A') || !name.startsWith('.'));
    if (flags.has('a'))
      entries.unshift(['.', files.find(path).node], ['..', files.find(parentOf(path)).node]);
    if (flags.has('l')) await process.print(`total ${entries.length * 4}\n`);
    if (flags.has('t')) entries.sort(([, a], [, b]) => b.modified - a.modified);
    if (flags.has('r')) entries.reverse();
    await process.print(joinLines(entries.map(([name, node]) => line(name, node))));
    if (!flags.has('R')) return;
    for (const [name, node] of entries) {
      if (node.kind !== 'directory' || name === '.' || name === '..') continue;
      await process.print(`\n${path === '/' ? '' : path}/${name}:\n`);
      await show(`${path === '/' ? '' : path}/${name}`);
    }
  };
  const status = await forEachOperand(
    process,
    operands.length > 0 ? sorted : ['.'],
    async (operand, path) => {
      const { node } = files.find(path, { follow: !flags.has('l') || operand.endsWith('/') });
      const real = node.kind === 'link' && !flags.has('l') ? files.find(path).node : node;
      if (real.kind !== 'directory' || flags.has('d')) return process.print(`${line(operand, node)}\n`);
      if (operands.length > 1) await process.print(`${operand === sorted[0] ? '' : '\n'}${operand}:\n`);
      await show(path);
    },
  );
  return status && (isBusybox(process) ? 1 : 2);
};

const HALF_A_YEAR_MICROS = 15_552_000_000_000;

function formatLongEntry(node: FileNode, human: boolean, now: Micros): string {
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
  const isOld = now - node.modified > HALF_A_YEAR_MICROS;
  const time = formatDate(node.modified, isOld ? '%b %e  %Y' : '%b %e %H:%M');
  return `${kind}${sticky} ${String(links).padStart(4)} ${userName(node.uid).padEnd(8)} ${userName(node.gid).padEnd(8)} ${shown.padStart(9)} ${time}`;
}

function humanSize(bytes: number): string {
  const [unit, size] =
    Object.entries({ G: 1_073_741_824, M: 1_048_576, K: 1_024 }).find(([, each]) => bytes >= each) ?? [];
  return size ? `${(bytes / size).toFixed(1)}${unit}` : String(bytes);
}

export const mkdir: Program = async (process, args) => {
  const { flags, operands } = readOptions(args, 'pm:v');
  return forEachOperand(
    process,
    operands,
    (_, path) => process.files.makeDirectory(path, process.user, flags.has('p')),
    (operand, { message }) => `${cannot(process)} create directory '${operand}': ${message}`,
  );
};

export const touch: Program = async (process, args) => {
  const { files } = process;
  return forEachOperand(
    process,
    readOptions(args, 'acmd:t:r:').operands,
    (_, path) => {
      if (files.exists(path)) files.findForUpdate(path, process.user).modified = process.sim.now;
      else files.add(path, process.user, file(''));
    },
    (operand, { message }) => `${isBusybox(process) ? operand : `cannot touch '${operand}'`}: ${message}`,
  );
};

export const rm: Program = async (process, args) => {
  const { flags, operands } = readOptions(args, 'rRfiv');
  const { files } = process;
  const remove = (path: string): void => {
    const { node } = files.find(path, { follow: false });
    if (node.kind === 'directory' && !flags.has('r') && !flags.has('R')) throw new Errno('EISDIR');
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
  forEachOperand(process, readOptions(args, 'p').operands, (_, path) => {
    const { node } = process.files.find(path);
    if (node.kind !== 'directory') throw new Errno('ENOTDIR');
    if (node.entries.size > 0) throw new Errno('ENOTEMPTY');
    process.files.remove(path, process.user);
  });

function copyOf(node: FileNode): FileNode {
  if (node.kind === 'file') return file(node.text, node.mode);
  if (node.kind !== 'directory') return { ...node };
  const entries = [...node.entries].map(([name, entry]) => [name, copyOf(entry)] as const);
  return directory(entries, node.mode);
}

/** `cp` and `mv`. The last operand is the destination. If that's a directory, the files go inside it. */
const transfer =
  (move: boolean): Program =>
  async (process, args) => {
    const { flags, operands } = readOptions(args, 'rRafpLviTn');
    const { files } = process;
    const target = operands.at(-1) ?? '';
    const path = process.path(target);
    const into = files.exists(path) && files.find(path).node.kind === 'directory';
    const recursive = move || flags.has('r') || flags.has('R') || flags.has('a');
    return forEachOperand(
      process,
      operands.slice(0, -1),
      async (operand, from) => {
        const { node } = files.find(from, { follow: !move });
        if (node.kind === 'directory' && !recursive)
          return process.printError(`${process.name}: omitting directory '${operand}'`);
        const to = into ? `${path === '/' ? '' : path}/${baseName(from)}` : path;
        if (node.kind === 'file' && files.exists(to)) files.write(to, process.user, node.text);
        else files.add(to, process.user, copyOf(node));
        if (move) files.remove(from, process.user);
      },
      (operand, { message }) => `can't ${move ? 'rename' : 'stat'} '${operand}': ${message}`,
    );
  };

export const cp: Program = transfer(false);
export const mv: Program = transfer(true);

export const ln: Program = async (process, args) => {
  const { flags, operands } = readOptions(args, 'sfnv');
  const [target = '', name = baseName(target)] = operands;
  return forEachOperand(process, [name], (_, path) => {
    const { files } = process;
    if (flags.has('f') && files.exists(path)) files.remove(path, process.user);
    if (files.exists(path)) throw new Errno('EEXIST');
    files.add(path, process.user, flags.has('s') ? link(target) : files.find(process.path(target)).node);
  });
};

export const chmod: Program = async (process, args) => {
  const [mode = '', ...names] = args.filter((argument) => argument !== '-R');
  return forEachOperand(process, names, (_, path) => {
    checkSystemCall(process.user, isBusybox(process) ? 'chmod' : 'fchmodat');
    const node = process.files.findForUpdate(path, process.user);
    node.mode = /^[0-7]+$/.test(mode) ? Number.parseInt(mode, 8) : applySymbolicMode(mode, node.mode);
  });
};

function applySymbolicMode(text: string, before: number): number {
  let mode = before;
  for (const clause of text.split(',')) {
    const [, who = '', operator = '', what = ''] = /^([ugoa]*)([-+=])([rwxX]*)$/.exec(clause) ?? [];
    const bits = (what.includes('r') ? 4 : 0) | (what.includes('w') ? 2 : 0) | (/x/i.test(what) ? 1 : 0);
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
  const [owner = '', ...names] = args.filter((argument) => argument !== '-R');
  const [uid, gid] = owner
    .split(':')
    .map((name) =>
      name ? Number(Object.entries(users).find(([, known]) => known === name)?.[0] ?? name) : undefined,
    );
  if (Number.isNaN(uid) || Number.isNaN(gid)) throw new UsageError(`unknown user/group ${owner}`);
  const { files } = process;
  const change = (path: string): void => {
    files.chown(path, process.user, uid, gid);
    const { node } = files.find(path, { follow: false });
    if (node.kind === 'directory' && args.includes('-R'))
      for (const [name, { kind }] of node.entries) if (kind !== 'link') change(`${path}/${name}`);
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
  const { flags, operands } = readOptions(args, 'c:Lf');
  return forEachOperand(process, operands, async (operand, path) => {
    const { node, path: real } = process.files.find(path);
    const { type } = process.files.mountOf(real);
    const values: Readonly<Record<string, string>> = {
      a: node.mode.toString(8),
      s: String(sizeOf(node)),
      n: operand,
      u: String(node.uid),
      g: String(node.gid),
      U: userName(node.uid),
      G: userName(node.gid),
      ...(flags.has('f') && { T: filesystemNames[type] ?? type }),
    };
    const format =
      flags.get('c') ??
      (flags.has('f')
        ? '  File: "%n"\n  Type: %T'
        : '  File: %n\n  Size: %s\nAccess: (%a)  Uid: (%u/%U)   Gid: (%g/%G)');
    await process.print(
      `${format.replaceAll(/%(\w)/g, (whole, letter: string) => values[letter] ?? whole)}\n`,
    );
  });
};

export const find: Program = async (process, args) => {
  const first = args.findIndex((argument) => argument.startsWith('-'));
  const places = first < 0 ? args : args.slice(0, first);
  const tests = first < 0 ? [] : args.slice(first);
  const option = (name: string): string | undefined => {
    const index = tests.indexOf(name);
    return index < 0 ? undefined : tests[index + 1];
  };
  const [pattern, kind] = [option('-name'), option('-type')];
  const depth = Number(option('-maxdepth') ?? Number.POSITIVE_INFINITY);
  const matches: string[] = [];
  const visit = (path: string, node: FileNode, level: number): void => {
    const isKind = kind === undefined || { f: 'file', d: 'directory', l: 'link' }[kind] === node.kind;
    if (isKind && (pattern === undefined || matchesPattern(pattern, baseName(path)))) matches.push(path);
    if (node.kind !== 'directory' || level >= depth) return;
    for (const [name, entry] of node.entries) visit(`${path === '/' ? '' : path}/${name}`, entry, level + 1);
  };
  const status = await forEachOperand(process, places.length > 0 ? places : ['.'], (operand, path) =>
    visit(operand, process.files.find(path).node, 0),
  );
  return process.finish(joinLines(matches), status);
};

const DISK = { size: 101_430_960, used: 12_483_916 };

/** The `df` command. Source: busybox 1.37, coreutils/df.c. */
export const df: Program = async (process, args) => {
  const { flags, operands } = readOptions(args, 'hkmPTai');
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
  const header = `Filesystem           ${flags.has('h') ? '     Size' : '1K-blocks'}      Used Available Use% Mounted on`;
  const wanted = operands.length > 0 ? operands.map((operand) => mountOf(process.path(operand))) : paths;
  return process.finish(joinLines([header, ...wanted.map(row)]));
};

export const du: Program = async (process, args) => {
  const { operands } = readOptions(args, 'shakmd:c');
  const total = (node: FileNode): number =>
    node.kind === 'directory'
      ? [...node.entries.values()].reduce((sum, entry) => sum + total(entry), 4)
      : Math.ceil(sizeOf(node) / 4096) * 4;
  return forEachOperand(process, operands.length > 0 ? operands : ['.'], (operand, path) =>
    process.print(`${total(process.files.find(path).node)}\t${operand}\n`),
  );
};

const resolve =
  (follow: boolean): Program =>
  async (process, args) => {
    const { flags, operands } = readOptions(args, 'fen');
    const follows = follow || flags.has('f') || flags.has('e');
    let lacksLink = false;
    const status = await forEachOperand(process, operands, async (_, path) => {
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
  const path = `/tmp/tmp.${process.sim.random('mktemp').hex(6)}`;
  if (args.includes('-d')) process.files.makeDirectory(path, process.user);
  else process.files.add(path, process.user, file('', 0o600));
  return process.finish(`${path}\n`);
};

export const sync: Program = () => 0;
