/** The interface between a slide and the book page in its iframe. */
import { type StoredItem, storedItem } from '../../browser/base/dom/browser-storage.ts';

/** The frame's name, which tells the page that it's part of a slide. */
export const SLIDE_FRAME = 'one-pod-slide';

/** The instructor's edits to the slides' code, as JSON, by the frame's URL. Leaving a slide closes its frame. */
export const slideEdits: StoredItem = storedItem('sessionStorage', 'one-pod.slide-edits');

/** What the page tells the slide: that it has switched to the projector view, or that a key was pressed. */
export type FrameMessage =
  | { readonly type: 'ready' }
  | { readonly type: 'key'; readonly key: string; readonly isInEditor: boolean };

/** What the slide tells a chapter's page. It's a message, because a new URL would reset the edits. */
export interface SlideMessage {
  readonly functionName: string;
}

export function postAcrossFrame(target: Window, message: FrameMessage | SlideMessage): void {
  // A `file:` page has an opaque origin, so the target has to be `*`.
  target.postMessage(message, location.protocol === 'file:' ? '*' : location.origin);
}
