/** Reads and writes real files for the engine's kubectl, which only handles files as strings. */
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import type { Invocation } from '@one-pod/simulator/internal/kubectl/command-line/verb.ts';
import type { CommandOptions } from '@one-pod/simulator/internal/kubectl/terminal/terminal.ts';
import { decodeLikeKubectl } from './decoded-text.ts';

export type ParsedKubectlCommand = Pick<Invocation, 'command' | 'flags'>;

const isCopyCommand = ({ command }: ParsedKubectlCommand): boolean => command === 'kubectl cp';

function filenames(command: ParsedKubectlCommand): string[] {
  const { flags } = command;
  if (isCopyCommand(command)) return flags.args.slice(0, 1);
  return [
    ...['filename', 'kustomize', 'from-env-file', 'patch-file'].flatMap((name) =>
      flags.all(name).flatMap((value) => value.split(',')),
    ),
    ...flags.all('from-file').map((value) => value.slice(value.indexOf('=') + 1)),
  ];
}

/** Reads the files and the stdin that a command needs. Missing files are left out, for kubectl to report. */
export async function readCommandInput(command: ParsedKubectlCommand): Promise<CommandOptions> {
  const names = filenames(command);
  const recursive = isCopyCommand(command) || command.flags.on('recursive');
  const readsPipe = names.includes('-') || (command.flags.on('stdin') && !process.stdin.isTTY);
  return {
    ...(readsPipe && { stdin: decodeLikeKubectl(await buffer(process.stdin)) }),
    files: readLocalFiles(names, recursive),
  };
}

/** The texts of these files, and of the files in these folders. */
export function readLocalFiles(names: readonly string[], recursive: boolean): Record<string, string> {
  const files = names.flatMap((name) => {
    const stats = name === '-' ? undefined : statSync(name, { throwIfNoEntry: false });
    if (!stats?.isDirectory()) return stats?.isFile() ? name : [];
    return readdirSync(name, { recursive, encoding: 'utf8' })
      .map((file) => join(name, file))
      .filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile());
  });
  return Object.fromEntries(files.map((name) => [name, decodeLikeKubectl(readFileSync(name))]));
}

/** Writes what `kubectl cp` has downloaded, and what `kubectl edit` couldn't send. */
export function writeOutput(command: ParsedKubectlCommand, files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    if (!isCopyCommand(command) && !name.startsWith('/tmp/')) continue;
    mkdirSync(dirname(name), { recursive: true });
    writeFileSync(name, text);
  }
}
