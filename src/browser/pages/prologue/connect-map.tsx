/** Plays the page's run on the map. The terminal uses the same store, so it always has the map's cluster. */
import { render, type VNode } from 'preact';
import { browserDisplay } from '../../pictures/clock/clock.ts';
import { throwIfNotRun } from '../../state/run/outcome.ts';
import type { PageStore } from '../../state/run/page-store.ts';
import type { RunRequest } from '../../state/run/run.ts';
import { PlayerPlayback } from '../../widgets/player/playback.ts';
import { Player } from '../../widgets/player/player.tsx';
import { WholeWorld } from '../../widgets/player/run-world.tsx';

/**
 * Replaces the build's picture once there's a run. Returns a function that plays `readRequest`'s run. Without
 * `shouldRestart`, it keeps a cluster that the page already has, such as a card's or the one from before a reload.
 */
export function connectMap(
  place: HTMLElement,
  store: PageStore,
  root: string,
  readRequest: () => RunRequest,
): (shouldRestart: boolean) => void {
  const playback = new PlayerPlayback(store);
  const { clock, film } = playback;
  const slot = store.createSlot();
  const play = (shouldRestart: boolean): Promise<void> =>
    slot.request({
      graceMs: 0,
      async run() {
        await (shouldRestart ? store.start(readRequest()) : store.open());
        throwIfNotRun(store.latest.peek() ?? { outputs: [] });
        if (store.run.peek()?.purpose === 'page' && !browserDisplay.prefersReducedMotion())
          playback.playAll();
      },
    });
  const LiveMap = (): VNode => (
    <>
      {(store.run.value?.cell || store.isClusterChanged.value) && (
        <button type="button" class="plain-button" onClick={() => void play(true).then(() => place.focus())}>
          Start over with your Pods
        </button>
      )}
      <Player playback={playback} root={root} Picture={WholeWorld} />
    </>
  );
  store.run.subscribe((run) => {
    if (!run || !place.querySelector('.still')) return;
    place.replaceChildren();
    render(<LiveMap />, place);
  });
  // A command answers at the end of the run, so skip the rest of the animation, unless the command started it.
  store.answer.subscribe(() => {
    if (clock.isPlaying.peek() && !film.peek().stops[0]?.position) clock.seek(clock.end.peek());
  });
  return play;
}
