/** Runs kubectl as a process in the simulated shell, so that it works with pipes and redirections. */

import { setOwn } from '../api/own-value.ts';
import { shellQuoted } from '../kubectl/command-line/shell-words.ts';
import { kubectl } from '../kubectl/kubectl.ts';
import type { KubectlEnvironment } from '../kubectl/session.ts';
import type { CommandProgress, Terminal } from '../kubectl/terminal/terminal.ts';
import { errnoOf } from '../linux/errno.ts';
import type { Directory } from '../linux/files.ts';
import type { LinuxProcess } from '../linux/process.ts';
import { SIGINT } from '../linux/signals.ts';
import { BrokenPipe } from '../linux/streams.ts';
import { readUserFiles, writeFiles } from './home.ts';

/** Matches the arguments that make kubectl read standard input, such as `-f -`, `--from-file=-` or `-it`. */
const readsInput = /^(-f=?|--\S+=)?(-|\/dev\/stdin)$|^-[a-z]*i[a-z]*$|^--(stdin|interactive)/;

/**
 * Runs kubectl with the process's input and output, and returns its exit code.
 * @param home the workstation's files. On a node, kubectl also uses the kubeconfig from there.
 * @param isTyped whether standard input is the keyboard, and not a pipe or a file
 * @param onStream called if the command turns out to run until it's stopped, as `get -w` does
 */
export async function runKubectl(
  process: LinuxProcess,
  args: readonly string[],
  environment: Omit<KubectlEnvironment, 'terminal' | 'interruptAfter'>,
  home: Directory,
  isTyped: boolean,
  outer: Terminal | undefined,
  onStream: () => void,
): Promise<number> {
  const { input, output, errors, wait } = process;
  let stdin = '';
  const reads = args.some((word) => readsInput.test(word));
  if (reads) for (let text = await input.read(wait); text; text = await input.read(wait)) stdin += text;
  let stopped = false;
  process.handlers.set(SIGINT, () => {
    stopped = true;
  });
  /** How many characters were already streamed, so that they aren't printed again at the end. */
  const shown = { stdout: 0, stderr: 0 };
  /** The output to send to the terminal with the next request for a line of input. */
  let unseen = '';
  const pace: Terminal['pace'] = async (progress: CommandProgress) => {
    if (progress.opens && outer) return outer.pace(progress);
    const { stdout, stderr } = progress;
    if (progress.streams && !reads) onStream();
    shown.stdout += stdout.length;
    shown.stderr += stderr.length;
    try {
      if (stdout) await output.write(stdout, wait);
      if (stderr) await errors.write(stderr, wait);
    } catch (error) {
      // The next program in the pipeline has stopped reading, as `head` does.
      if (error instanceof BrokenPipe) return 'interrupt';
      throw error;
    }
    // stdout comes last, because it may end with the program's prompt.
    unseen += stderr + stdout;
    if (progress.reads && outer) {
      const seen = { ...progress, stdout: unseen, stderr: '' };
      unseen = '';
      return outer.pace(seen);
    }
    return stopped ? 'interrupt' : 'go on';
  };
  const { stdout, stderr, exitCode, files, screen } = await kubectl(
    ['kubectl', ...args.map(shellQuoted)].join(' '),
    {
      ...environment,
      env: Object.fromEntries(process.environment),
      files: { ...readUserFiles(home), ...(process.files.root !== home && namedFiles(process, args)) },
      ...(environment.echo && {
        echo(text: string): void {
          unseen += text;
          environment.echo?.(text);
        },
      }),
      ...(!isTyped && { stdin }),
      terminal: { pace, edits: outer?.edits ?? false, types: outer?.types ?? false },
    },
  );
  if (files) writeFiles(home, files);
  const complain = () => errors.write(stderr.slice(shown.stderr), wait);
  if (screen) await complain();
  await process.print(stdout.slice(shown.stdout));
  if (!screen) await complain();
  return exitCode;
}

/** Reads the files on a node that are named in the arguments, in `KUBECONFIG` or in `SSL_CERT_FILE`. */
function namedFiles(process: LinuxProcess, args: readonly string[]): Record<string, string> {
  const files: Record<string, string> = {};
  const names = [
    ...args.map((word) => word.replace(/^.*=/, '')),
    ...['KUBECONFIG', 'SSL_CERT_FILE'].map((name) => process.environment.get(name) ?? ''),
  ];
  for (const name of names)
    errnoOf(() => {
      setOwn(files, name, process.files.read(process.path(name), process.user));
    });
  return files;
}
