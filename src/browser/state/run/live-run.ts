/**
 * One of the runner's runs. It collects its messages into a `PageRun`, and records the terminal commands sent to it. The
 * run's "realm" is the worker or process in which the program and its cluster live.
 */

import { type Signal, signal } from '@preact/signals';
import type { Micros, TraceEvent } from '#engine';
import {
  type CellRuntime,
  type CommandResult,
  exitCodes,
  type Fork,
  type Output,
  PATIENCE_MS,
  type Pace,
  type RunMessage,
  type RunningProgram,
} from '../../../runtime/protocol.ts';
import type { CommandSegment, TypedCommand } from '../../../runtime/replay/typed-commands.ts';
import { purposes } from './purposes.ts';
import type { PageRun, RunRequest, RunStatus } from './run.ts';

export type RunCommand = Parameters<RunningProgram['command']>[0];

/** The earlier history, such as terminal commands, that a new run replays. */
export interface Replay {
  readonly fork?: Fork | undefined;
  readonly stretches?: readonly CommandSegment[];
  /** Which of the program's clusters the commands are replayed on, counting from 1. */
  readonly clusters?: number;
  /** How many events the program produced before any terminal command. */
  readonly programEvents?: number;
}

/**
 * The limits for `catchUp`. A shorter wait isn't worth a command, and a longer one is too slow to simulate.
 */
const CATCH_UP_MS_MIN = 50;
const CATCH_UP_MS_MAX = 600_000;
/** A fork loads three programs: the book's twice, and the reader's. */
const PROGRAMS_IN_FORK = 3;
const MORE_EVENTS = 20_000;
/**
 * How long to delay an error while the reader types, so that the next keystroke's run can replace it unseen.
 */
const TYPING_ERROR_MS = 200;
/** A program with checkpoints is redrawn at most this often. */
const PROGRESS_MS = 250;

export class LiveRun {
  readonly state: Signal<PageRun>;
  readonly realm: RunningProgram;
  readonly replay: Replay;
  /** Resolves when the program has ended and `state` says so. */
  readonly ended: Promise<PageRun>;
  /** When the cluster's clock last caught up with the reader's, as `Date.now()`. */
  caughtUpAt: number | undefined;
  isKilled = false;
  /** Changes that aren't in `state` yet. They're buffered so that views don't redraw for each message. */
  #unpublished: Partial<PageRun> = {};
  readonly #outputs: Output[] = [];
  #events: TraceEvent[] = [];
  /**
   * How many events `loadMore` has fetched. The worker's count of unsent events (`kept`) still includes them.
   */
  #loadedEvents = 0;
  #isLoading = false;
  #progressShownAt = Number.NEGATIVE_INFINITY;

  constructor(
    id: number,
    request: RunRequest & Pick<PageRun, 'timeoutMs'>,
    runtime: Pick<CellRuntime, 'kind' | 'run'>,
    replay: Replay,
  ) {
    const { fork, stretches = [], clusters = 1 } = (this.replay = replay);
    const nothingYet = { outputs: [], swapped: [], events: [], untraced: [], programEvents: 0, kept: 0 };
    const typed = stretches.length === 0 && fork ? fork.commands : [];
    this.state = signal({ ...request, ...nothingYet, id, status: 'pending', clusters: 0, typed, stretches });
    const commands = stretches.flatMap((stretch) => stretch.commands).length;
    const { isPatient, reusesWorker = false } = purposes[request.purpose];
    this.realm = runtime.run(request.program, {
      timeoutMs: ((fork ? PROGRAMS_IN_FORK : 1) + commands) * request.timeoutMs,
      patienceMs: isPatient ? PATIENCE_MS : 0,
      onProgress: request.onProgress,
      reusesWorker,
      isBeside: request.purpose === 'reference',
      ...(fork && { fork }),
      ...(stretches.length > 0 && { rewound: { cluster: clusters, stretches } }),
      onMessage: (message) => {
        request.onMessage?.(message);
        this.#receive(message);
      },
    });
    const stop = (): void => this.kill();
    if (request.signal?.aborted) stop();
    request.signal?.addEventListener('abort', stop);
    this.ended = this.realm.exit.then((exitCode) => {
      request.signal?.removeEventListener('abort', stop);
      return this.#end(exitCode, this.realm.ranIn ?? runtime.kind);
    });
  }

  #receive(message: RunMessage): void {
    if (message.type === 'output') this.#outputs.push(message.output);
    if (message.type === 'swapped') this.#buffer({ swapped: message.names });
    if (message.type === 'trace') {
      const { reset, events, kept = 0, clusters = 1, untraced } = message;
      this.#events = reset ? events : this.#events.concat(events);
      this.#buffer({
        kept: Math.max(0, kept - this.#loadedEvents),
        ...(reset && { clusters }),
        ...(untraced && { untraced }),
      });
    }
    if (message.type === 'checkpoint') this.#handleCheckpoint();
    if (message.type.startsWith('command-') && this.state.peek().status !== 'pending') this.#publish({});
  }

  #handleCheckpoint(): void {
    if (performance.now() - this.#progressShownAt < PROGRESS_MS) return;
    this.#publish({ outputs: [...this.#outputs], programEvents: this.#events.length });
    this.#progressShownAt = performance.now();
  }

  #buffer(change: Partial<PageRun>): void {
    Object.assign(this.#unpublished, change);
  }

  #publish(change: Partial<PageRun>): void {
    const before = this.state.peek();
    const changes = { ...this.#unpublished, ...change };
    this.#unpublished = {};
    if (Object.keys(changes).length > 0) this.state.value = { ...before, ...changes, events: this.#events };
  }

  async #end(exitCode: number, ranIn: CellRuntime['kind']): Promise<PageRun> {
    if (this.#unpublished.clusters && !this.#unpublished.untraced) {
      const answer = await this.realm.ask({ from: 0, to: 0, untraced: true });
      this.#buffer({ untraced: answer?.untraced ?? [] });
    }
    const outputs = [...this.#outputs];
    if (this.state.peek().purpose === 'typing' && outputs.some(({ kind }) => kind === 'error'))
      await new Promise((resolve) => setTimeout(resolve, TYPING_ERROR_MS));
    const programEvents = Math.min(
      this.replay.programEvents ?? Number.POSITIVE_INFINITY,
      this.#events.length,
    );
    this.#publish({ status: statusOf(exitCode), exitCode, ranIn, outputs, programEvents });
    return this.state.peek();
  }

  /** Runs a command at the end of the run, and adds it to `typed`. */
  async command(request: RunCommand, pace?: Pace): Promise<CommandResult> {
    const result = await this.realm.command(request, pace);
    this.caughtUpAt = Date.now();
    this.#publish({ typed: withCommand(this.state.peek().typed, request, result) });
    return result;
  }

  /** Fetches the next batch of events. A long run only sends its first events automatically. */
  async loadMore(count = MORE_EVENTS): Promise<void> {
    if (this.#isLoading) return;
    this.#isLoading = true;
    const from = this.#events.length;
    const { events = [] } = (await this.realm.ask({ from, to: from + count })) ?? {};
    this.#isLoading = false;
    if (events.length === 0) return;
    this.#events = this.#events.concat(events);
    this.#loadedEvents += events.length;
    this.#publish({ kept: Math.max(0, (this.#unpublished.kept ?? this.state.peek().kept) - events.length) });
  }

  async loadAll(): Promise<void> {
    const { kept } = this.state.peek();
    if (kept > 0) await this.loadMore(kept);
  }

  /** Lets as much time pass in the cluster as has passed for the reader since the last command. */
  async catchUp(): Promise<void> {
    if (this.caughtUpAt === undefined) return;
    const millis = Math.min(Date.now() - this.caughtUpAt, CATCH_UP_MS_MAX);
    if (millis < CATCH_UP_MS_MIN) return;
    this.caughtUpAt = Date.now();
    await this.command({ kind: 'sleep', span: `${millis}ms` });
  }

  /** Lets the cluster run until `time` on its own clock, unless that time has passed. */
  async runUntil(time: Micros): Promise<void> {
    // Only a command's result has the cluster's time.
    const { endedAt = time } =
      this.state.peek().typed.at(-1) ?? (await this.command({ kind: 'sleep', span: '0s' }));
    if (endedAt < time) await this.command({ kind: 'sleep', span: `${time - endedAt}us` });
  }

  /** Returns the segments of command history that replay this run up to the event at `position`. */
  segmentsUpTo(position: number): CommandSegment[] {
    const { stretches, typed } = this.state.peek();
    // If `position` is before an earlier fork, use the commands from before that fork, and drop later
    // segments.
    const later = stretches.findIndex((stretch) => stretch.position >= position);
    const before = later === -1 ? stretches : stretches.slice(0, later);
    // Skip the commands inherited from the book's run, because `replay.fork` already replays them.
    const newCommands = typed.slice(stretches.length === 0 ? this.replay.fork?.commands.length : 0);
    return [...before, { commands: stretches[later]?.commands ?? newCommands, position }];
  }

  kill(): void {
    this.isKilled = true;
    this.realm.kill();
  }
}

function statusOf(exitCode: number): RunStatus {
  if (exitCode === exitCodes.ok) return 'done';
  return exitCode === exitCodes.killed ? 'stopped' : 'failed';
}

function withCommand(
  typed: readonly TypedCommand[],
  request: RunCommand,
  { startedAt, endedAt, interruptedAfter, exitCode, saved, stdin, earlier = [] }: CommandResult,
): readonly TypedCommand[] {
  if (startedAt === undefined || endedAt === undefined) return typed;
  const last = typed.at(-1);
  // Two waits in a row become one.
  if (request.kind === 'sleep' && last?.kind === 'sleep')
    return [...typed.slice(0, -1), { ...last, endedAt }];
  const kubectl = request.kind === 'kubectl' ? request : undefined;
  const input = stdin ?? kubectl?.stdin;
  const command: TypedCommand = {
    kind: request.kind,
    line: request.kind === 'sleep' ? request.span : request.line,
    startedAt,
    endedAt,
    exitCode,
    ...(interruptedAfter !== undefined && { interruptedAfter }),
    ...(input !== undefined && { stdin: input }),
    ...(kubectl?.files && { files: kubectl.files }),
    ...(kubectl?.env && { env: kubectl.env }),
    ...(saved && { env: { ...kubectl?.env, ...saved.env }, files: { ...kubectl?.files, ...saved.files } }),
  };
  return [...typed, ...earlier, command];
}
