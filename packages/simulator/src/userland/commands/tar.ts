/** `tar`, which `kubectl cp` runs in the container. Source: busybox 1.37, GNU tar 1.35. */
import { packTar, type TarEntry, unpackTar } from '../../api/encoding/tar.ts';
import { absolutePath, file, link, parentOf } from '../../linux/files.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { UsageError } from '../options.ts';
import { forEachOperand, isBusybox, joinLines, type Program, readAll } from '../program.ts';
import { noteUnsimulatedUse, readOptions } from '../simulated-flags.ts';

export const tar: Program = async (process, [first = '', ...rest]) => {
  const args = [first.startsWith('-') ? first : `-${first}`, ...rest];
  const { flags, operands } = readOptions('tar', args);
  if (flags.has('v') && !flags.has('x')) noteUnsimulatedUse(process, 'the flag -v of tar -c and tar -t');
  if (['z', 'j', 'J'].some((letter) => flags.has(letter)))
    throw new UsageError("this page's tar doesn't support compression");
  if (!['c', 'x', 't'].some((letter) => flags.has(letter))) throw new UsageError('use -c, -x or -t');
  const archive = flags.get('f') ?? '-';
  const folder = flags.get('C') ?? '.';
  if (!process.files.exists(process.path(folder))) {
    const what = isBusybox(process) ? `can't change directory to '${folder}'` : `${folder}: Cannot open`;
    return process.fail(`tar: ${what}: No such file or directory`, isBusybox(process) ? 1 : 2);
  }
  if (flags.has('c')) return finish(process, await create(process, archive, process.path(folder), operands));
  const { text, status } = await readAll(process, [archive]);
  const entries = unpackTar(text);
  if (!entries)
    throw new UsageError(isBusybox(process) ? 'invalid tar magic' : 'This does not look like a tar archive');
  const wanted = entries.filter(
    ({ name }) => operands.length === 0 || operands.some((operand) => `${name}/`.startsWith(`${operand}/`)),
  );
  if (flags.has('t') || flags.has('v'))
    await process.print(
      joinLines(wanted.map(({ name, kind }) => (kind === 'directory' ? `${name}/` : name))),
    );
  if (status !== 0 || !flags.has('x')) return finish(process, status);
  return finish(process, await extract(process, process.path(folder), wanted));
};

async function create(
  process: LinuxProcess,
  archive: string,
  folder: string,
  names: readonly string[],
): Promise<number> {
  const { user, files } = process;
  const entries: TarEntry[] = [];
  const add = (name: string, path: string): void => {
    const { node } = files.find(path, { follow: false });
    if (node.kind === 'device') return;
    const text = node.kind === 'link' ? node.target : node.kind === 'file' ? files.read(path, user) : '';
    if (name) entries.push({ name, kind: node.kind, mode: node.mode, text });
    if (node.kind === 'directory')
      for (const [child] of files.list(path, user))
        add(name ? `${name}/${child}` : child, `${path}/${child}`);
  };
  const busybox = isBusybox(process);
  if (names.some((name) => name.startsWith('/') && (!busybox || files.exists(name))))
    await process.printError(
      `tar: ${busybox ? "removing leading '/'" : "Removing leading `/'"} from member names`,
    );
  const status = await forEachOperand(
    process,
    names,
    (name) => add(name.replace(/^\/+|\/+$/g, ''), absolutePath(name, folder)),
    (name, { message }) => `${name}: ${busybox ? '' : 'Cannot stat: '}${message}`,
  );
  if (archive === '-') await process.print(packTar(entries));
  else files.write(process.path(archive), user, packTar(entries));
  return status;
}

function extract(process: LinuxProcess, folder: string, entries: readonly TarEntry[]): Promise<number> {
  const { user, files } = process;
  const byName = new Map(entries.map((entry) => [entry.name, entry]));
  return forEachOperand(
    process,
    [...byName.keys()],
    (name) => {
      const { kind, mode, text } = byName.get(name) as TarEntry;
      // Normalize the name first, so that `..` can't escape the target folder.
      const path = absolutePath(folder + absolutePath(name));
      files.makeDirectory(kind === 'directory' ? path : parentOf(path), user, true);
      if (kind !== 'directory') files.add(path, user, kind === 'link' ? link(text) : file(text, mode));
    },
    (name, { message }) =>
      `${isBusybox(process) ? `can't open '${name}'` : `${name}: Cannot open`}: ${message}`,
  );
}

async function finish(process: LinuxProcess, status: number): Promise<number> {
  if (status === 0) return 0;
  const busybox = isBusybox(process);
  const message = busybox ? 'error exit delayed from' : 'Exiting with failure status due to';
  return process.fail(`tar: ${message} previous errors`, busybox ? 1 : 2);
}
