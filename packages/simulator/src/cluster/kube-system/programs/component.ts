/**
 * Shared code for the programs in kube-system's containers, such as kube-scheduler. A program only checks its
 * flags and files, and writes a log. While it runs, it enables the engine component that does the real work.
 */
import { errnoOf } from '../../../linux/errno.ts';
import { formatKlogLine, type Log } from '../../../linux/klog.ts';
import type { LinuxProcess } from '../../../linux/process.ts';
import { type ComponentFlags, findChangedKeys, parseFlags, StartError } from '../flags.ts';
import type { knownFlags } from '../known-flags.ts';
import { buildManifests, type ControlPlaneLayout, type SystemComponent } from '../manifests.ts';
import { kubeadmFilesOf } from '../node-files.ts';

export interface PortOptions {
  /** The addresses to listen on. Defaults to all of the machine's addresses. */
  readonly addresses?: readonly string[] | undefined;
  isHealthy?(): boolean;
}

/** The context that a kube-system program gets each time it starts. */
export interface ComponentInvocation {
  readonly process: LinuxProcess;
  readonly args: readonly string[];
  readonly layout: ControlPlaneLayout;
  log(...line: Parameters<Log>): Promise<void>;
  /**
   * Enables an engine component until the program exits. `component` is a name that `cluster.stop` accepts.
   */
  enableComponent(component: string): void;
  /** Listens on a port until the program ends. Throws a StartError if the port is taken. */
  listen(port: number, options?: PortOptions): void;
  /** Whether the API server accepts connections. */
  isApiServerUp(): boolean;
}

export const logTo =
  (process: LinuxProcess): ComponentInvocation['log'] =>
  (...line) =>
    process.printError(formatKlogLine(process.sim.now, process.pid, ...line));

/** Reads a file in the container. Returns undefined if it's missing or unreadable. */
export function readContainerFile({ files, user }: LinuxProcess, path: string): string | undefined {
  return errnoOf(() => files.read(path, user)) ? undefined : files.read(path, user);
}

/** The flags that name a file which the program reads when it starts. */
const READS_FILE = /(file|config|client-certificate|client-key)$/;
/** Flag settings that affect nothing in this cluster, so they don't need a "not simulated" note. */
const WITHOUT_EFFECT = ['profiling=false', 'profiling=true'];

/**
 * Parses a control plane program's flags. Throws a StartError if a flag is unknown or its file is missing.
 * @param simulated the flags that the caller handles. Any other flag that differs from kubeadm's default gets
 * a "not simulated" note.
 */
export function readFlags(
  run: ComponentInvocation,
  name: SystemComponent & keyof typeof knownFlags,
  simulated: readonly string[],
): ComponentFlags {
  const { process, args, layout } = run;
  const flags = parseFlags(name, args);
  const inlineFiles = (values: ComponentFlags, read: (path: string) => string | undefined): ComponentFlags =>
    new Map(
      [...values].map(([flag, value]) => [flag, READS_FILE.test(flag) ? (read(value) ?? value) : value]),
    );
  for (const [flag, path] of flags)
    if (READS_FILE.test(flag) && path && readContainerFile(process, path) === undefined)
      throw new StartError(
        `${flag.endsWith('kubeconfig') ? 'stat' : 'open'} ${path}: no such file or directory`,
      );

  const [, ...defaultArgs] = buildManifests(layout).get(name)?.spec.containers[0]?.command ?? [];
  const defaultFiles = kubeadmFilesOf(layout.controlPlane, layout);
  const defaults = inlineFiles(parseFlags(name, defaultArgs), (path) => defaultFiles.get(path));
  for (const flag of findChangedKeys(
    inlineFiles(flags, (path) => readContainerFile(process, path)),
    defaults,
  ))
    if (!simulated.includes(flag) && !WITHOUT_EFFECT.includes(`${flag}=${flags.get(flag)}`))
      process.notSimulated(`a change to --${flag} of ${name}`);
  return flags;
}
