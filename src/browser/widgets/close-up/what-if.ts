/** Connects the `<WhatIf>` buttons in a step's text to its picture. A second press undoes the first. */
import { effect } from '@preact/signals';
import type { TextRun, WhatIf } from '../../pictures/close-ups/text-run.ts';

/** @param ready resolves when the card has the reader's saved text */
export function connectWhatIfs(textRun: TextRun, ready: () => Promise<unknown>): void {
  for (const element of document.querySelectorAll<HTMLElement>('[data-what-if]')) {
    const whatIf = JSON.parse(element.dataset['whatIf'] ?? '') as WhatIf;
    const [button, status] = [element.querySelector('button'), element.querySelector('[role="status"]')];
    const press = async (): Promise<void> => {
      await ready();
      await (textRun.whatIf.peek() === whatIf ? textRun.undo() : textRun.show(whatIf));
    };
    button?.addEventListener('click', press);
    let wasShown = false;
    effect(() => {
      const isShown = textRun.whatIf.value === whatIf;
      wasShown ||= isShown;
      if (!wasShown) return;
      button?.replaceChildren(isShown ? 'Undo' : whatIf.button);
      status?.replaceChildren(
        isShown ? `The picture shows “${whatIf.button}”.` : 'The picture now shows a different run.',
      );
    });
    // The reader pressed it before this code had loaded.
    if (element.matches('.asked')) void press();
  }
}
