/** A tiny map of the cluster, with one part in color. It shows where a step takes place. */

import type { ComponentChildren } from 'preact';
import type { StepPlace } from '../../../explain/step-titles.ts';
import { Block, Drum, Line } from '../shapes/block.tsx';
import { pathThrough } from '../shapes/projection.ts';
import type { Tone } from '../shapes/tone.ts';

const places: Readonly<Record<StepPlace, { name: string; tone: Tone }>> = {
  laptop: { name: 'your laptop', tone: 'kubectl' },
  server: { name: 'the API server', tone: 'server' },
  etcd: { name: 'etcd', tone: 'server' },
  pipes: { name: 'the watches', tone: 'server' },
  scheduler: { name: 'the scheduler', tone: 'scheduler' },
  controllers: { name: 'the controllers', tone: 'scheduler' },
  node: { name: 'the Pod’s node', tone: 'kubelet' },
};

/** Returns a place's name for use in a sentence, such as "the API server". */
export const nameOfPlace = (place: StepPlace): string => places[place].name;

/**
 * Draws the map at its container's width, in a 3:2 ratio. It's legible from about 48 px, and needs world.css.
 */
export function Locator({ place }: { readonly place: StepPlace }): ComponentChildren {
  const toneOf = (part: StepPlace): Tone => (part === place ? places[part].tone : 'quiet');
  const pipes = [
    [32, -24],
    [60, -24],
    [12, 28],
    [40, 28],
    [68, 28],
  ].map(([u = 0, v = 0]) =>
    pathThrough([
      [49, 0, 2],
      [49, v * 0.7, 2],
      [u, v * 0.7, 2],
      [u, v * 1.2, 2],
    ]),
  );
  return (
    <svg
      class="world-locator"
      viewBox="-33 -64 132 90"
      role="img"
      aria-label={`In the cluster: ${nameOfPlace(place)}`}
    >
      <Block material="land" at={[-9, -46, -3]} size={[100, 102, 3]} radius={14} />
      <g data-tone={toneOf('pipes')}>
        <Line
          d={pipes.join('')}
          color={place === 'pipes' ? 'var(--solid)' : 'var(--mid)'}
          width={place === 'pipes' ? 3.5 : 1.5}
        />
      </g>
      <g data-tone={toneOf('controllers')}>
        <Block at={[66, -38, 0]} size={[11, 11, 14]} radius={1} />
        <Block at={[50, -38, 0]} size={[11, 11, 14]} radius={1} />
      </g>
      <g data-tone={toneOf('scheduler')}>
        <Block at={[22, -39, 0]} size={[13, 13, 17]} radius={1} />
      </g>
      <g data-tone={toneOf('etcd')}>
        <Drum at={[76, 2, 0]} radius={8} height={11} />
      </g>
      <g data-tone={place === 'pipes' ? 'server' : toneOf('server')}>
        <Drum at={[49, 0, 0]} radius={9} height={15} />
        <Block at={[4, -6, 0]} size={[38, 12, 9]} radius={1} />
      </g>
      {[58, 30, 2].map((u) => (
        <g key={u} data-tone={u === 2 ? toneOf('node') : 'quiet'}>
          <Block at={[u, 29, 0]} size={[23, 21, 6]} radius={1} />
        </g>
      ))}
      <g data-tone={toneOf('laptop')}>
        <Block at={[-33, -7, 0]} size={[18, 1.5, 15]} radius={0.5} />
        <Block at={[-33, -6, 0]} size={[18, 13, 1.5]} radius={1} />
      </g>
    </svg>
  );
}
