/**
 * The props for drawing a slide. The whole room sees it, so they exclude speaker notes and participants'
 * errors.
 */

import type { Catalog } from '../agenda/catalog.ts';
import type { Slide } from '../agenda/slides.ts';
import type { Board } from '../instructor/board.ts';

export interface SlideProps {
  readonly catalog: Catalog;
  readonly agendaTitle: string;
  /** The title of the slide's agenda row. */
  readonly title: string;
  readonly slide: Slide;
  readonly overlay: SlideOverlay | undefined;
  /** The instructor's line for the join slide, such as the Wi-Fi's name. */
  readonly joinLine: string;
  /** The time left for the agenda row. It's never negative. */
  readonly secondsLeft: number;
  /** The timestamp at which a break ends. Undefined in any other row. */
  readonly breakEndsAt?: number | undefined;
  /** How many of a task's hints the instructor has revealed. */
  readonly hintsShown: number;
  /** Live data about the class. Undefined without a class server. */
  readonly room: RoomCounts | undefined;
  /** Whether this is the presenter's small preview, which has no iframes and no controls. */
  readonly isPreview: boolean;
  /** Whether the agenda shows chapters but no steps, which leaves the steps to read next. */
  readonly endsBeforeSteps?: boolean;
  /** Called when an experiment's slider moves, with the part of the row to go to. */
  readonly onMoveInRow?: ((part: number) => void) | undefined;
  /** Called after each layout, with whether the slide's text fits at a size that a room can read. */
  onFit?(fits: boolean): void;
}

/** Content that covers the slide until the instructor presses Next, Back or Escape. */
export type SlideOverlay =
  | { readonly kind: 'join' }
  /** The contest's ranking, as the presenter's Results tab shows it. */
  | { readonly kind: 'ranking' }
  /** The book's answer to a task. Next goes through its pages (counted from 0) before closing it. */
  | { readonly kind: 'answer'; readonly page?: number }
  /** A page of the book in its projector view, such as `3-handoff/score/#projector/steps/score.ts` or `…#submission/12`. */
  | { readonly kind: 'code'; readonly path: string };

export interface RoomCounts {
  /** The URL at which participants can join. */
  readonly address: string;
  readonly joined: number;
  /** How many are done with the current task. */
  readonly done: number;
  /** The number of votes for each choice of the current question. */
  readonly votes: readonly number[];
  readonly isVoteClosed: boolean;
  /** How many have sent a plugin for the contest. */
  readonly plugins: number;
  /** The contest's leaderboard. Undefined until a ranking has begun. */
  readonly board: Board | undefined;
  /** The names of the finale's winners (several in a tie). Empty until the finale has run. */
  readonly winners: readonly string[];
}
