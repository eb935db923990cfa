/** A run as the page sees it: where it came from, how far it is, what it printed, and its trace. */
import type { TraceEvent, UntracedWrite } from '#engine';
import type { CellError, CellRuntime, Output, Program } from '../../../runtime/protocol.ts';
import type { Stretch, TypedCommand } from '../../../runtime/replay/typed-commands.ts';

/**
 * - `book`: a program as the book has it.
 * - `control`: a control in the picture changed the program.
 * - `edit`: the reader changed the program.
 * - `link`: the program came from a link.
 * - `prompt`: the terminal needed a cluster, or changed one at an earlier moment.
 * - `other`: a program without a card on the page, such as a mystery.
 */
export type Origin = 'book' | 'control' | 'edit' | 'link' | 'prompt' | 'other';

/** The card that a run came from. */
export interface RunningCell {
  /** The program's file, below content/cells. */
  readonly key: string;
  /** The text that ran. */
  readonly code: string;
  /** What the step's picture draws of this run. Without one, only the step's own program is drawn. */
  readonly subject?: string | undefined;
  /** The program as the book has it, if the reader's run can be compared with it. */
  readonly original?: Program | undefined;
  /** Runs the book's program up to an event, and the reader's from there. */
  readonly runFrom?: ((position: number) => void) | undefined;
}

export interface RunRequest {
  readonly program: Program;
  readonly origin: Origin;
  /** Fits into a sentence: "your edited score.ts". */
  readonly title: string;
  /** The title names the cluster itself, as in "a new cluster", and not a program. */
  readonly isClusterTitle?: boolean | undefined;
  /** The title before the terminal changed the run's past. */
  readonly titleBeforeFork?: string | undefined;
  readonly cell?: RunningCell | undefined;
  /** The event of `cell.original`'s run after which this program takes over. */
  readonly from?: number | undefined;
  readonly timeoutMs?: number | undefined;
  /** For a program that can't run where the others do. Its cluster doesn't survive a reload. */
  readonly runtime?: CellRuntime | undefined;
  /** The reader is still typing. If the run has an error, the page keeps the one before it. */
  readonly isTentative?: boolean | undefined;
  /** See `RunOptions`. */
  readonly reusesWorker?: boolean | undefined;
  /** A control or typing started it, so an outline of its trace is enough if the step's picture says so. */
  readonly isForPicture?: boolean | undefined;
}

/** A picture that can do with an outline of a trace (src/runtime/run/outline.ts). */
export interface OutlineReader {
  /** The kinds whose details it has needed so far. */
  readonly kinds: readonly string[];
  /** False if it needs a detail that this outline lacks. */
  canRead(outline: PageRun): boolean;
  /** Gets the whole trace after that, to ask for the right kinds next time. */
  learnFrom(whole: PageRun): void;
}

/** `stopped` means by the reader, or by the next run. */
export type RunStatus = 'pending' | 'done' | 'failed' | 'stopped';

export interface PageRun extends RunRequest {
  /** Stays the same while commands add events to the run. */
  readonly id: number;
  readonly status: RunStatus;
  readonly exitCode?: number;
  /** What the program printed and displayed, and its errors, in order. */
  readonly outputs: readonly Output[];
  /** The built-in plugins that the program replaced with its own. */
  readonly swapped: readonly string[];
  /** The trace of the program's last cluster, including what commands did to it. */
  readonly events: readonly TraceEvent[];
  readonly untraced: readonly UntracedWrite[];
  /** Set if the trace is an outline with these kinds. Anything but the picture has to call `PageStore.loadTrace` first. */
  readonly outlineKinds?: readonly string[] | undefined;
  /** How many of the events had happened when the program ended. */
  readonly programEvents: number;
  /** How many more events a long run has. `PageStore.loadMore` gets them. */
  readonly kept: number;
  /** How many clusters the program created. */
  readonly clusters: number;
  /** The commands since the last fork. */
  readonly typed: readonly TypedCommand[];
  /** The commands before each fork, and where that fork was. */
  readonly stretches: readonly Stretch[];
}

export function firstError(run: PageRun | undefined): CellError | undefined {
  return run?.outputs.find((output) => output.kind === 'error')?.error;
}

/** An earlier moment of the run, which the reader has moved to. */
export interface Moment {
  /** How many events have happened. */
  readonly position: number;
  /** The cluster's time, such as "77 ms". */
  readonly time: string;
  /** What's happening, such as "node-1 wins with 397 points". */
  readonly words: string;
}
