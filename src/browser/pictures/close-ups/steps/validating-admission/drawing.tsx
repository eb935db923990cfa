/** Step 9's drawing: a road through the gates toward etcd, the Pods on it, and what each gate reads. */
import type { ComponentChildren } from 'preact';
import { between, eased, mix } from '../../../clock/motion.ts';
import { Block, Line } from '../../../shapes/block.tsx';
import { Document } from '../../../shapes/document.tsx';
import { facing, onGround, type Point, project, rounded } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { arrowsAlong, wayThrough } from '../../../world/way.ts';
import { type DrawingProps, HEIGHT, WIDE } from '../../close-up.ts';
import { Disks, POD_BARS } from '../../kit/components.tsx';
import { At, type Spot, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { CallPill, PassOrFail, Reason, Tag } from '../../kit/things.tsx';
import { type Facts, type Gate, isClosed, isOff } from './facts.ts';
import { Arch, FarPost, GATE_HEIGHT, HALF_WIDTH } from './gate.tsx';
import { PART_HEIGHT, PodParts, SHEET, topOf } from './pod-parts.tsx';
import { stopOf, toneOf } from './stops.tsx';

/** Places along the road. */
const [FIRST_GATE, LAST_GATE, ROAD_END, ETCD] = [112, 230, 342, 378];
/** A Pod waits this far in front of a gate. */
const GAP = 34;
const MOST_GATES = 5;
const arrows = arrowsAlong(
  wayThrough([
    [-20, 0, 0],
    [ROAD_END, 0, 0],
  ]),
  31,
);

/** In the move to a gate's stop, the Pod rides up, the gate reads it, and then it opens. */
const [ARRIVED, READ] = [0.4, 0.7];

type Placed = Gate & { readonly u: number };

interface Rider {
  readonly name: string;
  readonly at: Point;
  /** How far its red cross has popped up. */
  readonly refused: number;
}

export function Drawing({ facts, progress, width, call }: DrawingProps<Facts>): ComponentChildren {
  const isWide = width === WIDE;
  const [origin, scale]: [Spot, number] = isWide ? [[100, 280], 1.06] : [[42, 258], 0.96];
  const onScreen = (point: Point): Spot => [
    origin[0] + scale * project(point)[0],
    origin[1] + scale * project(point)[1],
  ];
  const sheet: Spot = [width - SHEET.width - (isWide ? 16 : 6), HEIGHT - SHEET.height - 8];
  // A long error gets wider instead of higher, so that it doesn't cover the Pods.
  const noteWidth = reasonIn(facts.rejection ?? '').length > 80 ? 348 : isWide ? 280 : 176;
  const gates = placed(facts.gates);
  const active = gates.filter((gate) => !isOff(gate));
  const [first, own] = [earlierRider(facts, active, progress), ownRider(facts, active, progress)];
  const isIdle = (gate: Gate): boolean => gate.outcome === 'not asked' || isOff(gate);
  const riders = first ? [first, own] : [own];
  const shareOf = (gate: Gate): number => progress(stopOf(gate));
  const openOf = (gate: Placed): number => {
    if (isIdle(gate)) return 1;
    const lead =
      first && gate.name !== facts.earlier?.stoppedBy ? first.at[0] - gate.u : Number.NEGATIVE_INFINITY;
    const forFirst = eased(lead, -GAP - 16, -12) - eased(lead, 45, 85);
    return Math.max(first?.refused ? 0 : forFirst, isClosed(gate) ? 0 : eased(shareOf(gate), READ, 1));
  };
  const reading = gates.filter((gate) => !isIdle(gate) && shareOf(gate) > ARRIVED);
  const reader = reading.find(isClosed) ?? reading.at(-1);
  const reach = reader ? eased(shareOf(reader), ARRIVED, READ) : 0;
  const checked = facts.parts.flatMap(({ name }, index) =>
    reader?.reads?.some((part) => part.name === name) ? index : [],
  );
  const tone = (gate: Gate): Tone => (isIdle(gate) ? 'quiet' : toneOf(gate));
  const lamp = ({ u }: Placed): Spot => onScreen([u + 6, HALF_WIDTH + 6, GATE_HEIGHT + 16]);

  // Far things are drawn first. A rejected Pod stays in front, where no post hides it.
  const standing = [
    ...gates.map((gate) => ({ u: gate.u + 30, shape: <FarPost u={gate.u} tone={tone(gate)} /> })),
    ...gates.map((gate) => ({
      u: gate.u,
      shape: (
        <Arch
          u={gate.u}
          tone={tone(gate)}
          open={rounded(openOf(gate), 2)}
          isRefusing={isClosed(gate) && shareOf(gate) > READ}
        />
      ),
    })),
    ...riders.map((rider) => ({ u: rider.refused > 0 ? 0 : rider.at[0], shape: <RidingPod {...rider} /> })),
  ];

  return (
    <>
      <At spot={origin} scale={scale}>
        <g data-tone="server">
          <Block
            material="base"
            at={[-30, -HALF_WIDTH - 16, -8]}
            size={[ETCD + 70, 2 * HALF_WIDTH + 32, 8]}
            radius={24}
          />
          <rect transform={onGround([-30, -16, 0])} width={ETCD + 30} height="32" fill="var(--mid)" />
          <Line d={arrows} color="var(--paper)" width={2} />
        </g>
        <g transform={facing([ETCD, 0, 0])}>
          <Disks />
        </g>
        {standing.toSorted((a, b) => b.u - a.u).map(({ shape }) => shape)}
      </At>
      {reader &&
        checked.map((part) => (
          <Wire
            key={part}
            way={cable(onScreen([reader.u + 6, HALF_WIDTH + 12, 0]), sheet, part)}
            tone={toneOf(reader)}
            width={3}
            drawn={reach}
            hasArrow
          />
        ))}
      {gates.map((gate) => {
        const [x, y] = onScreen([gate.u, -HALF_WIDTH - 14, GATE_HEIGHT + 14]);
        return (
          <g key={`${gate.kind} ${gate.name}`}>
            <Text x={x + 2} y={y - 15} anchor="end" tone={tone(gate)} width={x - 2} isBold>
              {gate.name}
            </Text>
            {gate.level && (
              <Text x={x - 10} y={y + 2} anchor="end" color="var(--ink)">
                {gate.level}
              </Text>
            )}
            <At spot={lamp(gate)}>
              {!isIdle(gate) && (
                <PassOrFail isGood={!isClosed(gate)} shown={between(shareOf(gate), READ, 0.9)} />
              )}
            </At>
          </g>
        );
      })}
      {riders.map(({ name, at }) => {
        const [x, y] = onScreen(at);
        return (
          <At key={name} spot={[x, y - 52 * scale - 15]}>
            <Tag tone="kubectl" width={first ? 62 : 104}>
              {name}
            </Tag>
          </At>
        );
      })}
      <Text x={onScreen([ETCD, 0, 0])[0]} y={onScreen([ETCD, 0, 0])[1] - 76 * scale} tone="server" isBold>
        etcd
      </Text>
      <At spot={sheet}>
        <PodParts facts={facts} gate={reach === 1 ? reader : undefined} />
      </At>
      <At spot={[84, isWide ? 22 : 42]}>
        <CallPill call={call} width={160} />
      </At>
      {facts.rejection !== undefined && (
        <At spot={[6 + noteWidth / 2, HEIGHT - 6]} opacity={Math.max(own.refused, progress('End'))}>
          <Reason width={noteWidth}>{reasonIn(facts.rejection)}</Reason>
        </At>
      )}
    </>
  );
}

/** If there are too many gates, the closed ones keep their place. */
function placed(all: readonly Gate[]): Placed[] {
  const kept = all.toSorted((a, b) => Number(isClosed(b)) - Number(isClosed(a))).slice(0, MOST_GATES);
  const gates = all.filter((gate) => kept.includes(gate));
  return gates.map((gate, index) => ({
    ...gate,
    u: mix(FIRST_GATE, LAST_GATE, gates.length > 1 ? index / (gates.length - 1) : 0.5),
  }));
}

/** From a place on the road to its end. `side` is -1 for the far side. Only step 10 puts the Pod on etcd's disks. */
const toEnd = (from: number, share: number, side: number): Point => [
  mix(from, side < 0 ? ROAD_END : ROAD_END - 22, eased(share, 0, 1)),
  38 * side * eased(share, 0.6, 1),
  0,
];

/** The Pod that came first. If it's rejected, it goes back to the start when the other one sets off. */
function earlierRider(
  { earlier }: Facts,
  gates: readonly Placed[],
  progress: (stop: string) => number,
): Rider | undefined {
  if (!earlier) return undefined;
  const share = progress('First');
  const start = FIRST_GATE - GAP - 16;
  const stopper = gates.find(({ name }) => name === earlier.stoppedBy);
  const back = eased(progress(gates[0] ? stopOf(gates[0]) : 'End'), 0, ARRIVED);
  const at: Point = stopper
    ? [mix(mix(start, stopper.u - GAP, eased(share, 0, 0.5)), 20, back), -32 * back, 0]
    : toEnd(start, share, -1);
  return {
    name: earlier.pod,
    at,
    refused: earlier.stoppedBy ? between(share, 0.5, READ) : 0,
  };
}

function ownRider(
  { pod, isStored, earlier }: Facts,
  gates: readonly Placed[],
  progress: (stop: string) => number,
): Rider {
  let u = 0;
  for (const stop of new Set(gates.map(stopOf))) {
    const own = gates.filter((gate) => stopOf(gate) === stop);
    u = mix(u, (own[0] as Placed).u - GAP, eased(progress(stop), 0, ARRIVED));
    u = mix(u, (own.find(isClosed) ?? (own[0] as Placed)).u - GAP, eased(progress(stop), 0.85, 1));
  }
  const closed = gates.find(isClosed);
  return {
    name: pod,
    at: toEnd(u, progress('End') * (isStored ? 1 : 0.7), earlier && !earlier.stoppedBy ? 1 : 0),
    refused: closed ? between(progress(stopOf(closed)), READ, 0.9) : 0,
  };
}

const RidingPod = ({ at, refused }: Rider): ComponentChildren => (
  <g transform={facing(at)}>
    <Document bars={POD_BARS} />
    <At spot={[19, -28]}>
      <PassOrFail isGood={false} shown={refused} />
    </At>
  </g>
);

/** From a gate's foot, down the side of the sheet, to one of its parts. */
function cable([x, y]: Spot, [left, top]: Spot, part: number): Spot[] {
  const [side, row] = [Math.min(x, left - 18), top + topOf(part) + PART_HEIGHT / 2];
  const detour: Spot[] =
    side < x
      ? [
          [x, top - 10],
          [side, top - 10],
        ]
      : [];
  return [[x, y], ...detour, [side, row], [left - 3, row]];
}

/** An error without the Pod's name. PodSecurity's has each of its reasons, without the advice after it. */
function reasonIn(message: string): string {
  const reason = message.replace(/^.*(?:denied (?:the )?request|is forbidden): /s, '');
  return reason.startsWith('violates PodSecurity') ? reason.replace(/:latest(?=")| \([^)]*\)/g, '') : reason;
}
