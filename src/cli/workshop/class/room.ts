/** Where a class is in its agenda, and what its people are doing. */

/** The current row, which the server tells anybody. It only has the catalog's IDs, and none of the instructor's words. */
export type Moment =
  /** With `pause`, the row has nothing for the participants. */
  | { readonly kind: 'pause' | 'story' | 'finale' | 'end' }
  | { readonly kind: 'step' | 'task'; readonly id: string }
  /** Votes count until the answer is shown. */
  | { readonly kind: 'question'; readonly id: string; readonly isOpen: boolean };

/** How someone is doing on the current task. */
export type Activity = 'not-started' | 'trying' | 'error' | 'done' | 'offline';

/** What only the instructor gets. */
export interface Room {
  readonly moment: Moment;
  /** Everyone who has joined, by their number. */
  readonly people: readonly { readonly number: number; readonly activity: Activity }[];
  /** How many votes each choice of the current question has. Empty in any other row. */
  readonly votes: readonly number[];
}
