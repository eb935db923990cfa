/**
 * Starts a close-up that's embedded in another site's iframe. It runs the book's program in a sandbox, and
 * stores nothing.
 */

import { signal } from '@preact/signals';
import { createAssetLoader } from '../../../../runtime/assets.ts';
import { programOfText } from '../../../../runtime/card-text.ts';
import { whileOpening } from '../../../base/dom/opening.ts';
import { PageStore } from '../../../state/run/page-store.ts';
import { runtimeFolder } from '../../../state/run/runtime-folder.ts';
import { Runtimes } from '../../../state/run/runtimes.ts';
import { browserDisplay } from '../../clock/clock.ts';
import type { CloseUp } from '../close-up.ts';
import { CloseUpState } from '../close-up-state.ts';
import { replayEarlyPresses } from '../early-presses.ts';
import { mountLiveCloseUp } from '../live-close-up.tsx';
import { createCopy } from '../program-runs.ts';
import type { Scene } from '../scene.ts';

export function startEmbed(
  figure: HTMLElement,
  closeUp: CloseUp,
  scene: Scene,
  programOf: (fragment: string) => string,
): void {
  const original = programOf('');
  const store = new PageStore(new Runtimes(createAssetLoader(runtimeFolder)));
  const source = { name: closeUp.program, title: 'the book’s program', build: programOfText };
  const program = createCopy(closeUp.program, original, store, source);
  const state = new CloseUpState(closeUp, scene, program);
  const playback = mountLiveCloseUp(figure, {
    state: signal(state),
    set: (settings) => state.set(settings),
  });

  // Preload the runtime on hover. Errors can be ignored here, because the first run reports them.
  figure.addEventListener('pointerover', () => store.runtimes.warm().catch(() => {}), { once: true });
  const readFragment = (): void => {
    void whileOpening(program.edit(() => programOf(location.hash)).then(playback.finish));
  };
  addEventListener('hashchange', readFragment);
  if (location.hash) readFragment();
  const { clock } = playback;
  replayEarlyPresses(clock);
  if (browserDisplay.prefersReducedMotion()) return;
  whenInView(figure, () => {
    if (!state.isPending.peek() && clock.time.peek() === 0 && clock.target.peek() === undefined)
      clock.autoplay();
  });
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
