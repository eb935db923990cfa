/**
 * While the "Use it on your cluster" section is open, keeps its command and note in sync with the plugin's
 * last run.
 */

import { effect, signal } from '@preact/signals';
import { isCurrent } from '../../../state/run/run.ts';
import type { CellElement } from '../../../widgets/cell/cell-element.tsx';
import { buildExtenderAdvice, type ExtenderAdvice, PLUGIN_FILE } from './advice.ts';

export async function connectExtender(details: HTMLDetailsElement, note: HTMLElement): Promise<void> {
  await customElements.whenDefined('one-pod-cell');
  const { cell } = document.querySelector('one-pod-cell') as CellElement;
  const fileWord = [...details.querySelectorAll('pre span')].find((word) => word.textContent === PLUGIN_FILE);
  const isOpen = signal(details.open);
  details.addEventListener('toggle', () => (isOpen.value = details.open));
  effect(() => {
    if (!isOpen.value) return;
    const text = cell.text.value;
    const run = [cell.state.shown.value, cell.state.ended.value].find((each) => isCurrent(each?.cell, text));
    const advice: ExtenderAdvice = text === cell.source.original ? {} : buildExtenderAdvice(text, run);
    const { message = '', flags = '', isRefused = false } = advice;
    note.toggleAttribute('data-refused', isRefused);
    setText(note, message);
    setText(fileWord, `${PLUGIN_FILE} ${flags}`.trim());
  });
}

/**
 * Sets the text only if it differs. The run updates after every simulated day, and rewriting the text would
 * clear the reader's selection and make screen readers repeat it.
 */
function setText(element: Element | undefined, text: string): void {
  if (element && element.textContent !== text) element.textContent = text;
}
