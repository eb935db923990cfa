/**
 * Draws a component that watches the API server as a tower with one eye, which looks up when an object
 * arrives.
 */
import { mix } from '../clock/motion.ts';
import { Block, Line, Shadow } from './block.tsx';
import { memo } from './memo.tsx';
import { facing, onFront, onGround, type Point, rounded } from './projection.ts';
import type { Tone } from './tone.ts';

export const WATCHER_SIZE = [60, 56, 84] as const;

interface WatcherProps {
  readonly at: Point;
  readonly tone: Tone;
  /** Where the eye looks: from 0 (down, while idle) to 1 (up, at an object that has arrived on the roof). */
  readonly awake: number;
  /** Draws the tower gray, with its eye closed. */
  readonly isStopped?: boolean | undefined;
  /** Only draws the part above this height. */
  readonly above?: number;
}

export const Watcher = memo<WatcherProps>(({ at, tone, awake, isStopped, above = 0 }) => {
  const [width, depth, height] = WATCHER_SIZE;
  return (
    <g data-tone={isStopped ? 'quiet' : tone} transform={facing(at)}>
      {above === 0 && <Shadow at={[0, 0, 0]} of={[width, depth, 8]} length={26} />}
      <Block at={[0, 0, above]} size={[width, depth, height - above]} radius={9} />
      <rect
        transform={onGround([8, 8, height])}
        width="44"
        height="40"
        rx="6"
        fill="var(--body-front)"
        fill-opacity=".45"
      />
      <g transform={onFront([width / 2, depth, 64.5])}>
        {above === 0 && <Line d="M-13 36h26M-13 43h26M-13 50h26" color="var(--body-left)" width={2.5} />}
        <circle
          r="15.8"
          fill={isStopped ? 'var(--body-top)' : '#fff'}
          stroke="var(--body-left)"
          stroke-width="2.5"
        />
        {isStopped ? (
          <Line d="M-10 1Q0 10 10 1" color="var(--deep)" width={3} />
        ) : (
          <g transform={`translate(${rounded(mix(2, 0, awake))} ${rounded(mix(2.5, -4, awake))})`}>
            <circle r={rounded(mix(6.5, 8.2, awake))} fill="var(--deep)" />
            <circle cx="2.6" cy="-2.8" r="2.3" fill="#fff" />
          </g>
        )}
      </g>
    </g>
  );
});
