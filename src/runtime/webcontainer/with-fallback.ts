/**
 * Runs programs in a WebContainer, with the sandbox as a fallback. If a run fails or goes silent in the
 * container, the sandbox repeats it. The page only gets the messages of one of the two attempts.
 */
import {
  type CellRuntime,
  exitCodes,
  type Program,
  type RunMessage,
  type RunningProgram,
  type RunOptions,
} from '../protocol.ts';
import { watchTerminal } from './terminal-watch.ts';

/** How long the container may be silent before the sandbox starts too. Runs report several times a second. */
const SILENT_MS = 3_000;

/**
 * The container is abandoned after this many slow runs in a row. One proves little, because a WebContainer
 * has to rewrite up to 2 MB of code per run.
 */
const SLOW_RUNS_MAX = 3;

interface Attempt {
  readonly kind: CellRuntime['kind'];
  readonly run: RunningProgram;
  /** The attempt's messages, buffered until it's clear which attempt the page gets. */
  readonly held: RunMessage[];
}

/**
 * Combines the two runtimes. Aborting `health` abandons the container, and ends every run in it. The abort
 * reason is a message for the reader.
 */
export function withFallback(
  container: CellRuntime,
  sandbox: CellRuntime,
  health: AbortController,
  silentMs: number = SILENT_MS,
): CellRuntime {
  let slowRunsInARow = 0;
  const run = (program: Program, options: RunOptions): RunningProgram => {
    if (health.signal.aborted) return Object.assign(sandbox.run(program, options), { ranIn: sandbox.kind });
    let answering: Attempt | undefined;
    let second: Attempt | undefined;
    let hasEnded = false;
    let silence: ReturnType<typeof setTimeout> | undefined;
    let exited: (exitCode: Promise<number>) => void;
    const exit = new Promise<number>((resolve) => {
      exited = resolve;
    });

    // Abandon the container if it stops answering the terminal. The store then replays the run in the
    // sandbox.
    const terminal = watchTerminal(
      silentMs,
      () => answering === first && health.abort('The WebContainer stopped answering.'),
    );
    const watch = (message?: RunMessage): void => {
      terminal.handleActivity(message);
      clearTimeout(silence);
      if (!answering) silence = setTimeout(repeat, silentMs);
    };
    const start = (runtime: CellRuntime): Attempt => {
      const held: RunMessage[] = [];
      const onMessage = (message: RunMessage): void => {
        watch(message);
        if (answering?.held === held) options.onMessage(message);
        else held.push(message);
      };
      const onProgress = (now: number): void => {
        watch();
        options.onProgress?.(now);
      };
      const run = runtime.run(program, { ...options, isLikeSandbox: true, onMessage, onProgress });
      return { kind: runtime.kind, run, held };
    };
    const answerWith = (attempt: Attempt): void => {
      if (answering) return;
      answering = attempt;
      clearTimeout(silence);
      (attempt === first ? second : first)?.run.kill();
      for (const message of attempt.held.splice(0)) options.onMessage(message);
      exited(attempt.run.exit);
    };
    const repeat = async (): Promise<void> => {
      if (answering || second) return;
      second = start(sandbox);
      const exitCode = await second.run.exit;
      if (answering) return;
      // A program that fails in both places says nothing about the container.
      const onlyWorksHere = exitCode === exitCodes.ok && !hasError(first, 'UsesNode');
      const hasFailed = hasEnded && !hasError(first, 'TimedOut');
      const isUnfit = onlyWorksHere && (hasFailed || ++slowRunsInARow >= SLOW_RUNS_MAX);
      if (isUnfit || hasError(first, 'WebContainerError'))
        health.abort(`The WebContainer ${hasFailed ? 'couldn’t run your program' : 'was too slow'}.`);
      answerWith(second);
    };

    const first = start(container);
    watch();
    health.signal.addEventListener('abort', first.run.kill);
    void first.run.exit.then((exitCode) => {
      hasEnded = true;
      if (exitCode === exitCodes.ok && !second) slowRunsInARow = 0;
      // Don't repeat a simulation that ran out of time, because it would take as long in the sandbox.
      return exitCode === exitCodes.ok || hasError(first, 'StillRunning') ? answerWith(first) : repeat();
    });
    const realm = exit.then(() => (answering ?? first).run);
    return {
      exit,
      get ranIn() {
        return (answering ?? first).kind;
      },
      get isOutOfTime() {
        return answering?.run.isOutOfTime;
      },
      ask: async (question) => terminal.until((await realm).ask(question)),
      command: async (request, pace) =>
        terminal.until((await realm).command(request, pace && terminal.paced(pace))),
      complete: async (line, files) => terminal.until((await realm).complete(line, files)),
      kill() {
        health.signal.removeEventListener('abort', first.run.kill);
        answerWith(second ?? first);
        answering?.run.kill();
      },
    };
  };
  return { ...container, run };
}

const hasError = ({ held }: Attempt, name: string): boolean =>
  held.some(
    (message) =>
      message.type === 'output' && message.output.kind === 'error' && message.output.error.name === name,
  );
