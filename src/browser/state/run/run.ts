/** A run as the page sees it: where it came from, how far it is, what it printed, and its trace. */

import type { TraceEvent, UntracedWrite } from '#engine';
import type { CellError, CellRuntime, Output, Program, RunMessage } from '../../../runtime/protocol.ts';
import type { CommandSegment, TypedCommand } from '../../../runtime/replay/typed-commands.ts';
import type { Purpose } from './purposes.ts';

/** What the reader has allowed a program to do. A draft's `Origin` is one of these. */
export interface Consent {
  readonly waitsForRun: boolean;
  readonly mayUseNetwork?: boolean;
}

/** For the book's programs, for data, and for code that has already run. It only runs in the sandbox. */
export const APPROVED: Consent = { waitsForRun: false };

/** The card that a run came from. */
export interface RunningCell {
  /** The program's file, below content/cells. */
  readonly key: string;
  /** The text that ran. */
  readonly code: string;
  /** The program as the book has it, if the reader's run can be compared with it. */
  readonly original?: Program | undefined;
  /** Runs the book's program up to an event, and the reader's from there. */
  readonly runFrom?: ((position: number) => void) | undefined;
}

export interface RunRequest {
  readonly program: Program;
  readonly purpose: Purpose;
  readonly origin: Consent;
  /** Stops the program, unless it has ended. */
  readonly signal?: AbortSignal | undefined;
  /** The run's name for use within a sentence, such as "your edited score.ts". */
  readonly title?: string | undefined;
  /** Whether the title names a cluster, as in "a new cluster", rather than a program. */
  readonly isClusterTitle?: boolean | undefined;
  /** The title before a fork, which happens when a command changes the cluster at an earlier moment. */
  readonly titleBeforeFork?: string | undefined;
  readonly cell?: RunningCell | undefined;
  /** The event of `cell.original`'s run after which this program takes over. */
  readonly from?: number | undefined;
  /** Replaces the purpose's time limit. */
  readonly timeoutMs?: number | undefined;
  readonly onMessage?: ((message: RunMessage) => void) | undefined;
  /** Called with the cluster's time while a long simulation makes progress. */
  readonly onProgress?: ((now: number) => void) | undefined;
  /** The runtime for a program that can't use the sandbox. */
  readonly runtime?: CellRuntime | undefined;
  /** Whether the run ends the last one at once, and its cluster doesn't survive a reload. Also true with `runtime`. */
  readonly isTemporary?: boolean | undefined;
  /** A WebContainer for this run only. Repeats and comparisons use the sandbox. */
  readonly container?: CellRuntime | undefined;
}

/** A run is `stopped` if the reader pressed Stop, or if a newer run replaced it. */
export type RunStatus = 'pending' | 'done' | 'failed' | 'stopped';

export interface PageRun extends RunRequest {
  readonly timeoutMs: number;
  /** Identifies the run. It stays the same while commands add events. */
  readonly id: number;
  readonly status: RunStatus;
  readonly exitCode?: number;
  /** The runtime that ran the program. It's set once the program has ended. */
  readonly ranIn?: CellRuntime['kind'];
  /** What the program printed and displayed, and its errors, in order. */
  readonly outputs: readonly Output[];
  /** The built-in plugins that the program replaced with its own. */
  readonly swapped: readonly string[];
  /** The trace of the program's last cluster, including what commands did to it. */
  readonly events: readonly TraceEvent[];
  readonly untraced: readonly UntracedWrite[];
  /** How many of the events had happened when the program ended. */
  readonly programEvents: number;
  /** How many events of a long run haven't been fetched yet. `PageStore.loadMore` fetches them. */
  readonly kept: number;
  /** How many clusters the program created. */
  readonly clusters: number;
  /** The commands since the last fork. */
  readonly typed: readonly TypedCommand[];
  /** The commands before each fork, and where that fork was. */
  readonly stretches: readonly CommandSegment[];
}

/** Whether a result belongs to the files in `text`. */
export const isCurrent = (
  result: { readonly code?: string | undefined } | undefined,
  text: string,
): boolean => result?.code === text;

export function firstError(run: PageRun | undefined): CellError | undefined {
  return run?.outputs.find((output) => output.kind === 'error')?.error;
}

/** The time limit to offer, if the run took too long. */
export function longerMsOf(run: PageRun | undefined): number | undefined {
  return run?.outputs.findLast((output) => output.kind === 'error')?.error.longerMs;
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

/** Where the run and its Pod are at one stop of a step's picture. */
export interface PodMoment {
  /** How many events have happened. */
  readonly position: number;
  /** Whether etcd has the Pod. Always true for a picture of several Pods. */
  readonly isStored: boolean;
  readonly node?: string;
}

/** The moment that a step's picture shows right now. */
export interface PictureMoment extends PodMoment {
  /** Where the reader is on the page. The lesson is the text above the card. */
  readonly section: 'lesson' | 'card' | 'ending';
  /** How long after the program's end the verdict on the picture's run was reached, if it has one. */
  readonly verdictMinutes?: number | undefined;
}
