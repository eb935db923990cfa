/**
 * Runs next to the program, in the sandbox's worker or in Node.js. It connects the engine's `host` and the console to
 * the page, limits the output, and finds the line of each error. Call `startCellHost` once the engine has loaded,
 * then `run` once, and then `command` for each line in the terminal.
 */
import type { Cluster, CommandProgress, Host, View } from '#engine';
import { CellException, cellErrorFrom, type Locate, positionOf } from '../errors/errors.ts';
import type { CommandRequest, LogLevel, Output, PaceAnswer, RunMessage } from '../protocol.ts';
import type { Activity } from '../run/run-state.ts';
import { addConsoleMethods } from './console-methods.ts';
import { formatArguments } from './format-value.ts';
import { useProgramDate } from './program-date.ts';
import { EVENTS_UNASKED, TraceSender } from './trace-sender.ts';

export interface CellHostOptions {
  /** The `host` of the engine that the program will import. */
  host: Host;
  locate: Locate;
  post(message: RunMessage): void;
  /** The real time in milliseconds. It only affects when messages are posted. */
  now(): number;
}

export interface CellHost {
  /** `load` imports the program. Resolves when it has ended, after everything is posted. */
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
  /** Waits for the program to end, or leaves it at its next checkpoint. False if a simulation is still running then. */
  release(): Promise<boolean>;
}

/** Output beyond these limits is cut off. Further events stay here until the page asks for them. */
export const outputLimits = {
  outputs: 1_000,
  /** Calls of `console`. A plugin makes thousands, and what the program displays afterwards still has to fit. */
  logs: 1_000,
  textChars: 1_000_000,
  oneTextChars: 50_000,
  events: EVENTS_UNASKED,
} as const;

/** A long command reports its progress this often. */
const PROGRESS_MS = 100;
/** A simulation that hasn't taken a step for this long counts as waiting. */
const SIMULATING_MS = 300;
/** The page gets the cluster's time this often. The real clock is slow to read, so most moves skip that check. */
const CLOCK_MS = 200;
const MOVES_PER_LOOK = 16;
/** The first calls of hooks are all announced. After this many, at most one per millisecond is. */
const ENTERINGS_AT_ONCE = 1_000;
/** That gap doubles after this many more, so that a long run stays below the frame's limit on messages. */
const ENTERINGS_PER_GAP = 200;

export function startCellHost(options: CellHostOptions): CellHost {
  const { host, locate } = options;
  const post = cloning(options.post);
  const show = (shown: Output): void => post({ type: 'output', output: shown });
  const output = limitOutput(show);
  const trace = new TraceSender(post, options.now);
  const clusters: Cluster[] = [];
  let exitCode = 0;

  host.output = (view, text) => output({ kind: 'view', view, text });
  host.clusterCreated = (cluster) => {
    clusters.push(cluster);
    trace.follow(cluster.trace);
  };
  host.traceCreated = (created) => trace.follow(created);
  host.readerError = readerErrors(output, locate);
  const progress = tellProgress(post, options.now, trace);
  const entering = announceEntering(post, options.now, () => {
    trace.flushIfOld();
    progress.tellIfDue();
  });
  host.entering = entering.enter;
  const simulation = watchSimulation(host, options.now);
  host.clockMoved = progress.clockMoved;
  const logs = redirectConsole(output);
  addConsoleMethods();
  useProgramDate(host);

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

  let decided: (verdict: PaceAnswer) => void = () => {};
  let askedAt = options.now();
  /** A command that doesn't stream only reports progress if it's slow. */
  const paced = (id: number, progress: CommandProgress): Promise<PaceAnswer> => {
    if (!progress.streams && !progress.opens && options.now() - askedAt < PROGRESS_MS)
      return Promise.resolve('go on');
    trace.flush();
    return new Promise((resolve) => {
      decided = (verdict) => {
        askedAt = options.now();
        resolve(verdict);
      };
      post({ type: 'command-progress', id, progress });
    });
  };

  const fail = (thrown: unknown) => {
    exitCode = 1;
    output({ kind: 'error', error: cellErrorFrom(thrown, locate) });
  };

  return {
    fail,
    async release() {
      if (!hasEnded) await new Promise<void>((resolve) => (released = resolve));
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
        await unhandledRejections();
      } catch (thrown) {
        fail(thrown);
      }
      // This may have to load a part of the engine. Without a network, the run still has to end.
      const replacing = clusters.at(-1)?.replaced();
      const names = await replacing?.catch(() => undefined);
      if (names?.length) post({ type: 'swapped', names });
      logs.end(show);
      trace.end();
      post({ type: 'ended', exitCode });
      hasEnded = true;
      released?.();
    },
    async command(id, request) {
      if (request.kind === 'pace') return decided(request.verdict);
      const cluster = clusters.at(-1);
      if (request.kind === 'trace') {
        const { events = [], untraced = [] } = trace.followed ?? {};
        const wire = request.wire && (await cluster?.wire(request.wire.connection).catch(() => undefined));
        const answer = {
          events: events.slice(request.from, request.to),
          ...(request.untraced && { untraced }),
          ...(wire && { listing: wire.toJSON() }),
        };
        return post({ type: 'answer', id, answer });
      }
      entering.forget();
      const failed = (stderr: string) => ({ stdout: '', stderr: `${stderr}\n`, exitCode: 1 });
      const answer = await cluster
        ?.prompt(request, (progress) => paced(id, progress))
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
function readerErrors(output: (output: Output) => void, locate: Locate) {
  const shown = new Set<string>();
  return (name: string, thrown: unknown) => {
    const error = cellErrorFrom(thrown, locate);
    const key = `${name} ${error.message} ${error.file}:${error.line}:${error.column}`;
    if (shown.has(key)) return;
    shown.add(key);
    const place = error.line === undefined && { readerCode: name };
    output({ kind: 'error', error: { ...error, ...place, message: `${name}: ${error.message}` } });
  };
}

/** Falls back to JSON for a message that can't be cloned, such as an event with a reader's function in it. */
function cloning(post: (message: RunMessage) => void): (message: RunMessage) => void {
  return (message) => {
    try {
      post(message);
    } catch {
      post(JSON.parse(JSON.stringify(message)) as RunMessage);
    }
  };
}

/** A simulation waits for a macrotask between its steps. This notes when one last did, and how many are waiting now. */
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
function tellProgress(post: (message: RunMessage) => void, now: () => number, trace: TraceSender) {
  let [moves, time, toldAt] = [0, 0, now()];
  const tellIfDue = (): void => {
    if (now() - toldAt < CLOCK_MS) return;
    toldAt = now();
    post({ type: 'clock', now: time, events: trace.followed?.length ?? 0 });
  };
  const clockMoved = (to: number): void => {
    time = to;
    if (++moves % MOVES_PER_LOOK === 0) tellIfDue();
  };
  return { tellIfDue, clockMoved };
}

/** The real `setTimeout`, saved before `forbidGlobals` replaces it. */
const { setTimeout } = globalThis;

/** Browsers and Node.js report an unhandled rejection a little late, so this waits for it. */
function unhandledRejections(): Promise<void> {
  return new Promise((resolve) => {
    setTimeout(resolve);
  });
}

/** Passes outputs on until a limit is reached, then says so once. */
function limitOutput(show: (output: Output) => void): (output: Output) => void {
  let outputs = 0;
  let chars = 0;
  let errors = 0;
  const cut = (message: string) => show({ kind: 'error', error: { name: 'OutputCut', message } });

  return (output) => {
    if (output.kind === 'error') {
      // Errors are few unless something is very wrong, and the reader needs the first ones even after a flood.
      if (errors++ < 20) show(output);
      return;
    }
    if (outputs > outputLimits.outputs || chars > outputLimits.textChars) return;
    // The console has a limit of its own.
    if (output.kind === 'view') outputs += 1;
    const limited = limitOne(output);
    chars += limited.chars;
    if (outputs > outputLimits.outputs) {
      cut(`This is only the first ${outputLimits.outputs} outputs. Your program has more.`);
    } else if (chars > outputLimits.textChars) {
      cut('This is only the first million characters. Your program prints more.');
    } else {
      show(limited.output);
    }
  };
}

type Shown = Exclude<Output, { kind: 'error' }>;

function limitOne(output: Shown): { output: Shown; chars: number } {
  if (output.kind === 'log') {
    const text = shorten(output.text);
    return { output: { ...output, text }, chars: text.length };
  }
  const json = jsonOf(output.view);
  if (json === undefined) return limitOne({ kind: 'log', level: 'log', text: output.text });
  if (json.length > outputLimits.textChars / 2) {
    const text = `This is too long to show: ${json.length} characters.`;
    return { output: { kind: 'log', level: 'warn', text }, chars: text.length };
  }
  return {
    output: {
      kind: 'view',
      view: JSON.parse(json) as View,
      text: shorten(output.text),
    },
    chars: json.length,
  };
}

/** A view should be plain JSON, but a program can call `host.output` with anything. Other values are shown as text. */
function jsonOf(view: View | undefined): string | undefined {
  try {
    return typeof view?.kind === 'string' ? JSON.stringify(view) : undefined;
  } catch {
    return undefined; // The view has a cycle or a BigInt.
  }
}

function shorten(text: string): string {
  const limit = outputLimits.oneTextChars;
  return text.length <= limit ? text : `${text.slice(0, limit)}\n… ${text.length - limit} more characters`;
}

/** Past the limit, lines are only counted. `end` says how many those were. */
function redirectConsole(output: (output: Output) => void): { end(show: (output: Output) => void): void } {
  const levels: LogLevel[] = ['log', 'info', 'warn', 'error', 'debug'];
  let [calls, omitted] = [0, 0];
  for (const level of levels) {
    console[level] = (...values: unknown[]) => {
      const text = formatArguments(values);
      if (++calls <= outputLimits.logs) output({ kind: 'log', level, text });
      else omitted += text.split('\n').length;
    };
  }
  return {
    end(show) {
      const text = `… and ${omitted.toLocaleString('en-US')} more ${omitted === 1 ? 'line' : 'lines'}`;
      if (omitted > 0) show({ kind: 'log', level: 'info', text, omitted });
    },
  };
}

/**
 * Announces a hook before it runs, so that the page can name it if it never returns. Repeated calls of the same hook
 * are announced once.
 */
function announceEntering(post: (message: RunMessage) => void, now: () => number, onEnter: () => void) {
  let last = '';
  let told = 0;
  let toldAt = 0;
  return {
    enter(name: string) {
      onEnter();
      const gaps = Math.floor((told - ENTERINGS_AT_ONCE) / ENTERINGS_PER_GAP);
      if (name === last || (gaps >= 0 && now() - toldAt < 2 ** gaps)) return;
      last = name;
      told += 1;
      toldAt = now();
      post({ type: 'entering', name });
    },
    /** The page forgets the last hook when a command starts, so it has to be announced again. */
    forget() {
      [last, told] = ['', 0];
    },
  };
}
