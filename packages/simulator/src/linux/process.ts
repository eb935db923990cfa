/**
 * A process in a container. Its program is an async function that only waits through `wait`, so a signal can end it at
 * any time. The first process of a container ignores signals that it doesn't handle, except for SIGKILL, and when it
 * ends, so do all others. Source: signal(7), pid_namespaces(7).
 */

import { notesOf, notSimulated } from '../sim/notes.ts';
import type { Simulation } from '../sim/simulation.ts';
import { type Duration, type Micros, micros, parseDuration } from '../sim/time.ts';
import { Cgroup } from './cgroup.ts';
import type { ClientInput } from './client-input.ts';
import { BadSystemCall, type User } from './credentials.ts';
import { Errno } from './errno.ts';
import { absolutePath, baseName } from './files.ts';
import type { MountNamespace } from './mounts.ts';
import type { NetworkNamespace } from './network.ts';
import { PidNamespace } from './pid-namespace.ts';
import type { PseudoTerminal } from './pseudo-terminal.ts';
import { endsByDefault, SIGKILL, SIGPIPE, SIGSYS } from './signals.ts';
import {
  BrokenPipe,
  discard,
  emptyInput,
  type Input,
  LineReader,
  type Output,
  type Wait,
} from './streams.ts';

export { PidNamespace };

type GroupParts = Pick<ProcessGroup, 'sim' | 'files' | 'network' | 'uts' | 'image' | 'pids' | 'execute'> &
  Partial<Pick<ProcessGroup, 'cgroup' | 'mayHave' | 'namespaces' | 'oomScoreAdj' | 'kernelLog' | 'nodeName'>>;

/**
 * Describes the placeholder program that runs in place of an image that isn't simulated, with the cluster's
 * option `standIns.healthy`.
 */
export interface HealthyApp {
  /** Whether it's meant to exit, as in a Job. */
  readonly finishes: boolean;
  /** The ports that the app listens on. An empty list means all ports. */
  readonly ports: readonly number[];
  /** What to do with the container's command: run it, try it and ignore a failure, or skip it. */
  readonly command: 'run' | 'tried' | 'skipped';
  /** Whether a program that isn't simulated has been replaced with a placeholder server. */
  hasServed?: boolean;
  /** Whether a program that isn't simulated has been skipped, so that it returned at once. */
  hasSkipped?: boolean;
}

/** The state that a container's processes share, such as namespaces. It isn't a POSIX process group. */
export class ProcessGroup {
  readonly sim: Simulation;
  readonly files: MountNamespace;
  readonly network: NetworkNamespace;
  /** The UTS namespace, which a Pod's containers share. */
  readonly uts: { hostname: string };
  /** The image's name without registry and tag, and its tag: `library/nginx`, `latest`. */
  readonly image: { readonly repository: string; readonly tag: string };
  /** Whether the real image might contain a program that the simulated image lacks. */
  readonly mayHave: (program: string) => boolean;
  /** Runs the program that a process names, and returns its exit status. */
  readonly execute: (process: LinuxProcess) => Promise<number>;
  readonly pids: PidNamespace<LinuxProcess>;
  /** The container's first process. */
  main: LinuxProcess | undefined;
  app: HealthyApp | undefined;
  /** The containerd shim, which is the parent of the processes that runc starts. */
  shim: LinuxProcess | undefined;
  readonly cgroup: Cgroup;
  /** The inode number of each of the group's namespaces, by its name in /proc/PID/ns. */
  readonly namespaces: Readonly<Record<string, number>>;
  readonly oomScoreAdj: number;
  readonly nodeName: string;
  /** What `dmesg` shows on this machine. */
  readonly kernelLog: string[];
  /**
   * The clock of a server that the simulator only started on first use, while it replays the time since its
   * container started. Its sleeps return at once until it reaches the present, or waits for something else.
   */
  catchingUp: Micros | undefined;
  /**
   * The input that `attach -i` writes to, and the first process's unfinished output line, such as a prompt.
   */
  terminal: { readonly input: ClientInput; readonly line: () => string } | undefined;
  /** The exit code of the first process, once it has ended. */
  exitCode: number | undefined;
  /** Listeners that are called with the exit code of the first process. */
  readonly exitListeners: ((exitCode: number) => void)[] = [];
  readonly #listeners = new Set<readonly [output: Output, errors: Output]>();

  constructor(parts: GroupParts) {
    this.sim = parts.sim;
    this.files = parts.files;
    this.network = parts.network;
    this.uts = parts.uts;
    this.image = parts.image;
    this.mayHave = parts.mayHave ?? (() => false);
    this.pids = parts.pids;
    this.execute = parts.execute;
    this.cgroup = parts.cgroup ?? new Cgroup(parts.sim, '/');
    this.namespaces = parts.namespaces ?? {};
    this.oomScoreAdj = parts.oomScoreAdj ?? 0;
    this.nodeName = parts.nodeName ?? '';
    this.kernelLog = parts.kernelLog ?? [];
  }

  /** Returns a copy of the group with some parts replaced, such as the root directory or a namespace. */
  with(changes: Partial<GroupParts>): ProcessGroup {
    return Object.assign(new ProcessGroup({ ...this, ...changes }), { main: this.main, app: this.app });
  }

  get hostname(): string {
    return this.uts.hostname;
  }

  /** The time, as the processes see it. */
  get now(): Micros {
    return this.catchingUp ?? this.sim.now;
  }

  get processes(): Map<number, LinuxProcess> {
    return this.pids.processes;
  }

  /** Copies the first process's stdout and stderr to these outputs. Returns a function that unsubscribes. */
  listen(output: Output, errors: Output): () => void {
    const pair = [output, errors] as const;
    this.#listeners.add(pair);
    return () => this.#listeners.delete(pair);
  }

  /** Wraps an output so that attached clients get its text too. `which` is 0 for stdout, and 1 for stderr. */
  teeToListeners(output: Output, which: 0 | 1): Output {
    return {
      write: async (text, wait) => {
        for (const pair of this.#listeners) await pair[which].write(text, wait);
        await output.write(text, wait);
      },
    };
  }

  killAll(): void {
    for (const process of [...this.processes.values()])
      if (process.group.cgroup === this.cgroup) process.signal(SIGKILL);
  }
}

/** Thrown inside a program when a signal has killed its process. */
export class Killed extends Error {
  override readonly name = 'Killed';
  readonly process: LinuxProcess;

  constructor(process: LinuxProcess) {
    super(`Process ${process.pid} was killed.`);
    this.process = process;
  }
}

/** Thrown from `wait` when a signal that the process handles interrupts it. */
export class Interrupted extends Error {
  override readonly name = 'Interrupted';
}

export interface ProcessOptions {
  readonly argv: readonly string[];
  readonly environment: Map<string, string>;
  readonly cwd: string;
  readonly user: User;
  /** Each of the three standard streams is /dev/null by default. */
  readonly input?: Input;
  readonly output?: Output;
  readonly errors?: Output;
  /** The process's controlling terminal, which its children inherit. */
  readonly terminal?: PseudoTerminal;
  /** Whether the kubelet runs the process for a probe or a hook. Children inherit this. */
  readonly isProbe?: boolean;
  /** The process's pid on the node, if runc has already chosen it. */
  readonly hostPid?: number;
}

export class LinuxProcess {
  readonly group: ProcessGroup;
  readonly pid: number;
  readonly hostPid: number;
  /** The memory that the process has allocated, in bytes. */
  memory = 0;
  readonly parent: LinuxProcess | undefined;
  readonly startedAt: Micros;
  argv: readonly string[];
  readonly environment: Map<string, string>;
  cwd: string;
  user: User;
  input: LineReader;
  output: Output;
  errors: Output;
  readonly terminal: PseudoTerminal | undefined;
  readonly isProbe: boolean;
  /** The signal handlers, by signal number. */
  readonly handlers: Map<number, () => void> = new Map();
  /** The state of a shell's `trap` handler for the most recent signal. */
  trap: 'waiting' | 'running' | 'returned' | undefined;
  readonly #children = new Set<LinuxProcess>();
  #killedBy: number | undefined;
  #stopWaiting: (() => void) | undefined;
  #interrupted = false;

  constructor(group: ProcessGroup, options: ProcessOptions, parent?: LinuxProcess) {
    this.group = group;
    [this.pid, this.hostPid] = group.pids.add(this, options.hostPid);
    group.main ??= this;
    this.parent = parent;
    this.startedAt = group.now;
    this.argv = options.argv;
    this.environment = options.environment;
    this.cwd = options.cwd;
    this.user = options.user;
    const { input = emptyInput, output = discard, errors = discard } = options;
    this.input = LineReader.of(input);
    this.output = output;
    this.errors = errors;
    this.terminal = options.terminal ?? parent?.terminal;
    this.isProbe = options.isProbe ?? parent?.isProbe ?? false;
    group.cgroup.members.add(this);
    if (parent) parent.#children.add(this);
  }

  get sim(): Simulation {
    return this.group.sim;
  }

  get files(): MountNamespace {
    return this.group.files;
  }

  get network(): NetworkNamespace {
    return this.group.network;
  }

  get name(): string {
    return this.argv[0] ?? '';
  }

  /** The process's name in /proc/PID/comm, which has at most 15 characters. */
  get command(): string {
    return baseName(this.name).replace(/:$/, '').slice(0, 15);
  }

  /** The process's ids as another group sees them. They differ outside of the process's namespaces. */
  seenBy({ pids, namespaces }: ProcessGroup): { pid: number; uid: number; gid: number } {
    const shift = namespaces.user === this.group.namespaces.user ? 0 : (this.user.hostId ?? 0);
    return {
      pid: pids === this.group.pids ? this.pid : this.hostPid,
      uid: this.user.uid + shift,
      gid: this.user.gid + shift,
    };
  }

  /**
   * Returns the parent's pid as `viewer` sees it, or 0 if the parent is outside the viewer's PID namespace.
   */
  parentPid(viewer: ProcessGroup): number {
    const parent = this.parent ?? (viewer.pids.parent ? undefined : this.group.shim);
    return parent?.seenBy(viewer).pid ?? 0;
  }

  /** The number of the signal that killed the process, if any. */
  get killedBy(): number | undefined {
    return this.#killedBy;
  }

  get isAlive(): boolean {
    return this.group.cgroup.members.has(this);
  }

  /** Blocks the process until it's woken. If a signal comes first, rejects with Killed or Interrupted. */
  readonly wait: Wait = async (waitsFor, register) => {
    this.#checkAlive();
    this.group.catchingUp = undefined;
    const answer = await this.sim.block<{ readonly value: never } | undefined>(waitsFor, (wake) => {
      this.#stopWaiting = () => wake(undefined);
      register((value) => wake({ value: value as never }));
    });
    this.#stopWaiting = undefined;
    this.#checkAlive();
    if (answer) return answer.value;
    this.#interrupted = false;
    throw new Interrupted();
  };

  /** Waits until the process is killed. One of the `handled` signals ends the wait with exit status 0 instead. */
  waitForSignal(handled: readonly number[] = []): Promise<number> {
    return this.wait<number>('a signal', (wake) => {
      for (const signal of handled) this.handlers.set(signal, () => wake(0));
    });
  }

  async sleep(span: Duration): Promise<void> {
    const { catchingUp } = this.group;
    const until = (catchingUp ?? this.sim.now) + parseDuration(span);
    if (catchingUp !== undefined && until < this.sim.now) {
      this.group.catchingUp = micros(until);
      return;
    }
    await this.wait<void>('time to pass', (wake) => {
      this.sim.after(micros(until - this.sim.now), () => wake(undefined));
    });
  }

  /** Keeps a core busy for this long. With a limit of less than a core, that takes longer. */
  async compute(span: Duration): Promise<void> {
    const { cgroup } = this.group;
    const throttled = cgroup.useCpu(parseDuration(span));
    await this.sleep(micros(Math.max(throttled, parseDuration(span) / Math.min(1, cgroup.coresMax))));
  }

  async print(text: string, output: Output = this.output): Promise<void> {
    this.#checkAlive();
    if (text) await output.write(text, this.wait);
  }

  /** Writes to standard error. */
  async printError(text: string): Promise<void> {
    await this.print(`${text}\n`, this.errors);
  }

  /** Prints a program's last output, and returns its exit status. */
  async finish(text: string, status = 0): Promise<number> {
    await this.print(text);
    return status;
  }

  /** Prints a program's error message, and returns its exit status. */
  async fail(message: string, status = 1): Promise<number> {
    await this.printError(message);
    return status;
  }

  /** Tells the reader that the program was asked for something that isn't simulated. Its output stays the same. */
  notSimulated(what: string, instead?: string): void {
    notesOf(this.sim).add(notSimulated(what, instead), what);
  }

  /** Yields the lines of standard input as they arrive. */
  async *lines(): AsyncGenerator<string> {
    const { input, wait } = this;
    for (let line = await input.line(wait); line !== undefined; line = await input.line(wait)) yield line;
  }

  /** Whether a file descriptor leads to a terminal, and not to a pipe or a file. */
  isTerminal(descriptor: number): boolean {
    const { terminal, input, output, errors } = this;
    const stream = [input, output, errors][descriptor];
    return terminal !== undefined && (stream === terminal.input || stream === terminal.output);
  }

  /** Makes a path absolute. /dev/tty stands for the process's own terminal. */
  path(path: string): string {
    const absolute = absolutePath(path, this.cwd);
    return this.terminal && absolute === '/dev/tty' ? `/dev/${this.terminal.name}` : absolute;
  }

  /** Creates a child process. It inherits everything that isn't in `changes`. */
  fork(changes: Partial<ProcessOptions>, group: ProcessGroup = this.group): LinuxProcess {
    this.#checkAlive();
    const { argv, cwd, user, input, output, errors } = this;
    const environment = new Map(this.environment);
    return new LinuxProcess(group, { argv, environment, cwd, user, input, output, errors, ...changes }, this);
  }

  /** Runs another program in this process, as `execve` does. The old program's handlers are gone. */
  exec(argv: readonly string[]): Promise<number> {
    this.argv = argv;
    this.handlers.clear();
    return this.group.execute(this);
  }

  /**
   * Runs the process's program and returns its exit status. A fatal signal gives 128 + the signal's number.
   */
  async run(body: (process: LinuxProcess) => Promise<number> = this.group.execute): Promise<number> {
    try {
      return await body(this);
    } catch (error) {
      if (error instanceof Killed && error.process === this) return 128 + (this.#killedBy ?? SIGKILL);
      if (error instanceof BrokenPipe) return 128 + SIGPIPE;
      if (error instanceof Errno && error.code === 'ENOMEM') return 1;
      if (error instanceof BadSystemCall) return 128 + SIGSYS;
      throw error;
    } finally {
      this.exit();
    }
  }

  /** Like `run`, for a process that no caller waits for. An error ends this process instead of the simulation. */
  async runDetached(body: (process: LinuxProcess) => Promise<number>): Promise<number> {
    try {
      return await this.run(body);
    } catch (error) {
      if (error instanceof Killed) return 128 + (error.process.killedBy ?? SIGKILL);
      this.noteFailure(error);
      return 1;
    }
  }

  /** Tells the reader that an error comes from the simulator, unless the real program could hit it too. */
  noteFailure(error: unknown): void {
    if (error instanceof Errno || error instanceof BrokenPipe) return;
    const name = error instanceof Error ? error.name : 'Error';
    this.notSimulated(
      `what ${this.command} was asked to do`,
      `It failed here with ${name}, and a real one may not.`,
    );
  }

  /** Frees the process's pid and memory. If it's pid 1, kills all other processes in its PID namespace. */
  exit(): void {
    const { pids, cgroup } = this.group;
    if (!cgroup.members.delete(this)) return;
    cgroup.charge(-this.memory);
    pids.processes.delete(this.pid);
    pids.parent?.processes.delete(this.hostPid);
    if (this.parent) this.parent.#children.delete(this);
    if (this.pid === 1) for (const other of pids.processes.values()) other.signal(SIGKILL);
  }

  /** Allocates memory, which can trigger the OOM killer. */
  allocate(bytes: number): void {
    if (this.#killedBy !== undefined) return;
    this.memory += bytes;
    this.group.cgroup.charge(bytes);
  }

  killForMemory(): void {
    const { kernelLog, oomScoreAdj } = this.group;
    const time = (this.sim.now / 1e6).toFixed(6).padStart(12);
    kernelLog.push(
      `[${time}] Memory cgroup out of memory: Killed process ${this.hostPid} (${this.command}) UID:${this.user.uid + (this.user.hostId ?? 0)} oom_score_adj:${oomScoreAdj}`,
    );
    this.signal(SIGKILL);
  }

  /** What this signal would do to the process. */
  effectOf(number: number): 'handled' | 'dropped' | 'fatal' {
    if (number === SIGKILL) return 'fatal';
    if (this.handlers.has(number)) return 'handled';
    return this.pid === 1 || !endsByDefault(number) ? 'dropped' : 'fatal';
  }

  signal(number: number): void {
    const effect = this.effectOf(number);
    if (effect === 'handled') this.handlers.get(number)?.();
    if (effect === 'fatal') this.die(number);
  }

  /** Ends the process as if this signal were fatal. */
  die(number: number): void {
    this.#killedBy ??= number;
    this.#stopWaiting?.();
    for (const child of this.#children) child.signal(number);
    this.exit();
  }

  /** Interrupts the process's current wait, because a handled signal has arrived. */
  interrupt(): void {
    if (this.#interrupted) return;
    this.#interrupted = this.#stopWaiting !== undefined;
    this.#stopWaiting?.();
  }

  #checkAlive(): void {
    if (this.#killedBy !== undefined) throw new Killed(this);
  }
}
