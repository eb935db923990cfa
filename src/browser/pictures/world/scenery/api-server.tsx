/**
 * Draws the API server as a building: a hall with five gates that every write passes, and a tower where the
 * watches' pipes start.
 */
import type { ComponentChildren } from 'preact';
import { between } from '../../clock/motion.ts';
import { Block, Line, repeatPath, Shadow } from '../../shapes/block.tsx';
import { ServerTower } from '../../shapes/buildings.tsx';
import { memo } from '../../shapes/memo.tsx';
import { KEY_SIGN } from '../../shapes/node-parts.tsx';
import { facing, onFront, onGround, type Point, pathThrough } from '../../shapes/projection.ts';
import type { Tone } from '../../shapes/tone.ts';
import { DECK, GATES, TOWER, TOWER_RADIUS } from '../layout.ts';
import { arrowsAlong, wayThrough } from '../way.ts';

const HALL_START = 37;
const HALF_WIDTH = 60;
const WALL_HEIGHT = 70;
const ROOF = DECK + WALL_HEIGHT;
/** Where the hall's walls meet the tower. */
const HALL_END = TOWER - 24;
const track = wayThrough([
  [48, 0, DECK],
  [TOWER - TOWER_RADIUS + 6, 0, DECK],
]);

export const signAt = (gate: number): Point => [(GATES[gate] ?? 0) + 7, 0, ROOF + 26];
export const TOWER_TOP: Point = [TOWER, 0, 134];
export const WEBHOOK: Point = [GATES[2] + 7, 104, 0];

/** The five gates' icons, as SVG paths: a person, a key, a pencil, a magnifying glass and a shield. */
export const gateSigns = [
  'M0-6.2a3.2 3.2 0 1 0 .1 0M-6 6.5Q-6 1.5 0 1.5T6 6.5Z',
  KEY_SIGN,
  'M-6 6-5 1.8 2.8-6 6-2.8-1.8 5Z',
  'M-1.3-6.5a5.2 5.2 0 1 0 2.8 9.6L5.2 6.8 6.8 5.2 3.1 1.5A5.2 5.2 0 0 0-1.3-6.5m0 2a3.2 3.2 0 1 1-.1 0',
  'M0-7 5.8-4.8V0Q5.8 4.8 0 7.2-5.8 4.8-5.8 0V-4.8Z',
] as const;

/** Draws the hall's floor, its back wall, and the entrance ramp with a lane for each kind of client. */
export const Hall = memo<{ clients?: readonly Tone[] }>(({ clients }) => {
  const ramp = (from: number, to: number): string =>
    `${pathThrough([
      [10, from, 0],
      [HALL_START, from, DECK],
      [HALL_START, to, DECK],
      [10, to, 0],
    ])}Z`;
  const lanes: [Tone, number][] = [
    ['scheduler', -27],
    ['kubectl', 0],
    ['kubelet', 27],
  ];
  const length = HALL_END - HALL_START;
  return (
    <g data-tone="server">
      <Shadow at={[HALL_START, -HALF_WIDTH, 0]} of={[length, 2 * HALF_WIDTH + 4, 12]} length={7} />
      <Block
        material="base"
        at={[HALL_START, -HALF_WIDTH - 4, 0]}
        size={[length + 30, 2 * HALF_WIDTH + 8, DECK]}
        radius={6}
      />
      <path d={ramp(-44, 44)} fill="var(--base-top)" />
      <path
        d={pathThrough([
          [10, 44, 0],
          [HALL_START, 44, DECK],
          [HALL_START, 44, 0],
        ])}
        fill="var(--base-front)"
      />
      {lanes
        .filter(([tone]) => clients?.includes(tone) ?? true)
        .map(([tone, v]) => (
          <path key={tone} data-tone={tone} d={ramp(v - 9.5, v + 9.5)} fill="var(--mid)" />
        ))}
      <path
        transform={onGround([0, 0, DECK])}
        d="M37-37C60-37 56-11 84-11H440V11H84C56 11 60 37 37 37Z"
        fill="var(--mid)"
      />
      <Line d={arrowsAlong(track, 31)} color="var(--paper)" width={2} />
      <Block at={[HALL_START + 4, -HALF_WIDTH, DECK]} size={[length, 9, WALL_HEIGHT + 12]} radius={2} />
      <g transform={onFront([0, 9 - HALF_WIDTH, DECK])}>
        <path
          d={`M${HALL_START + 6}-${WALL_HEIGHT}H${HALL_END}V0H${HALL_START + 6}Z`}
          fill="var(--base-front)"
        />
        <path
          d={repeatPath(6, (bay) => `M${GATES[0] + 28 + bay * 62}-22v-24a10 10 0 0 1 20 0v24Z`)}
          fill="var(--base-top)"
        />
      </g>
    </g>
  );
});

/** Highlights the hall's floor as far as a write has come, which is `u = to`. */
export const LitTrack = memo<{ to: number }>(({ to }) => {
  const share = between(to, 48, 48 + track.length);
  return (
    <g data-tone="server">
      <rect
        transform={onGround([48, -10, DECK])}
        width={Math.round(track.length * share)}
        height="20"
        rx="3"
        fill="var(--solid)"
      />
      <Line d={arrowsAlong(track, 31, share)} color="var(--paper)" width={2} />
    </g>
  );
});

interface GatesProps {
  /** The positions of the gates to draw. By default, all of `GATES`. */
  readonly gates?: readonly number[];
}

/** The tower, and the hall's gates and front wall. The roof and most of that wall are cut away. */
export const TowerAndGates = memo<GatesProps>(({ gates = GATES }) => (
  <g data-tone="server">
    <g transform={facing([TOWER, 0, 0])}>
      <ServerTower sill={DECK} />
    </g>
    <Block
      at={[HALL_START + 4, HALF_WIDTH - 9, DECK]}
      size={[HALL_END - HALL_START - 20, 9, 15]}
      radius={2}
    />
    {gates.toReversed().map((u) => (
      <g key={u} transform={facing([u, 0, DECK])}>
        <Block at={[0, 9 - HALF_WIDTH, 0]} size={[14, 7, WALL_HEIGHT]} radius={2} />
        <Block at={[0, HALF_WIDTH - 11, 0]} size={[14, 12, WALL_HEIGHT]} radius={2} />
        <Block at={[-1, 9 - HALF_WIDTH, WALL_HEIGHT]} size={[16, 2 * HALF_WIDTH - 7, 12]} radius={3} />
      </g>
    ))}
  </g>
));

/** Draws each gate's sign, which turns green once a write has passed. A rejecting gate is red and barred. */
export const GateSigns = memo<GatesProps & { passed: number; rejecting: number | undefined }>(
  ({ gates, passed, rejecting }) =>
    GATES.map((u, gate): ComponentChildren => {
      if (gates && !gates.includes(u)) return null;
      const tone = gate === rejecting ? 'bad' : gate < passed ? 'good' : 'server';
      const bars = repeatPath(5, (bar) =>
        pathThrough([
          [u, bar * 18 - 34, DECK + 2],
          [u, bar * 18 - 34, ROOF - 2],
        ]),
      );
      return (
        <g key={u} data-tone={tone}>
          {tone === 'bad' && <Line d={bars} color="var(--pen)" width={4} />}
          <g transform={facing(signAt(gate), 1.1)}>
            <circle
              r="12"
              fill={tone === 'server' ? 'var(--deep)' : 'var(--pen)'}
              stroke="#fff"
              stroke-width="1.4"
            />
            <path d={gateSigns[gate]} fill="#fff" fill-rule="evenodd" />
          </g>
        </g>
      );
    }),
);

/** Draws the reader's webhook outside the hall, wired to the third gate (mutating admission). */
export const Webhook = memo<object>(() => {
  const [u, v] = WEBHOOK;
  return (
    <g data-tone="reader">
      <Line
        d={pathThrough([
          [u, HALF_WIDTH + 1, 56],
          [u, v, 56],
          [u, v, 20],
        ])}
        color="var(--solid)"
        width={3.5}
      />
      <Shadow at={[u - 21, v - 17, 0]} of={[42, 34, 6]} length={10} />
      <Block at={[u - 21, v - 17, 0]} size={[42, 34, 28]} radius={7} />
      <Line transform={onFront([u, v + 17, 14])} d="M-7 0H7M0-7V7" color="var(--deep)" width={3.2} />
    </g>
  );
});
