/** The interface between a slide and the book page in its iframe. */

/** The frame's name, which tells the page that it's part of a slide. */
export const SLIDE_FRAME = 'one-pod-slide';

/** The BroadcastChannel on which the frames of the presenter and the projector share the instructor's edits. */
export const CODE_CHANNEL = 'one-pod.slide-code';

/** Updates the card in each frame with this URL. Without `card`, a new frame asks for the edits so far. */
export interface CodeMessage {
  readonly url: string;
  readonly card?: { readonly text?: string };
  /** Whether the text differs from the slide's program. Only a frame sets this. */
  readonly isEdited?: boolean;
}

/** What the page tells the slide: that it has switched to the projector view, or that a key was pressed. */
export type FrameMessage =
  { readonly type: 'ready' } | { readonly type: 'key'; readonly key: string; readonly isInEditor: boolean };

/** What the slide tells a chapter's page. It's a message, because a new URL would reset the edits. */
export interface SlideMessage {
  readonly functionName: string;
}

export function postAcrossFrame(target: Window, message: FrameMessage | SlideMessage): void {
  // A `file:` page has an opaque origin, so the target has to be `*`.
  target.postMessage(message, location.protocol === 'file:' ? '*' : location.origin);
}
