/** Opens a puzzle's picture for the hint and after the win, and the replay after the last win. */

import { effect, signal } from '@preact/signals';
import { faults } from '../../../explain/first-day/faults.ts';
import { idle } from '../../base/dom/first-interaction.ts';
import { narrow } from '../../base/dom/narrow.ts';
import { load, preload } from '../../base/loading/load.ts';
import { loadCloseUp } from '../../pictures/close-ups/load-close-up.ts';
import type { PuzzleState } from './puzzle-state.ts';

const downloadPicture = () => import('./puzzle-picture.tsx');
const downloadReplay = () => import('./replay.tsx');

export function connectPictureButtons(section: HTMLElement, state: PuzzleState): void {
  const figure = section.querySelector('.puzzle-picture') as HTMLElement;
  const words = section.querySelector('template');
  const terminal = document.querySelector('one-pod-terminal') as HTMLElement;
  const isOpen = signal(false);
  let opener: HTMLElement | undefined;
  const onPress = (name: string, press: (button: HTMLElement) => void): void => {
    for (const button of document.querySelectorAll<HTMLElement>(`[data-press="${name}"]`))
      button.addEventListener('click', () => press(button));
  };
  const enterTerminal = (): void => document.querySelector<HTMLElement>('a.to-terminal')?.click();

  // In a wide window, the picture covers the terminal.
  terminal.addEventListener('focusin', () => narrow.matches || (isOpen.value = false));
  effect(() => {
    figure.hidden = !isOpen.value;
    section.toggleAttribute('data-drawn', state.drawnRun.value !== undefined);
  });
  effect(function () {
    if (!isOpen.value) return;
    this.dispose();
    void load('the picture', downloadPicture).then(({ connectPicture }) =>
      connectPicture(figure, state, isOpen),
    );
  });
  // Only the first win opens the picture, so that it stays closed while the reader tries other things.
  effect(function () {
    if (!state.isSolved.value) return;
    this.dispose();
    if (narrow.matches || !terminal.matches(':focus-within')) isOpen.value = true;
  });
  onPress('open', (button) => {
    [opener, isOpen.value] = [button, true];
    figure.focus();
  });
  onPress('close', () => {
    isOpen.value = false;
    // Escape in the terminal comes back to this button.
    (opener ?? section.querySelector<HTMLElement>('.go button'))?.focus({ preventScroll: true });
    enterTerminal();
  });
  onPress('replay', async (button) => {
    const run = state.drawnRun.peek();
    if (!run || !words || button.ariaDisabled) return;
    button.ariaDisabled = 'true';
    const wantsTerminal = await (await load('the replay', downloadReplay)).showReplay(run, words);
    button.ariaDisabled = null;
    isOpen.value = false;
    section.querySelector('.day-replay > button')?.classList.replace('main-button', 'plain-button');
    section.querySelector('#puzzle > .onward a')?.classList.add('main-button');
    if (wantsTerminal) enterTerminal();
  });
  const closeUps = faults.slice(words ? 0 : state.index, state.index + 1).map(
    ({ step }) =>
      () =>
        loadCloseUp(step),
  );
  void idle().then(() => preload(downloadPicture, ...closeUps, () => words && downloadReplay()));
}
