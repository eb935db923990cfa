/** The player's entry point. A page imports it when the map opens. */
import { render } from 'preact';
import type { PageStore } from '../../state/run/page-store.ts';
import { type InitialRun, PlayerPlayback } from './playback.ts';
import { Player, type PlayerProps } from './player.tsx';

/** Replaces what's in an element with the player. Returns a function that removes it. */
export function showPlayer(
  place: HTMLElement,
  store: PageStore,
  opening: InitialRun | undefined,
  props: Omit<PlayerProps, 'playback'>,
): () => void {
  const playback = new PlayerPlayback(store, opening);
  place.replaceChildren();
  render(<Player playback={playback} {...props} />, place);
  return () => {
    playback.close();
    render(null, place);
  };
}
