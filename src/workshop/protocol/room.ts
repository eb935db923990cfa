/** Where a class is in its agenda, and what its people are doing. */
import type { CatalogQuestion, CatalogTask, PrintedCommand } from '../agenda/catalog.ts';

/** The current row, which the server tells anybody. It only has the catalog's IDs, and none of the instructor's words. */
export type RoomMoment =
  /** With `pause`, the row has nothing for the participants. */
  | { readonly kind: 'pause' | 'story' | 'finale' | 'end' }
  | { readonly kind: 'step' | 'task'; readonly id: string }
  /** Votes count until the answer is shown. */
  | { readonly kind: 'question'; readonly id: string; readonly isOpen: boolean };

/** How someone is doing on the current task. A vote counts as done, and so does sending a plugin to the contest. */
export type Activity = 'not-started' | 'trying' | 'error' | 'done' | 'offline';

/** What only the instructor gets. */
export interface Room {
  readonly moment: RoomMoment;
  /** Everyone who has joined, by their number. */
  readonly people: readonly { readonly number: number; readonly activity: Activity }[];
  /** How many votes each choice of the current question has. Empty in any other row. */
  readonly votes: readonly number[];
}

/** What one participant gets: the current row in the book's words, and their own vote and place. */
export interface Seat {
  readonly moment: RoomMoment;
  readonly link?: RowLink | undefined;
  readonly question?: AskedQuestion | undefined;
  /** The index of their choice. */
  readonly vote?: number | undefined;
  /** Only the last row has these two. */
  readonly place?: Place | undefined;
  readonly publicAddress?: string | undefined;
}

/** The page of the story, a step or a task. */
export type RowLink = Pick<CatalogTask, 'title' | 'path' | 'key' | 'cell'>;

export interface AskedQuestion extends Pick<CatalogQuestion, 'key' | 'title' | 'commands'> {
  readonly choices: readonly string[];
  /** Undefined while people can vote. */
  readonly answer?: {
    /** The index of the right choice. */
    readonly right: number;
    /** Why each choice is right or wrong. */
    readonly reasons: readonly string[];
    readonly proof: readonly PrintedCommand[];
  };
}

/** How a participant's plugin did in the finale, or else in practice. */
export interface Place {
  readonly place: number;
  /** How many plugins got a bill. */
  readonly of: number;
  /** The sum of their three bills. */
  readonly sum: number;
  /** The default scheduler's sum. */
  readonly standard: number;
  readonly isFinale: boolean;
}

/** A stream without news sends a comment this often, and a page says this often that it's still there. */
export const HEARTBEAT_MS = 10_000;
