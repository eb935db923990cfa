import type { ComponentChildren } from 'preact';
import { Line } from '../../../shapes/block.tsx';
import { rounded } from '../../../shapes/projection.ts';
import { At } from '../../kit/place.tsx';

/**
 * Draws a container's restart back-off as an hourglass, which is larger for a longer wait. `run` is the
 * elapsed fraction of the wait.
 */
export function Hourglass({ seconds, run }: { seconds: number; run: number }): ComponentChildren {
  const left = Math.sqrt(1 - run);
  const fallen = Math.sqrt(run);
  const heap = (share: number, base: number, height: number): string =>
    `M${rounded(-22 * share)} ${rounded(base)}H${rounded(22 * share)}L0 ${rounded(base + height * share)}Z`;
  return (
    <At scale={Math.min(1.25, 0.65 + 0.3 * Math.log2(seconds / 10))}>
      <g data-tone="kubelet">
        <path
          d="M-26-92Q-26-66-3-48Q-26-30-26-4H26Q26-30 3-48Q26-66 26-92Z"
          fill="var(--card)"
          stroke="var(--solid)"
          stroke-width="2"
        />
        <path d={heap(left, -50 - 32 * left, 32) + heap(fallen, -6, -30)} fill="var(--solid)" />
        <Line d="M0-50V-8" color="var(--solid)" width={1.5} />
        <Line d="M-30-93h60M-30-3h60" color="var(--accent)" width={6} />
      </g>
    </At>
  );
}
