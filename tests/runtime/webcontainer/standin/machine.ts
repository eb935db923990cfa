/** Sets up the WebContainer stand-in's environment: a PATH with few commands, and Node.js with known bugs. */
import { existsSync } from 'node:fs';
import { mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { delimiter, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { transform } from 'sucrase';

/**
 * The commands that a real WebContainer reportedly has. It lacks grep, sed, awk and sleep
 * (stackblitz/webcontainer-core#1013 and #1165).
 */
const COMMANDS =
  'bash cat chmod clear cp curl echo env false getconf head hostname jq kill ln ls mkdir mv node npm npx ps pwd python3 rm rmdir sh sort tail touch true uptime which xxd'.split(
    ' ',
  );

/** Creates a folder with symlinks to the `COMMANDS` that this machine has, and returns its path. */
export async function linkCommands(base: string): Promise<string> {
  const bin = join(base, 'bin');
  const folders = [dirname(process.execPath), ...(process.env.PATH ?? '').split(delimiter)];
  await mkdir(bin);
  for (const name of COMMANDS) {
    const target = folders.map((folder) => join(folder, name)).find(existsSync);
    if (target) await symlink(target, join(bin, name));
  }
  return bin;
}

/**
 * Writes the preload scripts, and returns the NODE_OPTIONS that load them. They're compiled to JavaScript,
 * because a process takes four times as long to start if it has to strip types.
 */
export async function writePreloads(folder: string): Promise<string> {
  const options = ['raw-mode.ts', 'known-faults.ts', 'odd-event-loop.ts'].map(async (name) => {
    const source = await readFile(join(import.meta.dirname, name), 'utf8');
    const file = join(folder, `${name}.mjs`);
    await writeFile(file, transform(source, { transforms: ['typescript'] }).code);
    return `--import=${pathToFileURL(file)}`;
  });
  return (await Promise.all(options)).join(' ');
}
