/** What a step's close-up consists of. Each file in `steps` exports one as `closeUp`. */
import type { ComponentChildren } from 'preact';
import type { Call } from '../../../explain/questions/calls.ts';
import type { PodFailure } from '../../../explain/questions/pod-failure.ts';
import type { Run } from '../../../explain/questions/run.ts';
import type { Stop as ClockStop } from '../clock/clock.ts';
import type { Tone } from '../shapes/tone.ts';
import type { Places } from './settings.ts';

/** A drawing is this high, and has one of two widths. The frame scales it up to fill its box. */
export const HEIGHT = 340;
export const NARROW = 360;
export const WIDE = 540;
/** The height of a wide drawing in a tall box, if its close-up `canBeTall`. */
export const TALL = 440;

/** The subject that stands for all of a run's Pods. If `subjects` lists it, the picture opens with it. */
export const BUSY_DAY = 'Busy day';

/** In what's picked, this comes before a scene's `view`. With nothing in front of it, the subject stays. */
export const VIEW = '\n#';

export interface CloseUp<Facts = unknown> {
  /** The picture's program, below content/cells. The controls change its settings. */
  readonly program: string;
  /** Where each control's value is in the program's files. By default, they're its top-level constants. */
  readonly settings?: Places | undefined;
  /** What the picture is about: a Pod's name or a command, in which `*` stands for any text. */
  readonly subject: string;
  /** The Pods or commands that it could draw. By default, the run's Pods. */
  subjects?(run: Run, view?: string): readonly string[];
  /** The calls of the reader's functions. By default, all of the run's. */
  calls?(run: Run, view?: string): readonly Call[];
  /**
   * What the trace says about the step, as plain JSON. Undefined if the subject never got there.
   * @param isEdited the reader has changed code, so the caption should say why it had no effect
   */
  read(run: Run, subject: string, isEdited?: boolean, view?: string): Facts | undefined;
  /** The moments of this run that matter, in order. The first one is how things start. */
  stops(facts: Facts): readonly Stop[];
  /** Whether the last stop shows this failure and its reason. If it doesn't, the card adds them. */
  tells?(facts: Facts, failure: PodFailure): boolean;
  /** The last caption says so if a command fails. If it doesn't, the card names the command after Run. */
  readonly tellsCommands?: boolean;
  /** A second sentence for the card, with a reason that the last caption has no room for. */
  reason?(facts: Facts): readonly string[] | undefined;
  /** A sentence that says why the Pod never went through this step. */
  skipped?(run: Run, subject: string): string | undefined;
  /** What the frame calls the book's run, if that isn't “Your nginx.” */
  readonly runName?: string;
  /** The color behind the drawing, which says where in the cluster it is. */
  readonly ground: Tone | 'land';
  /** Its drawing has a layout for the height `TALL`, too. */
  readonly canBeTall?: boolean;
  /** What the drawing looks like, for someone who can't see it. */
  readonly description: string;
  /** Follows the description, with what this run's drawing shows and no caption says. */
  details?(facts: Facts): string;
  Controls(): ComponentChildren;
  /** The content of an SVG element. It depends on nothing but its props. */
  Drawing(props: DrawingProps<Facts>): ComponentChildren;
  /** HTML that takes the drawing's place for these facts, such as a table. Small pictures and images keep the drawing. */
  panel?(facts: Facts): ((time: number) => ComponentChildren) | undefined;
  /** The title's question, and then a trickier one. */
  readonly goals: readonly Goal<Facts>[];
}

/** A `<Cue>` in the step's text refers to a stop by its name. */
export interface Stop extends ClockStop {
  /** What happens on the way to this stop. The last one answers the step's title. */
  readonly caption: ComponentChildren;
  /** The facts that first appear at this stop. A new run replays from the first stop where they differ. */
  readonly shows?: unknown;
  /** More facts may arrive while the program runs. They only cause a replay if a stop `shows` them. */
  readonly fillsIn?: boolean;
  /** Picks the calls of the reader's function that play on the way to this stop, one after the other. */
  plays?(call: Call): boolean;
}

export interface DrawingProps<Facts> {
  readonly facts: Facts;
  /** Counts stops: at 2, stop 2 has just happened, and 2.5 is halfway to stop 3. */
  readonly time: number;
  /** How far the move to the stop with this name has come, from 0 to 1. It's 0 if the run has no such stop. */
  progress(stop: string): number;
  readonly width: number;
  readonly height: number;
  /** The call of the reader's function that's playing. Draw it as a `CallPill`. */
  readonly call?: Call | undefined;
}

export interface Goal<Facts> {
  readonly text: string;
  /** Follows the text, and gives the reader a place to start. */
  readonly idea?: string;
  /** Its number among its step's goals in saved work and classes. By default, that's its position. */
  readonly number?: number;
  /** The goal speaks of Pods that work, so it isn't met if one has failed. */
  readonly needsWorkingPods?: boolean;
  isMet(facts: Facts): boolean;
  /** Follows "Done:", and states only what the run shows. Use a function if there are several ways to meet the goal. */
  readonly finding: string | ((facts: Facts) => string);
  /** A nudge after a near miss. Undefined for the book's own run, and for runs that are far off. */
  hint?(facts: Facts): string | undefined;
}
