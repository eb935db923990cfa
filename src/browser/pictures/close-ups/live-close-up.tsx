/** Replaces a still close-up with one that draws from its state, and whose controls and clock work. */

import { effect, type ReadonlySignal, signal } from '@preact/signals';
import { render, type VNode } from 'preact';
import { browserDisplay } from '../clock/clock.ts';
import { BUSY_DAY, VIEW } from './close-up.ts';
import type { CloseUpState } from './close-up-state.ts';
import { type Actions, Frame } from './frame.tsx';
import { createPlayback, type Playback } from './playback.ts';
import type { SharedStep } from './share/share-step.ts';
import type { Whose } from './text-run.ts';

/** What only a step's page offers, and an embed doesn't. */
export type PageActions = Pick<Actions, 'showProgram' | 'openMap'> & {
  readonly step?: SharedStep;
  /** The step's text, which leads the picture. Without one, the picture plays by itself. */
  readonly text?: {
    readonly whose: ReadonlySignal<Whose | undefined>;
    readonly isGoalHidden: ReadonlySignal<boolean>;
    readonly reached: ReadonlySignal<readonly boolean[]>;
  };
};

export function showLive(figure: HTMLElement, state: CloseUpState, page: PageActions = {}): Playback {
  const { step, text, ...more } = page;
  const playback = createPlayback(state.closeUp, state.scene);
  const { clock } = playback;
  const hasFocus = signal(false);
  const actions: Actions = {
    ...more,
    set: (name, value) => void state.set({ [name]: value }).then(playback.finish),
    reset: () => void state.reset(),
    run: () => void state.run(),
    pick(picked) {
      const scene = state.scene.peek();
      const [named, view = scene.view] = picked.split(VIEW);
      const subject = named || (scene.subject ?? '');
      state.pick(view ? subject + VIEW + view : subject);
      // The reader has already watched the day play.
      if (subject === BUSY_DAY) clock.seek(clock.end.peek());
    },
  };
  const Live = (): VNode => (
    <Frame
      closeUp={state.closeUp}
      scene={playback.scene.value}
      clock={clock}
      original={state.original}
      program={state.program.value}
      label={state.label.value}
      whose={text?.whose.value}
      isGoalHidden={text?.isGoalHidden.value}
      stop={state.isFillingIn.value ? () => state.stop() : undefined}
      reached={text?.reached.value}
      isPending={state.isPending.value}
      isReplaying={!playback.hasEnded.value}
      hasFocus={hasFocus.value}
      actions={actions}
      step={step}
    />
  );
  figure.replaceChildren();
  render(<Live />, figure);
  effect(() => {
    figure.ariaBusy = state.isPending.value ? 'true' : null;
  });
  figure.addEventListener('focusin', () => (hasFocus.value = true));
  figure.addEventListener('focusout', () => (hasFocus.value = false));
  // The last stop is the one that explains itself.
  addEventListener('beforeprint', () => clock.seek(clock.end.peek()));
  if (!text && !browserDisplay.prefersReducedMotion())
    whenInView(
      figure,
      () => !hasFocus.peek() && !state.isPending.peek() && clock.target.peek() === undefined && clock.play(),
    );
  return playback;
}

function whenInView(element: Element, then: () => void): void {
  const observer = new IntersectionObserver(
    (entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
      observer.disconnect();
      then();
    },
    { threshold: 0.6 },
  );
  observer.observe(element);
}
