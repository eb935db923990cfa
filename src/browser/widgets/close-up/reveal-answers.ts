/**
 * Reveals the answers to a lesson's what-if questions when the reader scrolls, tabs or searches to them.
 * WhatIf.astro covers each answer at first, so that the reader can guess.
 */

/** Returns the answers in the lesson's main text that are still covered, from top to bottom. */
export const coveredAnswers = (): Element[] => [
  ...document.querySelectorAll('.lesson > .what-if:not(.open, .asked, .revealed) > .told'),
];

function revealWhere(shouldReveal: (answer: Element) => boolean): void {
  for (const answer of coveredAnswers().filter(shouldReveal)) answer.parentElement?.classList.add('revealed');
}

/** Reveals each answer that has reached or passed a line, given in px from the top of the screen. */
export function revealAnswersAbove(line: number): void {
  revealWhere((answer) => answer.getBoundingClientRect().top <= line);
}

/** Reveals an answer when the reader selects its text or tabs into it, and all answers for find in page. */
export function revealAnswersWhenFound(): void {
  document.addEventListener('selectionchange', () =>
    revealWhere((answer) => answer.contains(getSelection()?.anchorNode ?? null)),
  );
  addEventListener('focusin', () => revealWhere((answer) => answer.contains(document.activeElement)));
  // Browsers have no event for a match in text that's already laid out, so listen for the shortcut.
  addEventListener('keydown', ({ key, ctrlKey, metaKey }) => {
    if (key === 'F3' || (key === 'f' && (ctrlKey || metaKey))) revealWhere(() => true);
  });
}
