/** What a slide and the page in its frame agree on. */

/** The frame's name, which tells the page that it's part of a slide. */
export const SLIDE_FRAME = 'one-pod-slide';

/** The page's message about a key that belongs to the slides. */
export interface PassedKey {
  readonly key: string;
}
