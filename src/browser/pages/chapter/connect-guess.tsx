/** Connects a chapter's `<WhatIf>`. Its printed answer only shows if the run in the picture agrees with it. */
import { batch, computed, effect, signal } from '@preact/signals';
import { render, type VNode } from 'preact';
import type { GuessResult } from '../../../explain/chapters/definitions/definition.ts';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import { announce } from '../../base/dom/announce.ts';
import type { ChapterPlayback } from './chapter-playback.ts';
import { readGuessResult } from './choose-run.ts';
import type { UseSection } from './follow-chapter.ts';
import type { PageModel } from './page-model.ts';

const DIFFERS = 'With your files, this comes out differently.';

export function connectGuess(
  whatIf: HTMLElement,
  model: PageModel,
  playback: ChapterPlayback,
  use: UseSection,
): void {
  const guess = model.select(({ runs }) => runs.guess);
  const guessResult = computed(() => readGuessResult(model.book, guess.value));
  const hasEdits = model.select(({ runs }) => runs.card.own.edited.length > 0);
  const buttons = [...whatIf.querySelectorAll('button')];
  const told = whatIf.querySelector('.told') as HTMLElement;
  /** The button that the reader has just pressed, until its result has been announced. */
  const pressed = signal<HTMLElement | undefined>(undefined);
  const play = (showsEdited: boolean): void => {
    whatIf.classList.add('asked');
    told.scrollIntoView({ block: 'nearest', behavior: 'instant' });
    batch(() => {
      use(whatIf);
      model.dispatch({ type: 'uncovered the guess' });
      model.dispatch({ type: 'chose a side', showsEdited });
    });
    playback.playGuess();
  };
  for (const button of buttons)
    button.addEventListener('click', () => {
      for (const each of buttons.filter(({ ariaPressed }) => ariaPressed))
        each.ariaPressed = `${each === button}`;
      play(true);
      pressed.value = button;
    });
  // Scrolling, Page Down and find in page uncover the answer, too (reveal-answers.ts).
  const noteReveal = (): void => {
    if (whatIf.classList.contains('revealed')) model.dispatch({ type: 'uncovered the guess' });
  };
  new MutationObserver(noteReveal).observe(whatIf, { attributeFilter: ['class'] });
  noteReveal();

  /** The last result, which stays when the reader moves on. */
  const result = signal<GuessResult | undefined>(undefined);
  effect(() => {
    const isShown = model.shown.value.kind === 'guess';
    if (isShown) result.value = guessResult.value;
    const isPending = isShown && !result.value && hasEdits.value;
    whatIf.dataset['result'] = isPending ? 'pending' : result.value?.agrees === false ? 'differs' : 'agrees';
  });
  effect(() => {
    const [button, now] = [pressed.value, guessResult.value];
    if (!button || !now) return;
    pressed.value = undefined;
    const right = whatIf.querySelector('[data-right]');
    const answer = `${button.ariaPressed ? 'Wrong. ' : ''}The answer is “${right?.textContent}”.`;
    announce(!now.agrees ? DIFFERS : button === right ? 'Right.' : answer);
  });
  const showBookRun = (): void => {
    buttons.at(-1)?.focus({ preventScroll: true });
    play(false);
  };
  const Difference = (): VNode | false =>
    result.value?.agrees === false && (
      <>
        <p>
          {DIFFERS} <TextWithCode of={result.value.summary} />
        </p>
        <button type="button" class="plain-button" onClick={showBookRun}>
          Show the book’s run
        </button>
      </>
    );
  render(
    <Difference />,
    whatIf.appendChild(Object.assign(document.createElement('div'), { className: 'difference' })),
  );
}
