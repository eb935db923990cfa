/** Finds and runs the real programs of Kubernetes. programs/build.ts builds them. */
import { execFile, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { cacheFolder } from './programs/cache.ts';

const programFolders = (root: string | undefined): string[] => (root ? [join(root, 'kube/bin')] : []);

const findIn = (folders: readonly string[], name: string): string | undefined =>
  folders.map((folder) => join(folder, name)).find((path) => existsSync(path));

/** Finds a program in $ORACLE_DIR/kube/bin, or else in our build cache. Ignores the PATH. */
export const preferredPathOf = (name: string): string | undefined =>
  findIn([...programFolders(process.env['ORACLE_DIR']), cacheFolder('bin')], name);

export const pathOf = (name: string): string | undefined =>
  preferredPathOf(name) ?? findIn((process.env['PATH'] ?? '').split(delimiter), name);

/** Returns a message that names the missing programs, or undefined if all are installed. */
export function whyUnavailable(...names: readonly string[]): string | undefined {
  const missing = names.filter((name) => !pathOf(name));
  if (missing.length === 0) return undefined;
  return `Couldn't find ${missing.join(', ')} in ${cacheFolder('bin')} or on the PATH.`;
}

/** Skips a test, with the reason, unless all of these programs are installed. */
export function skipUnlessInstalled(
  context: { skip(note: string): void },
  ...names: readonly string[]
): void {
  const why = whyUnavailable(...names);
  if (why) context.skip(why);
}

export interface RunningProgram {
  readonly pid: number;
  /** Returns the latest output on stdout and stderr, up to `MAX_OUTPUT_CHARS`. */
  output(): string;
  /** Resolves when the output matches. Rejects if the program ends first. */
  waitForOutput(pattern: RegExp): Promise<RegExpExecArray>;
  /** Sends a signal, SIGKILL by default, and resolves with the exit code. */
  stop(signal?: NodeJS.Signals): Promise<number | null>;
}

const MAX_OUTPUT_CHARS = 1_000_000;

/** Starts a program that keeps running, by its name or its path. */
export function start(name: string, args: readonly string[], env: NodeJS.ProcessEnv = {}): RunningProgram {
  const child = spawn(pathOf(name) ?? name, args, {
    env: { ...process.env, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const ended = new Promise<number | null>((resolve) => child.once('close', resolve));
  const waiting = new Set<() => void>();
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text) => {
      output = (output + text).slice(-MAX_OUTPUT_CHARS);
      for (const checkOutput of waiting) checkOutput();
    });
  return {
    pid: child.pid as number,
    output: () => output,
    waitForOutput: (pattern) =>
      new Promise((resolve, reject) => {
        const checkOutput = (): void => {
          const match = pattern.exec(output);
          if (!match) return;
          waiting.delete(checkOutput);
          resolve(match);
        };
        waiting.add(checkOutput);
        checkOutput();
        void ended.then((code) => reject(new Error(`${name} ended with ${code}:\n${output.slice(-4_000)}`)));
      }),
    stop(signal = 'SIGKILL') {
      child.kill(signal);
      return ended;
    },
  };
}

export interface ProcessResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

export interface RunOptions {
  readonly input?: string;
  readonly env?: NodeJS.ProcessEnv;
  readonly cwd?: string;
}

/** Runs a program until it exits. Doesn't reject if the program fails. */
export function runToEnd(
  file: string,
  args: readonly string[],
  { input, env, cwd }: RunOptions = {},
): Promise<ProcessResult> {
  const options = { env: { ...process.env, ...env }, cwd, maxBuffer: 1 << 28, timeout: 590_000 };
  return new Promise((resolve) => {
    const child = execFile(file, args, options, (_, stdout, stderr) =>
      resolve({ stdout, stderr, exitCode: child.exitCode ?? -1 }),
    );
    // Ignore EPIPE, because a program may exit without reading its input.
    child.stdin?.on('error', () => {}).end(input);
  });
}

/** Runs the real kubectl and returns its stdout. Rejects if it fails. Its cache is next to the kubeconfig. */
export async function kubectl(
  kubeconfig: string,
  args: string | readonly string[],
  options: RunOptions = {},
): Promise<string> {
  const words = typeof args === 'string' ? args.split(' ') : args;
  const env = { HOME: dirname(kubeconfig), ...options.env };
  const { stdout, stderr, exitCode } = await runToEnd(
    pathOf('kubectl') ?? 'kubectl',
    [`--kubeconfig=${kubeconfig}`, ...words],
    { ...options, env },
  );
  if (exitCode !== 0)
    throw new Error(`kubectl ${words.join(' ')} ended with ${exitCode}:\n${stdout}${stderr}`);
  return stdout;
}

/** The version that the real kubectl reports, such as `v1.36.4`. */
export const kubectlVersion = async (kubeconfig: string): Promise<string> =>
  JSON.parse(await kubectl(kubeconfig, 'version --client -o json')).clientVersion.gitVersion;
