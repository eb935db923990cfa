/** Connects the `<WhatIf>` buttons in a step's text to its picture. A second press undoes the first. */

import { effect } from '@preact/signals';
import type { TextRun, WhatIf } from '../../pictures/close-ups/text-run.ts';
import type { Cell } from '../cell/cell.ts';
import type { Notice } from '../cell/notices.tsx';

export function connectWhatIfs(textRun: TextRun, cell: Cell): void {
  // The text around the card describes the book's program.
  effect(() => {
    const whatIf = textRun.whatIf.value;
    const notice: Notice = {
      tone: 'plain',
      words: `This program still has the change from “${whatIf?.button}”.`,
      actions: [{ label: 'Undo it', press: () => void textRun.undo() }],
    };
    cell.notices.show('what-if', whatIf && cell.hasOnlyOtherSettings(cell.text.value) ? notice : undefined);
  });
  for (const element of document.querySelectorAll<HTMLElement>('[data-what-if]')) {
    const whatIf = JSON.parse(element.dataset['whatIf'] ?? '') as WhatIf;
    const [button, status] = [element.querySelector('button'), element.querySelector('[role="status"]')];
    const press = async (): Promise<void> => {
      await cell.keep();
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
