/** Connects the change that the text above a card suggests. */
import { computed } from '@preact/signals';
import type { VNode } from 'preact';
import { load } from '../../base/loading/load.ts';
import { loadResultView } from './card.tsx';
import type { Cell } from './cell.ts';
import type { CellElement } from './cell-element.tsx';
import { hasSuggestedChange, suggestedText } from './source.ts';

/** Transforms one of the book's texts, to preserve a part of the card's current text. */
type AmendText = (text: string) => string;

/** Connects "Make this change", and hides the element that matches `selector` while the code has that change. */
export function connectSuggestion(element: CellElement, selector: string, amend?: AmendText): void {
  const { cell } = element;
  const suggestion = element.querySelector<HTMLElement>(selector);
  const card = element.querySelector('.card') as HTMLElement;
  connectButton(element, 'change', () => runBookEdit(cell, suggestedText(cell.source), amend));
  computed(() => hasSuggestedChange(cell.source, cell.text.value)).subscribe((isDone) => {
    if (!suggestion || suggestion.hidden === isDone) return;
    if (suggestion.matches(':focus-within'))
      card.querySelector<HTMLElement>('.run')?.focus({ preventScroll: true });
    // Keep the code in place while the reader uses it. Measuring forces a layout, which would slow down the
    // picture's sliders.
    const before = element.matches(':focus-within, :hover') && card.getBoundingClientRect();
    suggestion.hidden = isDone;
    if (before) scrollBy(0, card.getBoundingClientRect().top - before.top);
  });
}

export function connectButton(element: CellElement, action: string, press: () => unknown): void {
  const button = element.querySelector(`button[data-action="${action}"]`);
  button?.addEventListener('click', () => element.cell.whenOpen().then(press));
  button?.removeAttribute('disabled');
}

/** Repeats the suggestion's link to the API reference, if it has one. */
export function drawReferenceLink(element: Element): VNode | null {
  const link = element.querySelector<HTMLAnchorElement>('.change a[href*="reference/"]');
  return (
    link && (
      <a class="reference" href={link.href}>
        Reference
      </a>
    )
  );
}

/** Writes and runs one of the book's edits of the original. If this replaces the reader's edits, Undo restores them. */
export async function runBookEdit(
  cell: Cell,
  edited: string,
  amend: AmendText = (text) => text,
): Promise<void> {
  const { source, text } = cell;
  await cell.whenOpen();
  const [before, after] = [text.peek(), amend(edited)];
  cell.openChangedFile(after);
  if (before === amend(source.original)) cell.write(after);
  else cell.replace('solution', after);
  void load('the output', loadResultView).then((view) => view.announceChange(source, before, after));
  await cell.run();
}
