/**
 * Adapts the projector view to running in a slide's iframe: forwards keys to the slides, and prevents
 * navigation.
 */
import { postAcrossFrame, SLIDE_FRAME } from './frame-messages.ts';

export const isInSlide = (): boolean => window.name === SLIDE_FRAME && parent !== window;

/** The keys that the slides handle: a clicker's keys, Escape, and the shortcuts A, B, C and J. */
const KEYS_OF_SLIDES = /^(?:Page(?:Up|Down)|Arrow\w+|F5|Escape|[abcj.])$/i;

/** Forwards a key to the parent window if the slides handle it. Returns whether it was forwarded. */
export function forwardKeyToSlides(key: string): boolean {
  if (!KEYS_OF_SLIDES.test(key)) return false;
  postAcrossFrame(parent, { type: 'key', key, isInEditor: false });
  return true;
}

/** Forwards the keys that only a clicker would send, even while the editor has the focus. */
export function forwardClickerKey(event: KeyboardEvent): void {
  if (!['PageUp', 'PageDown', 'F5'].includes(event.key) || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  event.stopPropagation();
  if (!event.repeat) forwardKeyToSlides(event.key);
}

/** Matches an open dialog, suggestion list or search box. While one is open, Escape only closes that. */
const POPUPS = ':modal, :is(.suggest-widget, .find-widget).visible, .cm-search';

/** Reports an Escape in the editor or the prompt, which can close the presenter's dialog around this frame. */
export function reportEscapeInEditor({ key, target }: KeyboardEvent): void {
  const isInEditor = (target as Element).closest('input, textarea, [data-part="editor"]') !== null;
  if (key === 'Escape' && isInEditor && !document.querySelector(POPUPS))
    postAcrossFrame(parent, { type: 'key', key, isInEditor });
}

/**
 * Makes a clicked link open in a new tab, because even a link within the page would end the projector view.
 */
export function openLinkInNewTab({ target }: MouseEvent): void {
  const link = (target as Element).closest('a');
  if (link && !link.download) link.target = '_blank';
}
