/**
 * Step 9's drawing: Pods travel along a road to etcd. Each validating admission check is a gate on the road,
 * with lines to the Pod's fields that it reads.
 */
import type { ComponentChildren } from 'preact';
import { between, eased, mix, pop } from '../../../clock/motion.ts';
import { Block, Line } from '../../../shapes/block.tsx';
import { Document } from '../../../shapes/document.tsx';
import { Badge } from '../../../shapes/process.tsx';
import { facing, onGround, type Point, project, rounded } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { arrowsAlong, wayThrough } from '../../../world/way.ts';
import { type DrawingProps, HEIGHT, WIDE } from '../../close-up.ts';
import { CallPill, ErrorBox, PassOrFail, Tag } from '../../kit/basic-shapes.tsx';
import { Disks, POD_BARS } from '../../kit/components.tsx';
import { Part } from '../../kit/part.tsx';
import { At, type Spot, Wire } from '../../kit/place.tsx';
import { LINE_HEIGHT, Text, wrapText } from '../../kit/text.tsx';
import { type Facts, type Gate, isClosed, isOff } from './facts.ts';
import { Arch, FarPost, GATE_HEIGHT, HALF_WIDTH } from './gate.tsx';
import { PART_HEIGHT, PodParts, SHEET, topOf } from './pod-parts.tsx';
import { EARLIER_STOP, labelOf, stopOf, toneOf } from './stops.tsx';

/** Positions along the road. In the isometric view, that axis is called `u`. */
const [FIRST_GATE, LAST_GATE, ROAD_END, ETCD] = [112, 230, 342, 378];
/** How far in front of a gate a Pod waits. A single gate leaves room to wait clear of its far post. */
const [GAP, SINGLE_GAP] = [34, 72];
const MAX_GATES = 5;
const MAX_RULES = 3;
const arrows = arrowsAlong(
  wayThrough([
    [-20, 0, 0],
    [ROAD_END, 0, 0],
  ]),
  31,
);

/** The fractions of a gate's animation at which the Pod has arrived, and at which the gate has read it. */
const [ARRIVED, READ] = [0.4, 0.7];

type PlacedGate = Gate & { readonly u: number; readonly waitsAt: number };

interface Rider {
  readonly name: string;
  readonly at: Point;
  /** How far the red cross of a rejected Pod has appeared, from 0 to 1. */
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
  const noteWidth = extractReason(facts.rejection ?? '').length > 80 ? 348 : isWide ? 280 : 176;
  const gates = placeGates(facts.gates.filter((gate) => !isOff(gate) || facts.gates.length === 1));
  const active = gates.filter((gate) => !isOff(gate));
  const [first, main] = [earlierRider(facts, active, progress), mainRider(facts, active, progress)];
  const isIdle = (gate: Gate): boolean => gate.outcome === 'not asked' || isOff(gate);
  const riders = first ? [first, main] : [main];
  const shareOf = (gate: Gate): number => progress(stopOf(gate));
  const openOf = (gate: PlacedGate): number => {
    if (isIdle(gate)) return 1;
    const lead =
      first && gate.name !== facts.earlier?.stoppedBy ? first.at[0] - gate.u : Number.NEGATIVE_INFINITY;
    const forFirst = eased(lead, -GAP - 16, -12) - eased(lead, 45, 85);
    return Math.max(first?.refused ? 0 : forFirst, isClosed(gate) ? 0 : eased(shareOf(gate), READ, 1));
  };
  const reading = gates.filter((gate) => !isIdle(gate) && shareOf(gate) > ARRIVED);
  const readingGate = reading.find(isClosed) ?? reading.at(-1);
  const reach = readingGate ? eased(shareOf(readingGate), ARRIVED, READ) : 0;
  const checked = facts.parts.flatMap(({ name }, index) =>
    readingGate?.reads?.some((part) => part.name === name) ? index : [],
  );
  const tone = (gate: Gate): Tone => (isIdle(gate) ? 'quiet' : toneOf(gate));
  const lamp = ({ u }: PlacedGate): Spot => onScreen([u + 6, HALF_WIDTH + 6, GATE_HEIGHT + 16]);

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
      {readingGate &&
        checked.map((part) => (
          <Wire
            key={part}
            way={cablePath(onScreen([readingGate.u + 6, HALF_WIDTH + 12, 0]), sheet, part)}
            tone={toneOf(readingGate)}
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
              {labelOf(gate.name)}
            </Text>
            {gate.level && (
              <Text x={x - 10} y={y + 2} anchor="end" color="var(--ink)">
                {gate.level}
              </Text>
            )}
            {gates.length === 1 && (
              <At spot={[x - 10, y + 3]}>
                <Rules
                  rules={gate.rules ?? []}
                  rejection={shareOf(gate) > READ ? facts.rejection : undefined}
                  width={x - 12}
                />
              </At>
            )}
            <At spot={lamp(gate)}>
              {!isIdle(gate) && (
                <Part name={gate.name}>
                  <GateResult gate={gate} shown={between(shareOf(gate), READ, 0.9)} />
                </Part>
              )}
            </At>
          </g>
        );
      })}
      {riders.map(({ name, at }) => {
        const [x, y] = onScreen(at);
        // Of two Pods, the one in front has its name below it, where the name can't cover the other Pod.
        const isBelow = first && name === main.name;
        return (
          <At key={name} spot={[x, isBelow ? y + 15 : y - 52 * scale - 15]}>
            <Tag tone="kubectl" width={first ? 62 : 104}>
              {name}
            </Tag>
          </At>
        );
      })}
      <Text x={onScreen([ETCD, 0, 0])[0]} y={onScreen([ETCD, 0, 0])[1] - 76 * scale} tone="server" isBold>
        etcd
      </Text>
      <At spot={sheet} opacity={between(progress(active[0] ? stopOf(active[0]) : 'End'), 0, ARRIVED)}>
        <PodParts facts={facts} gate={reach === 1 ? readingGate : undefined} />
      </At>
      <At spot={[84, isWide || gates.length === 1 ? 22 : 42]}>
        <CallPill call={call} width={160} />
      </At>
      {facts.rejection !== undefined && (
        <At spot={[6 + noteWidth / 2, HEIGHT - 6]} opacity={Math.max(main.refused, progress('End'))}>
          <ErrorBox width={noteWidth}>{extractReason(facts.rejection)}</ErrorBox>
        </At>
      )}
    </>
  );
}

interface RulesProps {
  readonly rules: readonly string[];
  readonly rejection: string | undefined;
  readonly width: number;
}

/** Lists a policy's rules below the origin, and marks the one that has rejected the Pod. */
function Rules({ rules, rejection, width }: RulesProps): ComponentChildren {
  const rows =
    rules.length > MAX_RULES
      ? [...rules.slice(0, MAX_RULES - 1), `and ${rules.length - MAX_RULES + 1} more rules`]
      : rules;
  // There's room for four lines above the Pod.
  const lines = rows.flatMap((rule) =>
    wrapText(rule, width, rows.length > 2 ? 1 : 2).map((line) => ({ rule, line })),
  );
  return lines.map(({ rule, line }, row) => (
    <Text
      key={row}
      y={row * LINE_HEIGHT}
      anchor="end"
      tone={rejection?.endsWith(`: ${rule}`) ? 'bad' : undefined}
    >
      {line}
    </Text>
  ));
}

/** Draws a tick or a cross, or else a warning sign for a check that objects but lets the Pod through. */
const GateResult = ({ gate, shown }: { gate: Gate; shown: number }): ComponentChildren =>
  ['warned', 'audited', 'ignored'].includes(gate.outcome) ? (
    <At scale={pop(shown)}>
      <Badge tone="reader" mark="warning" />
    </At>
  ) : (
    <PassOrFail isGood={!isClosed(gate)} shown={shown} />
  );

/** Spreads up to `MAX_GATES` gates along the road. If there are more, the open ones are dropped first. */
function placeGates(all: readonly Gate[]): PlacedGate[] {
  const visible = all.toSorted((a, b) => Number(isClosed(b)) - Number(isClosed(a))).slice(0, MAX_GATES);
  const gates = all.filter((gate) => visible.includes(gate));
  return gates.map((gate, index) => {
    const [share, gap] = gates.length > 1 ? [index / (gates.length - 1), GAP] : [0.5, SINGLE_GAP];
    const u = mix(FIRST_GATE, LAST_GATE, share);
    return { ...gate, u, waitsAt: u - gap };
  });
}

/**
 * Returns a Pod's position on its way from `from` to the end of the road. `side` is -1 for the far side. The
 * Pod stops short of etcd, because step 10 shows it being stored.
 */
const toEnd = (from: number, share: number, side: number): Point => [
  mix(from, side < 0 ? ROAD_END : ROAD_END - 22, eased(share, 0, 1)),
  38 * side * eased(share, 0.6, 1),
  0,
];

/**
 * Positions the Pod that was sent before the main one. If rejected, it backs off when the main Pod sets out.
 */
function earlierRider(
  { earlier }: Facts,
  gates: readonly PlacedGate[],
  progress: (stop: string) => number,
): Rider | undefined {
  if (!earlier) return undefined;
  const share = progress(EARLIER_STOP);
  const start = FIRST_GATE - GAP - 16;
  const stopper = gates.find(({ name }) => name === earlier.stoppedBy);
  const back = eased(progress(gates[0] ? stopOf(gates[0]) : 'End'), 0, ARRIVED);
  const at: Point = stopper
    ? [mix(mix(start, stopper.waitsAt, eased(share, 0, 0.5)), 20, back), -32 * back, 0]
    : toEnd(start, share, -1);
  return {
    name: earlier.pod,
    at,
    refused: earlier.stoppedBy ? between(share, 0.5, READ) : 0,
  };
}

function mainRider(
  { pod, isStored, earlier }: Facts,
  gates: readonly PlacedGate[],
  progress: (stop: string) => number,
): Rider {
  let u = 0;
  for (const stop of new Set(gates.map(stopOf))) {
    const gatesAtStop = gates.filter((gate) => stopOf(gate) === stop);
    u = mix(u, (gatesAtStop[0] as PlacedGate).waitsAt, eased(progress(stop), 0, ARRIVED));
    u = mix(
      u,
      (gatesAtStop.find(isClosed) ?? (gatesAtStop[0] as PlacedGate)).waitsAt,
      eased(progress(stop), 0.85, 1),
    );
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

/** Returns the path of the wire from a gate's foot, down the side of the Pod's sheet, to one field. */
function cablePath([x, y]: Spot, [left, top]: Spot, part: number): Spot[] {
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

/** Extracts the reason from a rejection message, with its "denied request:". For PodSecurity, also drops the advice in parentheses. */
function extractReason(message: string): string {
  const reason = message.replace(/^.*(?:(?=denied (?:the )?request: )|is forbidden: )/s, '');
  return reason.startsWith('violates PodSecurity') ? reason.replace(/:latest(?=")| \([^)]*\)/g, '') : reason;
}
