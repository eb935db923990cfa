/**
 * Runs next to the program, in the sandbox's worker or in Node.js. It connects the engine's `host` and the console to
 * the page, limits the output, and finds the line of each error. Call `startCellHost` once the engine has loaded,
 * then `run` once, and then `command` for each line in the terminal.
 */

import type { host as engineHost } from '@one-pod/simulator/sim/host.ts';
import type { Cluster, CommandProgress, Host } from '#engine';
import { Recorder } from '../calls/recorder.ts';
import { CellException, cellErrorFrom, type LocateFile, positionOf } from '../errors/errors.ts';
import type { CellError, CommandRequest, PaceAnswer, RunMessage } from '../protocol.ts';
import type { Activity } from '../run/run-state.ts';
import { replaceConsole } from './console-methods.ts';
import { withCallerHint } from './forbidden-globals.ts';
import { LimitedOutput } from './limited-output.ts';
import { simulateDateAndRandom } from './program-date.ts';
import { TraceSender } from './trace-sender.ts';

export interface CellHostOptions {
  /** The `host` of the engine that the program will import. */
  host: Host;
  locate: LocateFile;
  post(message: RunMessage): void;
  /** The real time in milliseconds. It only affects when messages are posted. */
  now(): number;
}

export interface CellHost {
  /**
   * Runs the program by calling `load`, which imports it. Resolves once it has ended and all messages are
   * posted.
   */
  run(load: () => Promise<unknown>): Promise<void>;
  /** Runs a line from the terminal, or answers a question about the trace. */
  command(id: number, request: CommandRequest): Promise<void>;
  /**
   * Says what the run is doing, and posts all its events. The page asks after a time-out, but a looping thread can't
   * answer.
   */
  activity(): Activity;
  /** Reports an uncaught error or an unhandled rejection. */
  fail(thrown: unknown): void;
  /**
   * Prepares the worker for reuse: waits for the program to end, or suspends it at its next checkpoint.
   * Returns false if a simulation is still running.
   */
  release(): Promise<boolean>;
}

/** A long command reports its progress this often. */
const PROGRESS_MS = 100;
/** A simulation that hasn't taken a step for this long counts as waiting. */
const SIMULATING_MS = 300;
/**
 * How often the page gets the simulated time. The real clock is slow to read, so it's only checked once in
 * `MOVES_PER_CHECK` advances of the simulated clock.
 */
const CLOCK_MS = 200;
const MOVES_PER_CHECK = 16;
/** How many `entering` messages (which name the hook about to run) are sent before throttling starts. */
const ENTERINGS_AT_ONCE = 1_000;
/**
 * The minimum gap between `entering` messages doubles after this many, to stay below the frame's message
 * limit.
 */
const ENTERINGS_PER_GAP = 200;

export function startCellHost(options: CellHostOptions): CellHost {
  const { host, locate } = options;
  const post = withJsonFallback(options.post);
  const output = new LimitedOutput((shown) => post({ type: 'output', output: shown }));
  const trace = new TraceSender(post, options.now);
  const clusters: Cluster[] = [];
  let exitCode = 0;

  const wholeHost = host as typeof engineHost;
  const calls = new Recorder({
    position: () => trace.followed?.length ?? 0,
    process: () => wholeHost.simulation?.process,
  });
  wholeHost.calls = calls;
  host.output = (view, text) => output.view(view, text);
  host.clusterCreated = (cluster) => {
    clusters.push(cluster);
    calls.setDay(0);
    trace.follow(cluster.trace);
  };
  host.traceCreated = (created) => trace.follow(created);
  const describeError = (thrown: unknown): CellError =>
    // A controller's error arrives after its simulated process has ended, so `thrownIn` names that process.
    withCallerHint(cellErrorFrom(thrown, locate), Object(thrown).thrownIn ?? wholeHost.simulation?.running);
  host.readerError = createReaderErrorHandler(output, calls, describeError);
  host.locate = (frame) => positionOf(frame, locate);
  const progress = createProgressReporter(post, options.now, trace);
  const entering = announceEntering(post, options.now, () => {
    trace.flushIfOld();
    progress.reportIfDue();
  });
  host.entering = entering.enter;
  const simulation = watchSimulation(host, options.now);
  host.clockMoved = progress.clockMoved;
  replaceConsole(options.now, (level, format) => output.log(level, format, calls.log(format)));
  simulateDateAndRandom(host);

  let hasEnded = false;
  let released: (() => void) | undefined;
  host.checkpoint = async () => {
    trace.flush();
    post({ type: 'checkpoint' });
    await host.macrotask();
    if (!released) return;
    released();
    await new Promise<never>(() => {});
  };

  let resolvePace: (verdict: PaceAnswer) => void = () => {};
  let askedAt = options.now();
  /**
   * Sends a command's progress to the page, and waits for the reply. Throttled, unless it streams or opens an
   * editor.
   */
  const reportCommandProgress = (id: number, progress: CommandProgress): Promise<PaceAnswer> => {
    if (!progress.streams && !progress.opens && options.now() - askedAt < PROGRESS_MS)
      return Promise.resolve('go on');
    trace.flush();
    return new Promise((resolve) => {
      resolvePace = (verdict) => {
        askedAt = options.now();
        resolve(verdict);
      };
      post({ type: 'command-progress', id, progress });
    });
  };

  const fail = (thrown: unknown) => {
    exitCode = 1;
    output.error(describeError(thrown));
  };

  return {
    fail,
    async release() {
      if (!hasEnded) await new Promise<void>((resolve) => (released = resolve));
      // Free the recorded calls. A reused worker never unloads a program's modules, and they reference the
      // recorder.
      calls.setDay(0);
      return simulation.waiting === 0;
    },
    activity() {
      const isSimulating = simulation.waiting > 0 || options.now() - simulation.steppedAt < SIMULATING_MS;
      trace.flush(Number.POSITIVE_INFINITY);
      return isSimulating ? 'simulating' : 'waiting';
    },
    async run(load) {
      try {
        await load();
        for (const forgotten of clusters.flatMap(forgottenAwaits)) fail(forgotten);
        await waitForUnhandledRejections();
      } catch (thrown) {
        fail(thrown);
      }
      // `replaced` may download a part of the engine. Ignore a failure, so that the run also ends offline.
      const replacing = clusters.at(-1)?.replaced();
      const names = await replacing?.catch(() => undefined);
      if (names?.length) post({ type: 'swapped', names });
      output.end();
      trace.end();
      post({ type: 'ended', exitCode });
      hasEnded = true;
      released?.();
    },
    async command(id, request) {
      if (request.kind === 'pace') return resolvePace(request.verdict);
      const cluster = clusters.at(-1);
      if (request.kind === 'trace') {
        const { events = [], untraced = [] } = trace.followed ?? {};
        const wire = request.wire && (await cluster?.wire(request.wire.connection).catch(() => undefined));
        const answer = {
          events: events.slice(request.from, request.to),
          ...(request.untraced && { untraced }),
          ...(wire && { listing: wire.toJSON() }),
          ...(request.call && { call: calls.answer(request.call) }),
        };
        return post({ type: 'answer', id, answer });
      }
      entering.forget();
      const failed = (stderr: string) => ({ stdout: '', stderr: `${stderr}\n`, exitCode: 1 });
      const answer = await cluster
        ?.prompt(request, (progress) => reportCommandProgress(id, progress))
        .catch((thrown: unknown) => {
          const { name, message } = cellErrorFrom(thrown, locate);
          return failed(`${name}: ${message}`);
        });
      trace.flush();
      if (request.kind === 'complete') {
        const completions = answer && 'candidates' in answer ? answer : { from: 0, candidates: [] };
        return post({ type: 'completions', id, completions });
      }
      const result =
        answer && 'exitCode' in answer
          ? answer
          : failed('This program didn’t create a Cluster, so kubectl has nothing to connect to.');
      post({ type: 'command-result', id, result });
    },
  };

  function forgottenAwaits(cluster: Cluster): CellException[] {
    return cluster.outstanding().map(({ call, stack }) => {
      const position = positionOf(stack, locate);
      return new CellException({
        name: 'ForgottenAwait',
        message: `The program ended while \`${call}\` was still running.`,
        hint: `Write \`await ${call}\`.`,
        ...position,
      });
    });
  }
}

/**
 * Shows each error from a hook or plugin once, although it's thrown for every node and attempt. The cluster handles
 * the error, so the program hasn't failed.
 */
function createReaderErrorHandler(
  output: LimitedOutput,
  calls: Recorder,
  describeError: (thrown: unknown) => CellError,
) {
  const shown = new Set<string>();
  return (name: string, thrown: unknown) => {
    const error = describeError(thrown);
    const key = `${name} ${error.message} ${error.file}:${error.line}:${error.column}`;
    const place = error.line === undefined && { readerCode: name };
    calls.fail(name, { ...error, ...place });
    if (shown.has(key)) return;
    shown.add(key);
    output.error({ ...error, ...place, message: `${name}: ${error.message}` });
  };
}

/** Falls back to JSON for a message that can't be cloned, such as an event with a reader's function in it. */
function withJsonFallback(post: (message: RunMessage) => void): (message: RunMessage) => void {
  return (message) => {
    try {
      post(message);
    } catch {
      post(JSON.parse(JSON.stringify(message)) as RunMessage);
    }
  };
}

/**
 * Tracks when a simulation last took a step, and how many are between steps, by wrapping `host.macrotask`.
 */
function watchSimulation(host: Host, now: () => number): { steppedAt: number; waiting: number } {
  const { macrotask } = host;
  const watched = { steppedAt: Number.NEGATIVE_INFINITY, waiting: 0 };
  host.macrotask = () => {
    watched.steppedAt = now();
    watched.waiting++;
    const next = macrotask();
    void next.then(() => watched.waiting--);
    return next;
  };
  return watched;
}

/** Tells the page that a long simulation makes progress: its clock moves, or it calls the reader's next hook. */
function createProgressReporter(post: (message: RunMessage) => void, now: () => number, trace: TraceSender) {
  let [moves, time, sentAt] = [0, 0, now()];
  const reportIfDue = (): void => {
    if (now() - sentAt < CLOCK_MS) return;
    sentAt = now();
    post({ type: 'clock', now: time, events: trace.followed?.length ?? 0 });
  };
  const clockMoved = (to: number): void => {
    time = to;
    if (++moves % MOVES_PER_CHECK === 0) reportIfDue();
  };
  return { reportIfDue, clockMoved };
}

/** The real `setTimeout`, saved before `forbidGlobals` replaces it. */
const { setTimeout } = globalThis;

/**
 * Waits two timer ticks, so that unhandled rejections get reported. A browser may queue them behind the first
 * timer.
 */
async function waitForUnhandledRejections(): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve));
  await new Promise((resolve) => setTimeout(resolve));
}

/**
 * Announces a hook before it runs, so that the page can name it if it never returns. Repeated calls of the same hook
 * are announced once.
 */
function announceEntering(post: (message: RunMessage) => void, now: () => number, onEnter: () => void) {
  let last = '';
  let sentCount = 0;
  let sentAt = 0;
  return {
    enter(name: string) {
      onEnter();
      const gaps = Math.floor((sentCount - ENTERINGS_AT_ONCE) / ENTERINGS_PER_GAP);
      if (name === last || (gaps >= 0 && now() - sentAt < 2 ** gaps)) return;
      last = name;
      sentCount += 1;
      sentAt = now();
      post({ type: 'entering', name });
    },
    /**
     * Resets the state, so that the next hook is announced again. The page forgets the last hook when a
     * command starts.
     */
    forget() {
      [last, sentCount] = ['', 0];
    },
  };
}
