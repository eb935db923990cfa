/**
 * Step 21, runc: turns a config.json and a root filesystem into a running container. `runc create` sets
 * everything up, and leaves an init process waiting on a named pipe (a FIFO). `runc start` opens the pipe's
 * other end, and the init process then replaces itself with the container's command.
 * Source: opencontainers/runc 1.3.6, and a recording of it in recordings/story/runc.json.
 */
import { Channel } from '../sim/channel.ts';
import type { Simulation } from '../sim/simulation.ts';
import { type Micros, micros, millis } from '../sim/time.ts';
import type { Emit, Trace } from '../trace/trace.ts';
import type { OciSpec } from './oci-spec.ts';
import {
  createCalls,
  programCalls,
  type RuncContainer,
  type SystemCall,
  startCalls,
  startedCalls,
} from './system-calls.ts';

/** How long each command takes. Source: a real run (recordings/story/nginx.json), minus measurement overhead. */
const CREATE_MICROS = millis(44);
const START_MICROS = millis(6);

/** The highest pid that the node's own services have used before any container starts. */
const LAST_PID_AT_START = 607;
/**
 * The pids of the three stages of `runc init`, which forks twice, as offsets from the node's latest pid. The
 * gaps are ids taken by threads.
 */
const STAGE_PID_OFFSETS = { parent: 2, child: 7, init: 9 } as const;
const PIDS_PER_CREATE = STAGE_PID_OFFSETS.init;

/** Tools show this many characters of a container's id. */
const SHORT_ID_LENGTH = 12;
const shortId = (id: string): string => id.slice(0, SHORT_ID_LENGTH);

export const exitCodes = { success: 0, failure: 1 } as const;
type ExitCode = (typeof exitCodes)[keyof typeof exitCodes];

export interface RunningContainer extends RuncContainer {
  /** Simulates the named pipe `exec.fifo`. The container's process blocks on it until `runc start` runs. */
  readonly fifo: Channel<void>;
  /** Gets a message once the container's command is running. `runc start` waits for that message. */
  readonly program: Channel<void>;
}

export class Runc {
  readonly sim: Simulation;
  readonly #emit: Emit;
  readonly #name: string;
  readonly containers: Map<string, RunningContainer> = new Map();
  /** The newest process id on the node. */
  lastPid: number = LAST_PID_AT_START;

  constructor(sim: Simulation, trace: Trace, nodeName: string) {
    this.sim = sim;
    this.#name = `runc/${nodeName}`;
    this.#emit = trace.emitter(this.#name);
  }

  /** The id of the container's main process, as the node sees it. Returns 0 for an unknown container. */
  pid(id: string): number {
    const [_parent, _child, init = 0] = this.containers.get(id)?.pids ?? [];
    return init;
  }

  /** Runs `runc create`. If `failsAt` is set, such as `/^mkdirat/`, the first matching system call fails. */
  async create(
    id: string,
    bundle: string,
    spec: OciSpec,
    executable?: string,
    failsAt?: RegExp,
  ): Promise<void> {
    const { parent, child, init } = STAGE_PID_OFFSETS;
    const pids = [this.lastPid + parent, this.lastPid + child, this.lastPid + init] as const;
    this.lastPid += PIDS_PER_CREATE;
    const container: RunningContainer = {
      executable,
      id,
      bundle,
      spec,
      pids,
      fifo: new Channel(this.sim, `exec.fifo of ${shortId(id)}`),
      program: new Channel(this.sim, `execve of ${shortId(id)}`),
    };
    const argv = ['create', '--bundle', bundle, '--pid-file', `${bundle}/init.pid`, id];
    const setUp = async (): Promise<ExitCode> => {
      const calls = createCalls(container);
      const end = failsAt && calls.findIndex(({ call }) => failsAt.test(call));
      await this.#simulateCalls(container, calls.slice(0, end), CREATE_MICROS);
      if (failsAt) return exitCodes.failure;
      this.containers.set(id, container);
      return exitCodes.success;
    };
    await this.run(id, argv, CREATE_MICROS, setUp, spec);
    if (!failsAt) this.sim.spawn(`${this.#name} init ${shortId(id)}`, () => this.#init(container));
  }

  async start(id: string): Promise<void> {
    const container = this.containers.get(id) as RunningContainer;
    await this.run(id, ['start', id], START_MICROS, async () => {
      await this.#simulateCalls(container, startCalls(container), START_MICROS);
      container.fifo.send();
      await container.program.receive();
      await this.#simulateCalls(container, startedCalls(container), micros(0));
      return exitCodes.success;
    });
  }

  /** The `runc init` process. It waits for `runc start`, then becomes the container's command. */
  async #init(container: RunningContainer): Promise<void> {
    await container.fifo.receive();
    if (container.fifo.closed) return;
    await this.#simulateCalls(container, programCalls(container), micros(0));
    container.program.send();
  }

  /**
   * Runs one `runc` command, and records it in the trace.
   * @param body does the command's work, and returns its exit code.
   */
  async run(
    id: string,
    argv: string[],
    span: Micros,
    body: () => Promise<ExitCode>,
    spec?: OciSpec,
  ): Promise<void> {
    const [operation = ''] = argv;
    this.#emit('runc.called', {
      operation,
      container: id,
      argv: ['runc', '--root', '/run/containerd/runc/k8s.io', ...argv],
      ...(spec && { spec }),
    });
    const exitCode = await body();
    this.#emit('runc.answered', { operation, container: id, exitCode, micros: span });
  }

  /** Simulates the system calls: adds each one to the trace, and lets a total time of `span` pass. */
  async #simulateCalls({ id }: RunningContainer, calls: readonly SystemCall[], span: Micros): Promise<void> {
    const handOvers = calls.filter((call, index) => call.process !== calls[index + 1]?.process).length;
    for (const [index, call] of calls.entries()) {
      this.#emit('runc.syscall', { container: id, ...call }, { aside: true });
      if (span > 0 && call.process !== calls[index + 1]?.process)
        await this.sim.spend(micros(Math.floor(span / handOvers)));
    }
  }
}
