/** Shows a control once a what-if has used it, and all controls at “Try it” or on request. surface.css hides the others. */
import { type ReadonlySignal, signal } from '@preact/signals';
import type { Settings } from '../../pictures/close-ups/settings.ts';
import { whatIfPart } from '../../pictures/close-ups/shown-run.ts';
import { rememberControls } from './controls-choice.ts';
import type { StepRuns, WhatIf } from './step-runs.ts';

export interface RevealedControls {
  /** The settings of the what-ifs that the reader has seen so far. */
  readonly used: ReadonlySignal<readonly Settings[]>;
  /** Shows or hides all the other controls. */
  toggle(): void;
}

/** @param element the `<one-pod-close-up>` */
export function revealControls(
  element: HTMLElement,
  runs: StepRuns,
  whatIfs: readonly WhatIf[],
): RevealedControls {
  const used = signal<readonly Settings[]>([]);
  runs.part.subscribe((part) => {
    if (part === 'card' || part === '#ending') element.toggleAttribute('data-all-controls', true);
    const whatIf = whatIfs.find((_, index) => whatIfPart(index) === part);
    if (whatIf && !used.peek().includes(whatIf.set)) used.value = [...used.peek(), whatIf.set];
  });
  return {
    used,
    toggle() {
      const showsAll = element.toggleAttribute('data-all-controls');
      rememberControls(showsAll);
      // The controls are at the other end of the frame, so the keyboard's focus goes there.
      if (showsAll && element.querySelector('.show-controls:focus-visible'))
        element
          .querySelector<HTMLElement>('.close-up-controls :is(button, input)')
          ?.focus({ preventScroll: true });
    },
  };
}
