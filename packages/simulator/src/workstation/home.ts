/** Converts between a command's `files` option and the file system of the machine where kubectl runs. */
import { setOwn } from '../api/own-value.ts';
import type { CommandOptions } from '../kubectl/terminal/terminal.ts';
import {
  absolutePath,
  type Directory,
  directory,
  Errno,
  executable,
  type FileNode,
  file,
  makeDirectories,
  place,
} from '../linux/files.ts';
import { StringOutput, TextInput } from '../linux/streams.ts';

export const HOME = '/home/user';
export const WORK: string = `${HOME}/work`;

type Files = NonNullable<CommandOptions['files']>;

export function createWorkstationRoot(programs: readonly string[], files: Files): Directory {
  const nullDevice = {
    ...file(''),
    kind: 'device' as const,
    mode: 0o666,
    input: () => new TextInput(''),
    output: () => new StringOutput(),
  };
  const root = directory([
    ['bin', directory(programs.map((name) => [name, executable()]))],
    ['dev', directory([['null', nullDevice]])],
    ['tmp', directory([], 0o1777)],
  ]);
  makeDirectories(root, WORK);
  writeFiles(root, files);
  return root;
}

export function writeFiles(root: Directory, files: Files): void {
  for (const [name, text] of Object.entries(files)) {
    try {
      const path = absolutePath(name.replace(/^~/, HOME), WORK);
      if (name.endsWith('/')) makeDirectories(root, path);
      else place(root, path, file(text, text.startsWith('#!') || name.endsWith('.sh') ? 0o755 : 0o644));
    } catch (error) {
      // Skip conflicting paths. `files` is a flat map that can hold both `a` and `a/b`, but a file system
      // can't.
      if (!(error instanceof Errno)) throw error;
    }
  }
}

/**
 * Returns all files outside /bin, keyed by names such as `pod.yaml` or `~/.kube/config`. An empty folder's
 * name ends with a slash.
 */
export function readUserFiles(root: Directory): Record<string, string> {
  const files: Record<string, string> = {};
  const visit = (node: FileNode, path: string): void => {
    const add = (name: string, text: string): void => {
      setOwn(files, name.replace(`${WORK}/`, '').replace(HOME, '~'), text);
    };
    if (node.kind === 'file') add(path, node.text);
    if (node.kind !== 'directory') return;
    if (node.entries.size === 0 && path !== WORK && path !== '/tmp') add(`${path}/`, '');
    for (const [name, entry] of node.entries) visit(entry, `${path}/${name}`);
  };
  for (const [name, node] of root.entries) if (name !== 'bin') visit(node, `/${name}`);
  return files;
}
