/** What a process finds in the stand-in: a WebContainer's few commands, and a Node.js with its reported faults. */
import { existsSync } from 'node:fs';
import { mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { delimiter, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { transform } from 'sucrase';

/** A real one reportedly has these, and no grep, sed, awk or sleep (stackblitz/webcontainer-core#1013 and #1165). */
const COMMANDS =
  'bash cat chmod clear cp curl echo env false getconf head hostname jq kill ln ls mkdir mv node npm npx ps pwd python3 rm rmdir sh sort tail touch true uptime which xxd'.split(
    ' ',
  );

/** Returns a folder with those commands, as far as this machine has them. */
export async function linkCommands(base: string): Promise<string> {
  const bin = join(base, 'bin');
  const folders = [dirname(process.execPath), ...(process.env.PATH ?? '').split(delimiter)];
  await mkdir(bin);
  for (const name of COMMANDS) {
    const found = folders.map((folder) => join(folder, name)).find(existsSync);
    if (found) await symlink(found, join(bin, name));
  }
  return bin;
}

/**
 * Writes what each process loads first, and returns the options that load it. The files are JavaScript, because a process
 * takes four times as long to start if it has to strip types.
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
