/** The player's picture of the whole cluster, shown next to the book's text. */
import type { ComponentChildren } from 'preact';
import { RunWorld } from '../../pictures/world/run/world-at.tsx';
import type { PlayerPlayback } from './playback.ts';

export const WholeWorld = ({ playback }: { readonly playback: PlayerPlayback }): ComponentChildren => (
  <RunWorld film={playback.film.value} clock={playback.clock} />
);
