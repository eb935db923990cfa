/** Everything that a slide is drawn from. The whole room reads a slide, so it gets no notes, and nobody's errors. */

import type { VNode } from 'preact';
import type { Catalog } from '../agenda/catalog.ts';
import type { Slide } from '../agenda/slides.ts';

export interface SlideProps {
  readonly catalog: Catalog;
  readonly agendaTitle: string;
  /** The title of the slide's row. */
  readonly title: string;
  readonly slide: Slide;
  readonly overlay: Overlay | undefined;
  /** The instructor's line for the join slide, such as the Wi-Fi's name. */
  readonly joinLine: string;
  /** The time that the row has left. It's never negative. */
  readonly secondsLeft: number;
  /** How many of a task's hints the instructor has revealed. */
  readonly hintsShown: number;
  /** Undefined without a class server. */
  readonly room: RoomCounts | undefined;
  /** True for the small copy in the presenter, which has no frames and no controls. */
  readonly isPreview: boolean;
}

/** What covers the slide until the next Next, Back or Escape. */
export type Overlay =
  | { readonly kind: 'join' }
  /** Next first goes through its pages, which count from 0. */
  | { readonly kind: 'answer'; readonly page?: number }
  /** A page of the book in its projector view, such as `3-handoff/score/#projector/steps/score.ts` or `…#submission/12`. */
  | { readonly kind: 'code'; readonly path: string };

export interface RoomCounts {
  /** Where people can join. */
  readonly address: string;
  readonly joined: number;
  /** How many are done with the current task. */
  readonly done: number;
  /** For each choice of the current question. */
  readonly votes: readonly number[];
  /** How many have sent a plugin for the contest. */
  readonly plugins: number;
  /** The newest ranking, drawn. */
  readonly board: VNode;
  /** The names in the finale's first place. Empty until it has run. */
  readonly winners: readonly string[];
}
