/** The interface between a slide and the book page in its iframe. */

/** The frame's name, which tells the page that it's part of a slide. */
export const SLIDE_FRAME = 'one-pod-slide';

/** The `postMessage` data with which the page forwards a key press to the slides. */
export interface ForwardedKeyMessage {
  readonly key: string;
}
