/** The player's picture of the whole cluster, shown next to the book's text. */
import type { ComponentChildren } from 'preact';
import { RunWorld } from '../../pictures/world/run/world-at.tsx';
import type { Playback } from './playback.ts';

export const WholeWorld = ({ playback }: { readonly playback: Playback }): ComponentChildren => (
  <RunWorld film={playback.film.value} clock={playback.clock} />
);
