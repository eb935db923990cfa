import type { ComponentChildren } from 'preact';
import { Block, Shadow } from './block.tsx';
import { onFront } from './projection.ts';

export const MACHINE_HEIGHT = 14;

/** Draws a node as a small closed box, 38 units wide and deep, with its left corner at the origin. */
export const SmallNode = (): ComponentChildren => (
  <>
    <Shadow at={[0, 0, 0]} of={[38, 38, 6]} length={7} />
    <Block material="base" at={[0, 0, 0]} size={[38, 38, MACHINE_HEIGHT - 1]} radius={3} />
    <g transform={onFront([5, 38, 6.5])}>
      <path d="M0 0h22" stroke="var(--base-left)" stroke-width="6" stroke-dasharray="6 2" />
      <circle data-tone="good" cx="27" r="1.7" fill="var(--solid)" />
    </g>
  </>
);
