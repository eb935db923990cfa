/** Draws the connections to the API server: flat roads for writes, and raised pipes for watches. */
import type { ComponentChildren } from 'preact';
import { Line, repeatPath } from '../../shapes/block.tsx';
import { memo } from '../../shapes/memo.tsx';
import { onGround, pathThrough, rounded } from '../../shapes/projection.ts';
import type { Tone } from '../../shapes/tone.ts';
import type { Writer } from '../layout.ts';
import type { Trail } from '../state.ts';
import { arrowsAlong, pathAlong, type Way } from '../way.ts';

const ARROW_GAP = 34;
const POST_GAP = 80;

function Band({ way, share, color }: { way: Way; share: number; color: string }): ComponentChildren {
  const d = `M${way
    .upTo(share)
    .map(([u, v]) => `${rounded(u)} ${rounded(v)}`)
    .join(' ')}`;
  return (
    <path
      transform={onGround([0, 0, 0])}
      d={d}
      fill="none"
      stroke={color}
      stroke-width="19"
      stroke-linejoin="round"
    />
  );
}

/** Draws all roads, longest last, so that only one set of arrows shows where they overlap. */
export const Roads = memo<{ of: readonly Writer[] }>(({ of }) =>
  of
    .toSorted((a, b) => a.road.length - b.road.length)
    .map(({ id, tone, road }) => (
      <g key={id} data-tone={tone}>
        <Band way={road} share={1} color="var(--tint)" />
        <Line d={arrowsAlong(road, ARROW_GAP)} color="var(--mid)" width={2} />
      </g>
    )),
);

export const LitRoad = memo<{ way: Way; tone: Tone; share: number }>(({ way, tone, share }) => (
  <g data-tone={tone}>
    <Band way={way} share={share} color="var(--solid)" />
    <Line d={arrowsAlong(way, ARROW_GAP, share)} color="var(--paper)" width={2} />
  </g>
));

const Tube = memo<{ way: Way; share: number; edge: string; fill: string }>(({ way, share, edge, fill }) => {
  const d = pathAlong(way, share);
  return (
    <>
      <Line d={d} color={edge} width={14.5} />
      <Line d={d} color={fill} width={10} transform="translate(0 -.9)" />
      <Line d={d} color="var(--glint)" width={2} transform="translate(0 -3.4)" />
    </>
  );
});

const Posts = memo<{ way: Way }>(({ way }) => {
  const posts = repeatPath(Math.floor(way.length / POST_GAP), (post) => {
    const top = way.at(((post + 0.7) * POST_GAP) / way.length);
    return pathThrough([top, [top[0], top[1], 0]]);
  });
  return (
    <>
      <Line d={pathThrough(way.upTo(1).map(([u, v]) => [u - 8, v, 0]))} color="var(--shadow)" width={6} />
      <Line d={posts} color="var(--mid)" width={2.5} />
    </>
  );
});

export const Pipe = memo<{ way: Way; tone: Tone; lit: number }>(({ way, tone, lit }) => (
  <g data-tone={tone}>
    <Posts way={way} />
    {lit < 1 && <Tube way={way} share={1} edge="var(--mid)" fill="var(--base-top)" />}
    {lit > 0 && (
      <>
        <Tube way={way} share={lit} edge="var(--solid)" fill="var(--mid)" />
        <Line d={arrowsAlong(way, 48, lit, 3.5)} color="var(--accent)" width={2} />
      </>
    )}
  </g>
));

export const DottedTrail = memo<Trail>(({ way, share, tone }) => (
  <g data-tone={tone}>
    <Line d={pathAlong(way, share)} color="var(--solid)" width={3} dashes=".1 7" />
  </g>
));
