/**
 * Draws one of the API server's checks as a gate with rising bars. It's split into `FarPost` and `Arch`, so
 * that a passing Pod can be drawn between them.
 */
import { Block, Line, repeatPath } from '../../../shapes/block.tsx';
import { memo } from '../../../shapes/memo.tsx';
import { pathThrough } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';

export const HALF_WIDTH = 52;
export const GATE_HEIGHT = 104;
const POST = 12;

interface Props {
  readonly u: number;
  readonly tone: Tone;
}

export const FarPost = memo<Props>(({ u, tone }) => (
  <g data-tone={tone}>
    <Block at={[u, -HALF_WIDTH - POST, 0]} size={[POST, POST, GATE_HEIGHT]} radius={2} />
  </g>
));

/** Draws a gate's bars, near post and top beam. The bars rise as `open` goes from 0 to 1. */
export const Arch = memo<Props & { open: number; isRefusing: boolean }>(({ u, tone, open, isRefusing }) => {
  const bottom = open * GATE_HEIGHT;
  const upright = repeatPath(6, (bar) =>
    pathThrough([bottom, GATE_HEIGHT].map((z) => [u + 5, bar * 17 - 42, z])),
  );
  const across = [14, 58]
    .filter((z) => bottom + z < GATE_HEIGHT)
    .map((z) => pathThrough([-HALF_WIDTH, HALF_WIDTH].map((v) => [u + 5, v, bottom + z])));
  return (
    <g data-tone={tone}>
      {open < 1 && (
        <g data-tone={isRefusing ? 'bad' : tone}>
          <Line
            d={upright + across.join('')}
            color={isRefusing ? 'var(--pen)' : 'var(--body-left)'}
            width={3}
          />
        </g>
      )}
      <Block at={[u, HALF_WIDTH, 0]} size={[POST, POST, GATE_HEIGHT]} radius={2} />
      <Block
        at={[u - 2, -HALF_WIDTH - POST - 2, GATE_HEIGHT]}
        size={[POST + 4, 2 * (HALF_WIDTH + POST + 2), 14]}
        radius={3}
      />
    </g>
  );
});
