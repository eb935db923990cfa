/**
 * Glossary words in the text are links to the glossary. Pointing at one, focusing it or tapping it shows what it means.
 * The code for that note loads when it's first needed.
 */

import { load } from '../../base/loading/load.ts';
import type { ShowDefinition } from './glossary-note.tsx';

const wordAt = ({ target }: Event): HTMLAnchorElement | null | undefined =>
  (target as Element).closest?.<HTMLAnchorElement>('main a[href*="glossary/#"]');

function watchGlossaryWords(): void {
  let note: Promise<ShowDefinition> | undefined;
  let presses = 0;
  const explain = async (word: HTMLAnchorElement, isTapped = false): Promise<void> => {
    const pressesBefore = presses;
    note ??= load('the glossary', () => import('./glossary-note.tsx')).then(({ mountGlossaryNote }) =>
      mountGlossaryNote(word),
    );
    // The reader may have touched something else while the note loaded.
    (await note)(word, isTapped && presses === pressesBefore);
  };

  // On iPhones, a click's `pointerType` is missing or `mouse`. The `pointerdown` before it has the right one.
  let isTouch = false;
  document.addEventListener('pointerdown', ({ pointerType }) => {
    presses++;
    isTouch = pointerType === 'touch';
  });
  document.addEventListener('keydown', () => {
    isTouch = false;
  });

  document.addEventListener('pointerover', (event) => {
    const word = wordAt(event);
    if (word && event.pointerType !== 'touch' && word.matches(':hover')) void explain(word);
  });
  document.addEventListener('focusin', (event) => {
    const word = wordAt(event);
    if (word && !isTouch && word.matches(':hover, :focus-visible')) void explain(word);
  });
  // The first tap shows the note, and the second follows the link.
  document.addEventListener('click', (event) => {
    const word = wordAt(event);
    if (!word || !isTouch || word.matches('[aria-describedby]')) return;
    event.preventDefault();
    void explain(word, true);
  });
}

watchGlossaryWords();
