/** The `CloseUp` interface, which defines a step's picture. Each file in `steps` exports one as `closeUp`. */
import type { ComponentChildren } from 'preact';
import type { ReaderCall } from '../../../explain/questions/calls.ts';
import type { Run } from '../../../explain/questions/run.ts';
import type { Stop as ClockStop } from '../clock/clock.ts';
import type { Tone } from '../shapes/tone.ts';
import type { Places } from './settings.ts';
import type { StopEvents } from './stop-events.ts';

/** A drawing's height and its two possible widths, in SVG units. It's scaled to fill its box. */
export const HEIGHT = 340;
export const NARROW = 360;
export const WIDE = 540;
/** The height of a wide drawing in a tall box, if its close-up `canBeTall`. */
export const TALL = 440;

/** The subject that stands for all of a run's Pods. If `subjects` lists it, the picture opens with it. */
export const BUSY_DAY = 'Busy day';

/**
 * Separates the subject from the view (a part of the run, such as one container) in a reader's selection:
 * `subject + VIEW_SEPARATOR + view`. An empty subject keeps the current one.
 */
export const VIEW_SEPARATOR = '\n#';

export interface CloseUp<Facts = unknown> {
  /** The path of the picture's program, relative to content/cells. The controls change its settings. */
  readonly program: string;
  /** Where each control's value is in the program's files. */
  readonly settings: Places;
  /** What the picture is about: a Pod's name or a command, in which `*` stands for any text. */
  readonly subject: string;
  /** Lists the Pods or commands that the picture can draw. Defaults to the run's Pods. */
  subjects?(run: Run, view?: string): readonly string[];
  /**
   * Lists the calls to the reader's functions that the picture can animate. Defaults to all calls in the run.
   */
  calls?(run: Run, view?: string): readonly ReaderCall[];
  /**
   * Extracts the picture's data from the trace, as plain JSON. Returns undefined if the subject never reached
   * this step.
   * @param isEdited whether the reader has changed code. If that had no effect, the caption should say why.
   */
  read(run: Run, subject: string, isEdited?: boolean, view?: string): Facts | undefined;
  /** Returns the animation's stops (keyframes), in order. The first one is the initial state. */
  stops(facts: Facts): readonly Stop[];
  /** Finds each stop's position in the trace, so that the terminal can show the same moment. */
  findStopEvents?(run: Run, subject: string, facts: Facts, view?: string): StopEvents;
  /** Whether the picture is about several Pods, so that the terminal doesn't depend on one being stored. */
  readonly hasManyPods?: boolean;
  /** A sentence that says why the Pod never went through this step. */
  skipped?(run: Run, subject: string): string | undefined;
  /** The name shown above the picture for the unedited run. Defaults to “Your nginx.” */
  readonly runName?: string;
  /** The color behind the drawing, which says where in the cluster it is. */
  readonly ground: Tone | 'land';
  /** Whether the drawing also has a layout for the height `TALL`. */
  readonly canBeTall?: boolean;
  /** What the drawing looks like, for someone who can't see it. */
  readonly description: string;
  /** Returns what this run's drawing shows and no caption mentions, as a table for screen readers. */
  table?(facts: Facts): FactTable | undefined;
  Controls(): ComponentChildren;
  /** Draws the contents of the SVG element. It must be a pure function of its props. */
  Drawing(props: DrawingProps<Facts>): ComponentChildren;
  /**
   * Returns a renderer for HTML that replaces the drawing, such as a table. Thumbnails and saved images still
   * use the drawing.
   */
  panel?(facts: Facts): ((time: number) => ComponentChildren) | undefined;
  /** Whether a run has the result that the card's suggested change asks for, however the reader wrote it. */
  isWarmUpDone?(facts: Facts): boolean;
  /** The reader's challenges. The first is about the question in the step's title, and the next is harder. */
  readonly goals: readonly Goal<Facts>[];
}

/** A table's rows. The first row has the columns' headings, and each row's first cell is its own heading. */
export type FactTable = readonly (readonly (string | number)[])[];

/** A keyframe of the animation, with its caption. A `<Cue>` in the step's text refers to it by name. */
export interface Stop extends ClockStop {
  /** What happens on the way to this stop, as the stop's paragraph describes it. */
  readonly caption: ComponentChildren;
  /** The facts that first appear at this stop. A new run replays from the first stop where they differ. */
  readonly shows?: unknown;
  /**
   * Whether more facts may arrive while the program runs. They only trigger a replay if they change a stop's
   * `shows`.
   */
  readonly fillsIn?: boolean;
  /**
   * Whether to animate this call to the reader's function on the way to this stop. Matching calls play in
   * order.
   */
  plays?(call: ReaderCall): boolean;
}

export interface DrawingProps<Facts> {
  readonly facts: Facts;
  /** The time, measured in stops: at 2, stop 2 has just happened, and 2.5 is halfway to stop 3. */
  readonly time: number;
  /** How far the move to the stop with this name has come, from 0 to 1. It's 0 if the run has no such stop. */
  progress(stop: string): number;
  readonly width: number;
  readonly height: number;
  /** The call of the reader's function that's playing. Draw it as a `CallPill`. */
  readonly call?: ReaderCall | undefined;
}

export interface Goal<Facts> {
  readonly text: string;
  /** A suggestion for where to start, shown after `text`. */
  readonly idea?: string;
  /** Identifies the goal within its step, in saved work and in classes. Defaults to its position. */
  readonly number?: number;
  /** Whether the controls alone can't reach the goal. An embed has no editor, so it points to the step. */
  readonly needsCode?: boolean;
  /** If true, the goal isn't met when any Pod has failed. */
  readonly needsWorkingPods?: boolean;
  isMet(facts: Facts): boolean;
  /**
   * The success message after "Done". It must only state what the run shows, so use a function if there are
   * several ways to meet the goal.
   */
  readonly finding: string | ((facts: Facts) => string);
  /**
   * Returns a hint after a near miss. Returns undefined for the unedited program, and for runs that are far
   * off.
   */
  hint?(facts: Facts): string | undefined;
}
