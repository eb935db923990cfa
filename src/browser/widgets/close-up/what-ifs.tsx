/** Connects the `<WhatIf>` buttons in a step's text to its picture. */
import { render } from 'preact';
import { withMarkedNames } from '../../pictures/close-ups/caption-names.tsx';
import type { Playback } from '../../pictures/close-ups/playback.ts';
import { stopsOf } from '../../pictures/close-ups/scene.ts';
import { whatIfPart } from '../../pictures/close-ups/shown-run.ts';
import { answerOf } from './reading-position.ts';
import type { StepRuns } from './step-runs.ts';

/** @param showCue moves the picture to the stop that the answer is about */
export function connectWhatIfs(runs: StepRuns, { clock }: Playback, showCue: () => void): void {
  for (const [index, whatIf] of [...document.querySelectorAll('.what-if')].entries())
    whatIf.querySelector('button')?.addEventListener('click', async () => {
      // Scroll to the newly revealed answer, which may be under a pinned picture or below the screen.
      for (const part of [answerOf(whatIf), whatIf.querySelector('.ask')])
        part?.scrollIntoView({ block: 'nearest', behavior: 'instant' });
      const before = runs.state.peek();
      runs.dispatch({ type: 'used', part: whatIfPart(index) });
      const state = runs.state.peek();
      if (state.program.peek() !== state.original) await state.reset();
      else if (state === before) clock.seek(0);
      showCue();

      const scene = state.scene.peek();
      const result = stopsOf(state.closeUp, scene).findLast(({ isMissed }) => !isMissed)?.caption;
      const status = whatIf.querySelector('[aria-live]');
      if (status) render(<>The picture now shows this: {withMarkedNames(result ?? scene.stopped)}</>, status);
    });
}
