/**
 * The page's side of one run, in any runtime. It enforces the time limit, and explains timeouts. After the
 * program ends, its realm (the worker, thread or process) stays alive for the terminal until it's killed.
 */
import type { CommandProgress, Completions } from '#engine';
import { placeReaderCode, withReaderCodePlace } from '../errors/reader-code-place.ts';
import { formatClusterTime } from '../format-time.ts';
import {
  type CellError,
  CHECKPOINTS_MAX,
  type CommandRequest,
  type CommandResult,
  exitCodes,
  type Pace,
  type Program,
  type RunningProgram,
  type RunOptions,
  type TraceAnswer,
} from '../protocol.ts';
import { createCountdown } from './countdown.ts';
import { validateRunMessage } from './received-message.ts';

/** The operations that a runtime provides for controlling one run. */
export interface RunControls {
  command(id: number, request: CommandRequest): void;
  /** Checks what the realm is doing, ends it, and then calls `RunState.stopped`. */
  stop(isTimedOut: boolean): void;
  /** Ends the realm at once; also called when `stop` has not been answered in time. */
  end(): void;
}

/** What a run was doing when it timed out: waiting with an idle thread, simulating, or blocking its thread. */
export type Activity = 'waiting' | 'simulating' | 'looping';

/** A runtime calls these methods to report on a run. */
export interface RunState {
  readonly run: RunningProgram;
  /** Starts the time limit. Call it when the reader's code begins to run. */
  started(): void;
  /** Pauses the time limit while the realm waits for a part of the engine. */
  loading(): void;
  loaded(): void;
  /** Takes anything that the realm posts, and drops invalid messages. */
  message(message: unknown): void;
  /** Reports that the realm was stopped, and what it was doing at the time. */
  stopped(activity: Activity): void;
  /** Reports that the realm was lost, or couldn't start. */
  failed(error: CellError): void;
}

/** A realm that has not ended this long after it was told to is ended by force. */
const STOP_MS = 1_000;
/**
 * A run counts as simulating for this long after a `clock` message. It must exceed the gap between two such
 * messages, plus the wait for a busy realm's answer.
 */
const CLOCK_SILENT_MS = 1_500;

/** A run with more events than this gets no extra time, because it would soon run out of memory. */
const PATIENT_EVENTS_MAX = 500_000;

const noCompletions: Completions = { from: 0, candidates: [] };

const killedResult: CommandResult = {
  stdout: '',
  stderr: 'This program has stopped. Run it again to use its cluster.\n',
  exitCode: exitCodes.killed,
};

export function createRunState(program: Program, options: RunOptions, controls: RunControls): RunState {
  const pendingCommands = new Map<number, (result: CommandResult) => void>();
  const pendingQuestions = new Map<number, (answer: TraceAnswer | undefined) => void>();
  const pendingCompletions = new Map<number, (completions: Completions) => void>();
  let pace: Pace | undefined;
  let phase: 'alive' | 'timed out' | 'gone' = 'alive';
  let ended = false;
  let entered: string | undefined;
  let commands = 0;
  let checkpoints = 0;
  /** The cluster's last reported time, and when that report arrived. */
  let clusterTime = 0;
  let clusterTimeAt = Number.NEGATIVE_INFINITY;
  /** When the program, its last checkpoint or the command began, and the extra time granted since then. */
  let [beganAt, addedMs] = [0, 0];
  /**
   * Corrects `looping` to `simulating` if the cluster's clock moved recently. A busy thread can't report that
   * itself.
   */
  const activityOf = (reported: Activity): Activity =>
    reported === 'looping' && performance.now() - clusterTimeAt < CLOCK_SILENT_MS ? 'simulating' : reported;
  let lastCommand: Promise<unknown> = Promise.resolve();
  let force: ReturnType<typeof setTimeout> | undefined;
  let exited: (code: number) => void = () => {};
  const exit = new Promise<number>((resolve) => {
    exited = resolve;
  });

  /** Ends the run for good. Commands that are still waiting get `result`. */
  const finish = (exitCode: number, result: CommandResult) => {
    phase = 'gone';
    countdown.stop();
    clearTimeout(force);
    exited(exitCode);
    for (const answer of pendingCommands.values()) answer(result);
    for (const answer of pendingQuestions.values()) answer(undefined);
    pendingCommands.clear();
    pendingQuestions.clear();
    for (const answer of pendingCompletions.values()) answer(noCompletions);
    pendingCompletions.clear();
  };

  const fail = (error: CellError, exitCode: number) => {
    if (phase === 'gone') return;
    const placed = placeReaderCode(error, program);
    // If the program has already ended, only the terminal needs to know.
    if (!ended) options.onMessage({ type: 'output', output: { kind: 'error', error: placed } });
    finish(exitCode, { stdout: '', stderr: `${error.message}\n`, exitCode });
  };

  const timeOut = (activity: Activity): void => {
    const doing = activityOf(activity);
    const tookMs = options.timeoutMs + (doing === 'simulating' ? Math.round(addedMs / 1000) * 1000 : 0);
    const longerMs = Math.max(options.timeoutMs * RETRY_TIME_FACTOR, tookMs * 2);
    if (phase === 'timed out') state.run.isOutOfTime = doing !== 'looping' || entered !== undefined;
    fail({ ...timeoutError(tookMs, doing, entered, clusterTime), longerMs }, exitCodes.timedOut);
  };

  const countdown = createCountdown(() => {
    phase = 'timed out';
    controls.stop(true);
    force = setTimeout(() => {
      controls.end();
      timeOut('looping');
    }, STOP_MS);
  });

  const startLimit = (): void => {
    [beganAt, addedMs] = [performance.now(), 0];
    countdown.start(options.timeoutMs);
  };

  const handleClock = (now: number, events: number): void => {
    [clusterTime, clusterTimeAt] = [now, performance.now()];
    options.onProgress?.(now);
    const tookMs = clusterTimeAt - beganAt;
    const isPatient = tookMs + options.timeoutMs <= (options.patienceMs ?? 0) && events <= PATIENT_EVENTS_MAX;
    if (!isPatient || !countdown.isCounting) return;
    addedMs = tookMs;
    countdown.start(options.timeoutMs);
  };

  const sendCommand = async (request: CommandRequest, paced: Pace | undefined): Promise<CommandResult> => {
    await exit;
    if (phase !== 'alive') return killedResult;
    const id = ++commands;
    entered = undefined;
    pace = paced;
    return new Promise((resolve) => {
      pendingCommands.set(id, resolve);
      startLimit();
      controls.command(id, request);
    });
  };
  const command: RunningProgram['command'] = (request, paced) => {
    const result = lastCommand.then(() => sendCommand(request, paced));
    lastCommand = result;
    return result;
  };

  /** Passes a command's progress to `pace`, and sends back the reply. Each report restarts the time limit. */
  const handleCommandProgress = async (id: number, progress: CommandProgress): Promise<void> => {
    countdown.stop();
    const verdict = (await pace?.(progress)) ?? (progress.streams ? 'interrupt' : 'go on');
    if (phase !== 'alive') return;
    startLimit();
    controls.command(id, { kind: 'pace', verdict });
  };

  const state: RunState = {
    run: {
      exit,
      command,
      async complete(line, files) {
        await exit;
        // Wait for the running command. There often is one, because the terminal advances the clock with
        // short `sleep`s.
        await lastCommand;
        if (phase !== 'alive') return noCompletions;
        const id = ++commands;
        return new Promise((resolve) => {
          pendingCompletions.set(id, resolve);
          controls.command(id, { kind: 'complete', line, files });
        });
      },
      async ask(question) {
        await exit;
        await lastCommand;
        if (phase !== 'alive') return undefined;
        const id = ++commands;
        return new Promise((resolve) => {
          pendingQuestions.set(id, resolve);
          controls.command(id, { kind: 'trace', ...question });
        });
      },
      kill() {
        if (phase === 'gone') return;
        finish(exitCodes.killed, killedResult);
        controls.stop(false);
      },
    },
    started: () => {
      if (phase === 'alive') startLimit();
    },
    loading: countdown.pause,
    loaded: countdown.resume,
    message(received) {
      const message = validateRunMessage(received);
      if (phase === 'gone' || !message) return;
      if (message.type === 'entering') entered = message.name;
      if (message.type === 'trace') clusterTime = message.events.at(-1)?.at ?? clusterTime;
      if (message.type === 'clock') return handleClock(message.now, message.events);
      if (message.type === 'checkpoint') {
        if (ended || phase !== 'alive' || ++checkpoints > CHECKPOINTS_MAX) return;
        startLimit();
      }
      if (message.type === 'ended' || message.type === 'command-result') countdown.stop();
      options.onMessage(withReaderCodePlace(message, program));
      if (message.type === 'ended') {
        ended = true;
        exited(message.exitCode);
      }
      if (message.type === 'answer') {
        pendingQuestions.get(message.id)?.(message.answer);
        pendingQuestions.delete(message.id);
      }
      if (message.type === 'command-progress') void handleCommandProgress(message.id, message.progress);
      if (message.type === 'completions') {
        pendingCompletions.get(message.id)?.(message.completions);
        pendingCompletions.delete(message.id);
      }
      if (message.type !== 'command-result') return;
      pendingCommands.get(message.id)?.(message.result);
      pendingCommands.delete(message.id);
    },
    stopped: timeOut,
    failed: (error) => fail(error, exitCodes.failed),
  };
  return state;
}

/**
 * After a timeout, the page offers a retry with this multiple of the limit, since a slow loop looks like an
 * endless one.
 */
const RETRY_TIME_FACTOR = 6;

function timeoutError(
  timeoutMs: number,
  activity: Activity,
  entered: string | undefined,
  clusterTime: number,
): CellError {
  const after = `Stopped after ${timeoutMs / 1000} s`;
  if (activity === 'waiting') {
    return {
      name: 'TimedOut',
      message: `${after}: the program was still waiting for something.`,
      hint: 'Check that every promise you await is resolved.',
    };
  }
  if (activity === 'simulating') {
    const moment = clusterTime
      ? `, when the cluster was at ${formatClusterTime(clusterTime, { isPrecise: true })}`
      : '';
    return {
      name: 'StillRunning',
      message: `${after}${moment}. It was still busy.`,
      hint: 'Give it more time. If your program waits for something, check that it can happen.',
    };
  }
  if (entered !== undefined) {
    return {
      name: 'TimedOut',
      message: `${after}: ${entered} hadn't returned.`,
      hint: `Your computer may be busy, or ${entered} may have a loop that never ends.`,
      readerCode: entered,
    };
  }
  return {
    name: 'TimedOut',
    message: `${after}: the program didn't finish.`,
    hint: 'Your computer may be busy, or the program may have a loop that never ends.',
  };
}

/** The error for a run that posts too many messages. */
export const floodError: CellError = {
  name: 'OutputCut',
  message: 'Stopped because the program sent too many messages.',
};

/** Rejects when the signal aborts. The work behind `promise` continues. */
export function abortable<T>(promise: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const abort = () => reject(signal.reason);
    if (signal.aborted) abort();
    signal.addEventListener('abort', abort, { once: true });
    promise.then(resolve, reject).finally(() => signal.removeEventListener('abort', abort));
  });
}
