/** Shapes and motions for the drawings of what happens on a node. */
import type { ComponentChildren } from 'preact';
import { Line } from '../../../shapes/block.tsx';
import { RuntimeBox } from '../../../shapes/node-parts.tsx';

/** Draws containerd as a box that stands on the origin. Its gear turns while it works. */
export const Containerd = ({ turns }: { turns: number }): ComponentChildren => (
  <g data-tone="runtime">
    <RuntimeBox at={[-28, -25, 0]} turns={turns} />
  </g>
);

/** The outline of something that isn't there. It's red if that's a fault. */
export const Missing = ({ d, isFault }: { d: string; isFault?: boolean | undefined }): ComponentChildren => (
  <g data-tone={isFault ? 'bad' : 'quiet'}>
    <Line d={d} color="var(--solid)" width={1.8} dashes="4 5" />
  </g>
);

/** The path around a ball that stands on the origin. */
export const ballOutline = (radius: number): string => `M0 0a${radius} ${radius} 0 1 0-.1 0`;

/** An easing function for a fall: it speeds up, lands, and bounces once. Input and output go from 0 to 1. */
export function easeDrop(share: number): number {
  const landing = 0.7;
  if (share < landing) return (share / landing) ** 2;
  const bounce = (share - landing) / (1 - landing);
  return 1 - 0.3 * bounce * (1 - bounce);
}
