/**
 * A process in a container. Its program is an async function that only waits through `wait`, so a signal can end it at
 * any time. The first process of a container ignores signals that it doesn't handle, except for SIGKILL, and when it
 * ends, so do all others. Source: signal(7), pid_namespaces(7).
 */

import type { Simulation } from '../sim/simulation.ts';
import { type Duration, type Micros, micros, parseDuration } from '../sim/time.ts';
import type { ClientInput } from './client-input.ts';
import { absolutePath } from './files.ts';
import type { MountNamespace, User } from './mounts.ts';
import type { NetworkNamespace } from './network.ts';
import { endsByDefault, SIGKILL, SIGPIPE } from './signals.ts';
import { BrokenPipe, type Input, LineReader, type Output, type Wait } from './streams.ts';

/** Runs the program that a process names, and returns its exit status. */
export type Execute = (process: LinuxProcess) => Promise<number>;

/** Processes that see each other, by their ids. */
export class PidNamespace {
  readonly processes: Map<number, LinuxProcess> = new Map();
  #last = 0;

  next(): number {
    return ++this.#last;
  }

  /** Process ids that others had, which have ended. */
  skip(count: number): void {
    this.#last += count;
  }
}

/** What the processes of a container share. */
export class ProcessGroup {
  readonly sim: Simulation;
  readonly files: MountNamespace;
  readonly network: NetworkNamespace;
  readonly hostname: string;
  /** The image's name without registry and tag, and its tag: `library/nginx`, `latest`. */
  readonly image: { readonly repository: string; readonly tag: string };
  readonly execute: Execute;
  readonly pids: PidNamespace;
  /** The container's first process. */
  main: LinuxProcess | undefined;
  memoryLimit: number | undefined;
  /** More than that, the kernel doesn't let the processes use. */
  readonly coresMax: number;
  /** The kernel has killed the container because it used too much memory. */
  outOfMemory = false;
  /**
   * Set while a program that's only looked at later goes through what it did since its start. Until it waits for
   * something other than time, its waits take no time.
   */
  catchingUp: Micros | undefined;
  /** What `attach -i` types into, and the line that the first process hasn't ended yet, such as a shell's prompt. */
  terminal: { readonly input: ClientInput; readonly line: () => string } | undefined;
  /** Of the first process, once it has ended. */
  exitCode: number | undefined;
  /** Told the exit code of the first process. */
  readonly whenOver: ((exitCode: number) => void)[] = [];
  readonly #listeners = new Set<readonly [output: Output, errors: Output]>();
  #memory = 0;
  #cpuTime = 0;
  #busyCores = 0;
  #busySince: Micros;

  constructor(
    parts: Pick<
      ProcessGroup,
      'sim' | 'files' | 'network' | 'hostname' | 'image' | 'pids' | 'execute' | 'memoryLimit' | 'coresMax'
    >,
  ) {
    this.sim = parts.sim;
    this.files = parts.files;
    this.network = parts.network;
    this.hostname = parts.hostname;
    this.image = parts.image;
    this.pids = parts.pids;
    this.execute = parts.execute;
    this.memoryLimit = parts.memoryLimit;
    this.coresMax = parts.coresMax;
    this.#busySince = parts.sim.now;
  }

  /** The time, as the processes see it. */
  get now(): Micros {
    return this.catchingUp ?? this.sim.now;
  }

  get processes(): Map<number, LinuxProcess> {
    return this.pids.processes;
  }

  get memory(): number {
    return this.#memory;
  }

  /** How much CPU time the processes have used. */
  get cpuTime(): Micros {
    const busy = Math.min(this.#busyCores, this.coresMax) * (this.sim.now - this.#busySince);
    return micros(this.#cpuTime + busy);
  }

  /** Declares that a program has just used some CPU time, such as for a request. */
  useCpu(span: Micros): void {
    this.#cpuTime += span;
  }

  /** Declares that a program keeps so many cores busy from now on. A negative number ends that. */
  keepBusy(cores: number): void {
    this.#cpuTime = this.cpuTime;
    this.#busySince = this.sim.now;
    this.#busyCores += cores;
  }

  /** Beyond the limit, the kernel kills all processes: the kubelet sets `memory.oom.group`. */
  allocate(bytes: number): void {
    this.#memory += bytes;
    if (this.memoryLimit === undefined || this.#memory <= this.memoryLimit) return;
    this.outOfMemory = true;
    this.killAll();
  }

  /** Also sends what the first process writes to these. Returns how to stop that. */
  listen(output: Output, errors: Output): () => void {
    const pair = [output, errors] as const;
    this.#listeners.add(pair);
    return () => this.#listeners.delete(pair);
  }

  /** An output that those who listen get, too. `which` is 0 for standard output, 1 for errors. */
  shared(output: Output, which: 0 | 1): Output {
    return {
      write: async (text, wait) => {
        for (const pair of this.#listeners) await pair[which].write(text, wait);
        await output.write(text, wait);
      },
    };
  }

  killAll(): void {
    for (const process of [...this.processes.values()]) if (process.group === this) process.signal(SIGKILL);
  }
}

/** A signal has ended the process. */
export class Killed extends Error {
  override readonly name = 'Killed';
  readonly process: LinuxProcess;

  constructor(process: LinuxProcess) {
    super(`Process ${process.pid} was killed.`);
    this.process = process;
  }
}

/** A signal that the process handles has arrived while it waited. */
export class Interrupted extends Error {
  override readonly name = 'Interrupted';
}

export interface ProcessOptions {
  readonly argv: readonly string[];
  readonly environment: Map<string, string>;
  readonly cwd: string;
  readonly user: User;
  readonly input: Input;
  readonly output: Output;
  readonly errors: Output;
  /** Whether a person types its input. */
  readonly tty?: boolean;
}

export class LinuxProcess {
  readonly group: ProcessGroup;
  readonly pid: number;
  readonly parent: LinuxProcess | undefined;
  readonly startedAt: Micros;
  argv: readonly string[];
  readonly environment: Map<string, string>;
  cwd: string;
  user: User;
  input: LineReader;
  output: Output;
  errors: Output;
  readonly tty: boolean;
  /** What the process does when it gets a signal, by its number. */
  readonly handlers: Map<number, () => void> = new Map();
  readonly #children: LinuxProcess[] = [];
  #killedBy: number | undefined;
  #stopWaiting: (() => void) | undefined;
  #interrupted = false;

  constructor(group: ProcessGroup, options: ProcessOptions, parent?: LinuxProcess) {
    this.group = group;
    this.pid = group.pids.next();
    group.main ??= this;
    this.parent = parent;
    this.startedAt = group.now;
    this.argv = options.argv;
    this.environment = options.environment;
    this.cwd = options.cwd;
    this.user = options.user;
    this.input = options.input instanceof LineReader ? options.input : new LineReader(options.input);
    this.output = options.output;
    this.errors = options.errors;
    this.tty = options.tty ?? false;
    group.processes.set(this.pid, this);
    if (parent) parent.#children.push(this);
  }

  get sim(): Simulation {
    return this.group.sim;
  }

  get name(): string {
    return this.argv[0] ?? '';
  }

  /** Waits for something. Rejects with Killed, or with Interrupted. */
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

  /** Takes as long as `sleep`, but keeps a core busy. */
  async compute(span: Duration): Promise<void> {
    this.group.useCpu(parseDuration(span));
    await this.sleep(span);
  }

  async print(text: string): Promise<void> {
    await this.#write(this.output, text);
  }

  /** Writes to standard error. */
  async complain(text: string): Promise<void> {
    await this.#write(this.errors, `${text}\n`);
  }

  path(path: string): string {
    return absolutePath(path, this.cwd);
  }

  /** Another process with the same surroundings, but for what `changes` says. */
  fork(changes: Partial<ProcessOptions>): LinuxProcess {
    this.#checkAlive();
    const { argv, cwd, user, input, output, errors } = this;
    const environment = new Map(this.environment);
    return new LinuxProcess(
      this.group,
      { argv, environment, cwd, user, input, output, errors, ...changes },
      this,
    );
  }

  /** Runs the process's program to its end. A signal that ends it is its exit status, as a shell shows it. */
  async run(body: (process: LinuxProcess) => Promise<number> = this.group.execute): Promise<number> {
    try {
      return await body(this);
    } catch (error) {
      if (error instanceof Killed && error.process === this) return 128 + (this.#killedBy ?? SIGKILL);
      if (error instanceof BrokenPipe) return 128 + SIGPIPE;
      throw error;
    } finally {
      this.group.processes.delete(this.pid);
    }
  }

  signal(number: number): void {
    const handler = this.handlers.get(number);
    if (handler && number !== SIGKILL) return handler();
    if (number !== SIGKILL && (this.pid === 1 || !endsByDefault(number))) return;
    this.#killedBy ??= number;
    this.#stopWaiting?.();
    for (const child of this.#children) if (this.group.processes.has(child.pid)) child.signal(number);
  }

  /** Ends what the process waits for, because a signal has arrived that it handles. */
  interrupt(): void {
    if (this.#interrupted) return;
    this.#interrupted = this.#stopWaiting !== undefined;
    this.#stopWaiting?.();
  }

  async #write(output: Output, text: string): Promise<void> {
    this.#checkAlive();
    if (text) await output.write(text, this.wait);
  }

  #checkAlive(): void {
    if (this.#killedBy !== undefined) throw new Killed(this);
  }
}
