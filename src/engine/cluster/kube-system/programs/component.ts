/**
 * What the programs in kube-system have in common. The engine's own components do the work. A program checks its flags and
 * files, writes the log, and switches its component on for as long as it runs.
 */
import { errnoOf } from '../../../linux/errno.ts';
import { klogLine, type Log } from '../../../linux/klog.ts';
import type { LinuxProcess } from '../../../linux/process.ts';
import { differences, type Flags, parseFlags, StartError } from '../flags.ts';
import type { knownFlags } from '../known-flags.ts';
import { type Component, type Layout, manifestsOf } from '../manifests.ts';
import { filesOf } from '../node-files.ts';

export interface PortOptions {
  /** By default, all of the machine's. */
  readonly addresses?: readonly string[] | undefined;
  isHealthy?(): boolean;
}

/** One run of a program. */
export interface Invocation {
  readonly process: LinuxProcess;
  readonly args: readonly string[];
  readonly layout: Layout;
  log(...line: Parameters<Log>): Promise<void>;
  /** Switches a component on until the program ends. It has the name that `cluster.stop` knows. */
  works(component: string): void;
  /** Listens on a port until the program ends. Throws a StartError if the port is taken. */
  listen(port: number, options?: PortOptions): void;
  /** Whether the API server accepts connections. */
  isApiServerUp(): boolean;
}

export const logTo =
  (process: LinuxProcess): Invocation['log'] =>
  (...line) =>
    process.complain(klogLine(process.sim.now, process.pid, ...line));

/** The text of a file in the container. */
export function textIn({ files, user }: LinuxProcess, path: string): string | undefined {
  return errnoOf(() => files.read(path, user)) ? undefined : files.read(path, user);
}

/** The flags that name a file which the program reads when it starts. */
const READS_FILE = /(file|config|client-certificate|client-key)$/;
/** These change nothing that the cluster has. */
const WITHOUT_EFFECT = ['profiling=false', 'profiling=true'];

/**
 * Reads a control plane program's flags, and checks that their files exist. Throws a StartError.
 * @param simulated the flags that the caller acts on. Any other gets a note if it isn't as kubeadm wrote it.
 */
export function readFlags(
  run: Invocation,
  name: Component & keyof typeof knownFlags,
  simulated: readonly string[],
): Flags {
  const { process, args, layout } = run;
  const flags = parseFlags(name, args);
  const contents = (of: Flags, read: (path: string) => string | undefined): Flags =>
    new Map([...of].map(([flag, value]) => [flag, READS_FILE.test(flag) ? (read(value) ?? value) : value]));
  for (const [flag, path] of flags)
    if (READS_FILE.test(flag) && path && textIn(process, path) === undefined)
      throw new StartError(
        `${flag.endsWith('kubeconfig') ? 'stat' : 'open'} ${path}: no such file or directory`,
      );

  const [, ...usualArgs] = manifestsOf(layout).get(name)?.spec.containers[0]?.command ?? [];
  const usualFiles = filesOf(layout.controlPlane, layout);
  const usual = contents(parseFlags(name, usualArgs), (path) => usualFiles.get(path));
  for (const flag of differences(
    contents(flags, (path) => textIn(process, path)),
    usual,
  ))
    if (!simulated.includes(flag) && !WITHOUT_EFFECT.includes(`${flag}=${flags.get(flag)}`))
      process.notSimulated(`a change to --${flag} of ${name}`);
  return flags;
}
