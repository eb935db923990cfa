/**
 * Tracks which controls of a step's picture the text hasn't used yet. They're transparent, so they keep their
 * room, and a screen reader can reach them without anything being announced. A control that has appeared stays.
 */
import { effect, type Signal, signal } from '@preact/signals';
import { isSameSetting, readSettings } from '../../pictures/close-ups/settings.ts';
import { queryAll, queryVisible, topOf } from './reading-position.ts';
import type { StepRuns } from './step-runs.ts';

export class UpcomingControls {
  /** The settings whose controls are still hidden. */
  readonly settings: Signal<readonly string[]>;

  /** @param figure the prerendered picture, which marks the controls that are hidden on arrival */
  constructor(figure: HTMLElement, { card, part, state, isProjected }: StepRuns) {
    this.settings = signal(
      queryAll('[data-upcoming]', figure).map(({ dataset }) => dataset['setting'] ?? ''),
    );
    const places = card.closeUp.settings;
    const book = readSettings(card.original, places);
    effect(() => {
      if (isProjected.value || part.value === 'card' || part.value === '#ending') return this.showAll();
      const current = readSettings(state.value.controlsText.value, places);
      this.#show((name) => !isSameSetting(current[name], book[name]));
    });
    figure.addEventListener(
      'click',
      ({ target }) => (target as Element).matches('.to-controls') && this.showAll(),
    );
    figure.addEventListener(
      'focusin',
      ({ target }) => (target as Element).closest('[data-upcoming]') && this.showAll(),
    );
  }

  readonly showAll = (): void => this.#show(() => true);

  /**
   * Shows the controls that the text uses above a line, in px from the top of the screen. An invitation outside
   * of a what-if counts as soon as it's on the screen, because the reader can already read it.
   */
  showAbove(line: number): void {
    const used = queryVisible('.lesson [data-control]')
      .filter((text) =>
        text.closest('.what-if') ? topOf(text.closest('p') ?? text) <= line : topOf(text) < innerHeight,
      )
      .flatMap(({ dataset }) => dataset['control']?.split(' '));
    this.#show((name) => used.includes(name));
  }

  #show(shouldShow: (setting: string) => boolean): void {
    const hidden = this.settings.peek();
    if (hidden.some(shouldShow)) this.settings.value = hidden.filter((name) => !shouldShow(name));
  }
}
