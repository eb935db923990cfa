/** Draws a live view into the elements that the build made, so the focus stays, and so does a press that's under way. */
import { render, type VNode } from 'preact';

export function takeOver(view: VNode, element: HTMLElement): void {
  // A translator has replaced these texts (base/dom/translation.ts), so they have to start over.
  for (const font of element.querySelectorAll('font')) font.parentElement?.replaceChildren();
  render(view, element);
}
