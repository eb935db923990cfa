/**
 * The messages between the page and a running program. They're plain data, and the same for every runtime. A program
 * runs in a realm, which is a worker, thread or process. The realm outlives the program, so that the terminal can use
 * its last Cluster. If you start a run, call `kill` on the one that it replaces.
 */

import type { Listing } from '@one-pod/simulator/internal/wire/capture/listing.ts';
import type { CallLabel } from '@one-pod/simulator/sim/call-recorder.ts';
import type {
  CommandProgress,
  Completions,
  PromptAnswer,
  PromptRequest,
  TraceEvent,
  UntracedWrite,
  View,
} from '#engine';
import type { ValueTable } from './calls/value-table.ts';
import type { SandboxFailure } from './failure.ts';
import type { RewindRequest, TypedCommand } from './replay/typed-commands.ts';

export type LogLevel = 'log' | 'info' | 'warn' | 'error' | 'debug';

/** One thing that a program printed, displayed or threw. */
export type Output =
  /** A console message. If some were dropped, a final one has their number in `omitted`. */
  | { kind: 'log'; level: LogLevel; text: string; omitted?: number; call?: LoggingCall }
  | { kind: 'view'; view: View; text: string }
  | { kind: 'error'; error: CellError };

/** An error comes from the reader's program, the engine, or the page. */
export type ErrorKind = 'cell' | 'engine' | 'page';

/**
 * An error as the reader sees it. `hint` says what to write instead. `line` and `column` count from 1 in the reader's
 * file, and are missing if they're unknown.
 */
export interface CellError {
  /** Where the error came from. By default, `errorKind` decides from its name. */
  kind?: ErrorKind;
  /** Set if the sandbox failed, and not the program. */
  failure?: SandboxFailure;
  name: string;
  message: string;
  file?: string;
  line?: number;
  column?: number;
  hint?: string;
  /**
   * What a plugin should have returned, if its result was invalid. Unlike the message, it names no value or
   * node.
   */
  expected?: string;
  /** The name of the reader's plugin or hook that failed. The page uses it to find the line. */
  readerCode?: string;
  /** The events that led to the error, oldest first. */
  chain?: readonly TraceEvent[];
  /** Set if the program ran out of time. The page offers to run it again with this limit. */
  longerMs?: number;
}

/** A command's output. If the realm was still alive, it also has the command's start and end on the cluster's clock. */
export type CommandResult = Pick<PromptAnswer, 'stdout' | 'stderr' | 'exitCode'> & Partial<PromptAnswer>;

/** A request from the terminal or the map. `pace` answers the `command-progress` message with the same id. */
export type CommandRequest =
  PromptRequest | { kind: 'pace'; verdict: PaceAnswer } | ({ kind: 'trace' } & TraceQuestion);

/** The terminal's answer to a running command: continue, interrupt, the text of an edited file, or a line of input. */
export type PaceAnswer = 'go on' | 'interrupt' | { readonly saved: string } | { readonly typed: string };

/** A callback for a running command's progress. The cluster's clock is paused until it resolves. */
export type Pace = (progress: CommandProgress) => Promise<PaceAnswer>;

export type RunMessage =
  | { type: 'output'; output: Output }
  /**
   * A batch of the last Cluster's events. `reset` marks a new Cluster's first batch, and `clusters` counts the
   * program's Clusters. `kept` counts the later events, which stay in the realm until the page asks. A program's last
   * batch may have `untraced`.
   */
  | {
      type: 'trace';
      events: TraceEvent[];
      reset?: true;
      kept?: number;
      clusters?: number;
      untraced?: readonly UntracedWrite[];
    }
  /** The program finished a unit of work, such as one round of a comparison. The page may draw it now. */
  | { type: 'checkpoint' }
  | { type: 'answer'; id: number; answer: TraceAnswer }
  /** The built-in plugins that the program replaced in its last Cluster. */
  | { type: 'swapped'; names: readonly string[] }
  /** The cluster's time and the length of its trace, sent regularly while a long simulation makes progress. */
  | { type: 'clock'; now: number; events: number }
  /** The reader's hook or plugin that the engine is about to call. */
  | { type: 'entering'; name: string }
  /** The program has ended. Commands from the terminal may follow. */
  | { type: 'ended'; exitCode: number }
  | { type: 'command-progress'; id: number; progress: CommandProgress }
  | { type: 'command-result'; id: number; result: CommandResult }
  | { type: 'completions'; id: number; completions: Completions };

/** The exit codes follow a shell's conventions. */
export const exitCodes = {
  ok: 0,
  failed: 1,
  timedOut: 124,
  killed: 143,
} as const;

/** How long a program or a command may take before it is stopped, unless the caller says otherwise. */
export const RUN_TIMEOUT_MS = 5_000;
/**
 * The time limit for the book's own programs. They're known to end, but some take a while on a slow phone.
 */
export const BOOK_RUN_TIMEOUT_MS = 30_000;
/** The time limit for programs that need Node.js, which wait for real servers. */
export const NODE_RUN_TIMEOUT_MS = 30_000;

/** The extended time limit for a simulation that's still making progress, and that the reader can stop. */
export const PATIENCE_MS = 120_000;

/** Each checkpoint restarts a program's limits, up to this many times. */
export const CHECKPOINTS_MAX = 100;

export interface Program {
  /** The TypeScript and YAML as the reader wrote them, by file name. Names are relative, and a YAML file's has no folder. */
  files: Record<string, string>;
  /** The file that is run. */
  entry: string;
}

/** Asks a realm for a range of its events. `untraced` also asks for the objects that etcd got without an event. */
export interface TraceQuestion {
  from: number;
  to: number;
  untraced?: true;
  /** Asks for the bytes of a connection, by default the last one. */
  wire?: { connection?: number | undefined };
  call?: CallQuestion;
}

export interface TraceAnswer {
  events: TraceEvent[];
  untraced?: UntracedWrite[];
  /**
   * The bytes requested with `wire`. They aren't validated, because the byte viewer only shows them as text.
   */
  listing?: Listing | undefined;
  /** The unvalidated answer to a `CallQuestion`. Pass it to `validateCallAnswer`. */
  call?: unknown;
}

/** Asks for the list of a plugin's or hook's calls. With an `index` into that list, it asks for one call's details. */
export interface CallQuestion {
  /** Which round ("day") of a scheduler comparison, counting from 1. It's clamped to the last one. */
  day?: number | undefined;
  index?: number;
}

export interface CallAnswer {
  list?: RecordedCalls;
  details?: CallDetails;
}

export interface RecordedCalls {
  /**
   * The busy day that these calls are from, out of `days`. Both are 0 unless the program compares schedulers.
   */
  day: number;
  days: number;
  /** The first day on which a call logged something. */
  loggedDay?: number | undefined;
  calls: readonly RecordedCall[];
  /** How many calls weren't recorded. */
  omitted: number;
}

export interface RecordedCall extends CallLabel {
  /** How many events the trace had when the call began. */
  position: number;
  /** A summary of the result: a number, or a word such as `patch` or `failed`. */
  result: string;
  hasLogs?: boolean;
}

/** The call that logged a message. */
export interface LoggingCall extends CallLabel {
  day: number;
  /** The call's index in that day's list, or undefined if it wasn't recorded. */
  index?: number | undefined;
}

export interface CallDetails {
  /** An object with the arguments by name. */
  given: ValueTable;
  returned?: ValueTable | undefined;
  error?: CellError | undefined;
  logs: readonly string[];
  omittedLogs: number;
}

/** A fork runs the unedited program up to an event, and the edited one from there (packages/simulator/docs/decisions/043-fork.md). */
export interface Fork {
  original: Program;
  /** The last event that comes from the unedited program. */
  position: number;
  /** The commands that the reader typed after the unedited run. */
  commands: TypedCommand[];
}

export interface RunOptions {
  /** Runs the unedited program up to an event before this one takes over. Only the sandbox supports this. */
  fork?: Fork;
  /** Stops the run at an event, so that the terminal can continue from there. Only in the sandbox. */
  rewound?: RewindRequest;
  /**
   * Whether another version of the program is running, so that this one needs virtual ports. WebContainer
   * only.
   */
  isBeside?: boolean;
  /** Makes a WebContainer forbid timers, the network and Node.js modules, as the sandbox does. */
  isLikeSandbox?: boolean;
  /** Allows the program to run in a used worker, where the engine is already compiled. Sandbox only. */
  reusesWorker?: boolean;
  onMessage(message: RunMessage): void;
  /** The time limit for the program, and for each command. Loading doesn't count. */
  timeoutMs: number;
  /** Until the run has taken this long, `timeoutMs` starts over whenever the simulation makes progress. */
  patienceMs?: number;
  /** Called with the cluster's time, a few times a second, while a long simulation makes progress. */
  onProgress?: ((now: number) => void) | undefined;
}

export interface RunningProgram {
  /** Resolves once, when the program has ended or was stopped; never rejects. */
  readonly exit: Promise<number>;
  /**
   * Where the program really ran, for a runtime that can fall back to another. Set once the program has
   * ended.
   */
  readonly ranIn?: CellRuntime['kind'];
  /** Whether the program itself caused a timeout, so that retrying in another runtime wouldn't help. */
  isOutOfTime?: boolean | undefined;
  /** Answers from the trace of the last Cluster once the program has ended; undefined when the realm is gone. */
  ask(question: TraceQuestion): Promise<TraceAnswer | undefined>;
  /**
   * Runs a command against the program's last Cluster, once the program has ended. It never rejects: if the
   * realm is gone or has no Cluster, stderr says so. `pace` gets a long command's progress, and may interrupt
   * it. Without `pace`, a streaming command such as `get -w` is interrupted at once.
   */
  command(request: Exclude<PromptRequest, { kind: 'complete' }>, pace?: Pace): Promise<CommandResult>;
  /** Tab completions for a line. It waits for a running command, and finds none if the realm is gone. */
  complete(line: string, files: readonly string[]): Promise<Completions>;
  /** Ends the run and its realm, even in an endless loop. A second call does nothing. */
  kill(): void;
}

export interface CellRuntime {
  readonly kind: 'sandbox' | 'webcontainer';
  /**
   * Prepares for the first run, or rejects with a message for the reader. A second call waits for the same boot.
   * `run` boots by itself, so this only saves time.
   */
  boot(signal: AbortSignal): Promise<void>;
  run(program: Program, options: RunOptions): RunningProgram;
  /** Ends every run and removes the frame. A WebContainer can't boot again until the page is reloaded. */
  dispose(): void;
}
