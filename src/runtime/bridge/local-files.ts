/** The engine's kubectl takes its files as text and returns those that it has written. This puts them on a real disk. */
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import type { Invocation } from '../../engine/kubectl/command-line/verb.ts';
import type { CommandOptions } from '../../engine/kubectl/terminal/terminal.ts';
import { decodedText } from './decoded-text.ts';

export type Command = Pick<Invocation, 'command' | 'flags'>;

const copies = ({ command }: Command): boolean => command === 'kubectl cp';

function filenames(command: Command): string[] {
  const { flags } = command;
  if (copies(command)) return flags.args.slice(0, 1);
  return [
    ...['filename', 'kustomize', 'from-env-file', 'patch-file'].flatMap((name) =>
      flags.all(name).flatMap((value) => value.split(',')),
    ),
    ...flags.all('from-file').map((value) => value.slice(value.indexOf('=') + 1)),
  ];
}

/** What a command reads. A file that doesn't exist is left out, and kubectl says so. */
export async function inputOf(command: Command): Promise<CommandOptions> {
  const names = filenames(command);
  const recursive = copies(command) || command.flags.on('recursive');
  const readsPipe = names.includes('-') || (command.flags.on('stdin') && !process.stdin.isTTY);
  return {
    ...(readsPipe && { stdin: decodedText(await buffer(process.stdin)) }),
    files: filesNamed(names, recursive),
  };
}

/** The texts of these files, and of the files in these folders. */
export function filesNamed(names: readonly string[], recursive: boolean): Record<string, string> {
  const files = names.flatMap((name) => {
    const stats = name === '-' ? undefined : statSync(name, { throwIfNoEntry: false });
    if (!stats?.isDirectory()) return stats?.isFile() ? name : [];
    return readdirSync(name, { recursive, encoding: 'utf8' })
      .map((file) => join(name, file))
      .filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile());
  });
  return Object.fromEntries(files.map((name) => [name, decodedText(readFileSync(name))]));
}

/** Writes what `kubectl cp` has downloaded, and what `kubectl edit` couldn't send. */
export function writeOutput(command: Command, files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    if (!copies(command) && !name.startsWith('/tmp/')) continue;
    mkdirSync(dirname(name), { recursive: true });
    writeFileSync(name, text);
  }
}
