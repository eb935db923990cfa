/**
 * Renders a live view over prerendered HTML. Reusing the elements preserves the focus and any click in
 * progress.
 */
import { render, type VNode } from 'preact';

export function renderOverStaticHtml(view: VNode, element: HTMLElement): void {
  // Browser translation replaces text with <font> elements (see base/dom/translation.ts). Clear them first.
  for (const font of element.querySelectorAll('font')) font.parentElement?.replaceChildren();
  render(view, element);
}
