/** Step 16's drawing: the Pod reaches the kubelet, a stopwatch runs, and each slice fills in one thing that's missing. */
import type { ComponentChildren } from 'preact';
import { between, eased, mix, pulse } from '../../../clock/motion.ts';
import { Document } from '../../../shapes/document.tsx';
import type { Tone } from '../../../shapes/tone.ts';
import type { DrawingProps } from '../../close-up.ts';
import { At, along, type Spot, slot, thrown, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Tower } from '../../kit/things.tsx';
import { Floor } from '../node/scenery.tsx';
import { type Facts, gapOf, waitOf } from './facts.ts';
import { Loops } from './loops.tsx';
import { Parts } from './parts.tsx';
import { millisOf, type Phase, phaseNames } from './phases.ts';
import { stopNames, timeOf } from './stops.tsx';
import { onDial, RADIUS, Stopwatch } from './stopwatch.tsx';

/** The time to beat, which is marked on the dial. */
export const GOAL_MILLIS = 700;
const SHELF = 294;
/** The hand moves during this share of a stop's move. Then the phase's result drops to the shelf. */
const SWEEP = 0.65;
/** One turn of the hand is the first of these that fits the run. */
const DIAL_MILLIS = [1000, 3000, 10_000, 60_000, 600_000];
const POD_BARS: readonly Tone[] = [
  'kubectl',
  'kubectl',
  'kubectl',
  'server',
  'server',
  'server',
  'scheduler',
];
const looks: Readonly<Record<Phase['name'], { label: string; tone: Tone; color: string }>> = {
  volumes: { label: 'volumes', tone: 'kubelet', color: 'var(--body-front)' },
  sandbox: { label: 'sandbox', tone: 'runtime', color: 'var(--body-left)' },
  image: { label: 'image', tone: 'runtime', color: 'var(--body-front)' },
  container: { label: 'start', tone: 'good', color: 'var(--pen)' },
};

export function Drawing({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const { phases, isHeard, mountError } = facts;
  const gap = gapOf(facts);
  const isStuck = mountError !== undefined || phases.every(({ isOpen }) => !isOpen);
  const closedMillis = millisOf(phases.filter(({ isOpen }) => !isOpen));
  const dialMillis = DIAL_MILLIS.find((each) => each >= closedMillis) ?? closedMillis;
  const dial: Spot = [width * 0.5 + 58, RADIUS + 29];
  const arrived = isHeard ? progress('Pod') : 0;
  const timed = phaseNames.map((name, index) => {
    const start = millisOf(phases.filter((phase) => phaseNames.indexOf(phase.name) < index));
    const move = progress(stopNames[name]);
    const millis = millisOf(phases.filter((phase) => phase.name === name)) * between(move, 0, SWEEP);
    const [from, to] = [start / dialMillis, Math.min(1, (start + millis) / dialMillis)];
    const isFault = name === gap && isStuck;
    return {
      name,
      move,
      millis,
      from,
      to,
      isFault,
      ...looks[name],
      ...(isFault && { tone: 'bad' as const }),
    };
  });
  const elapsed = timed.reduce((sum, { millis }) => sum + millis, 0);
  const wait = waitOf(facts);
  const isLooping = eased(progress('Volumes'), 0, 0.08) - eased(progress('Sandbox'), 0, 0.2);

  return (
    <>
      <Floor width={width} y={SHELF} />
      <Kubelet facts={facts} spot={[dial[0] - RADIUS - 22 - width * 0.17, 176]} arrived={arrived} />
      <At spot={dial}>
        <Stopwatch
          slices={timed.filter(({ from, to }) => to > from)}
          turns={Math.min(1, elapsed / dialMillis)}
          millis={elapsed}
          mark={GOAL_MILLIS / dialMillis}
          pressed={pulse(between(arrived, 0.7, 1))}
        />
        {dialMillis === DIAL_MILLIS[0] && (
          <At spot={onDial(GOAL_MILLIS / dialMillis, RADIUS + 30)}>
            <Text color="var(--ink)" isBold>
              goal
            </Text>
          </At>
        )}
      </At>
      {timed.map(({ name, move, millis, from, to, isFault, label, tone }, index) => {
        const place: Spot = [slot(index, timed.length, width * 0.02, width * 0.98), SHELF];
        const [x, y] = onDial((from + to) / 2, 62);
        const made = eased(move, SWEEP, 1);
        const hasResult = name !== gap;
        return (
          <g key={name}>
            <At spot={place} opacity={eased(progress('Pod'), 0.6 + index * 0.07, 0.79 + index * 0.07)}>
              {(made < 1 || !hasResult) && (
                <Parts
                  facts={facts}
                  phase={name}
                  isMade={made === 1 && isFault}
                  isFault={made === 1 && isFault}
                />
              )}
              <Text y={14} tone={move > 0 ? tone : undefined}>
                {label}
              </Text>
              {move > 0 && (
                <Text y={32} tone={tone} size={16} isBold>
                  {isFault && made === 1 ? 'stuck' : timeOf(millis)}
                </Text>
              )}
            </At>
            {hasResult && made > 0 && !(wait && name === 'volumes' && made < 1) && (
              <At spot={thrown([dial[0] + x, dial[1] + y], place, made, 30)} scale={mix(0.3, 1, made)}>
                <Parts facts={facts} phase={name} isMade />
              </At>
            )}
          </g>
        );
      })}
      {wait && (
        <At spot={[width / 2, SHELF - 2]} opacity={isLooping}>
          <Loops {...wait} now={timed[0]?.millis ?? 0} width={width - 12} />
        </At>
      )}
    </>
  );
}

/** The tower, and the pipe that brings it a copy of the Pod. */
function Kubelet({ facts, spot, arrived }: { facts: Facts; spot: Spot; arrived: number }): ComponentChildren {
  const [x, y] = spot;
  const pipe: Spot[] = [
    [-90, 44],
    [x, 44],
    [x, y - 69],
  ];
  return (
    <>
      <Wire way={pipe} tone="server" width={12} isPale />
      <Wire way={pipe} tone="server" width={2} isDashed />
      <At spot={spot}>
        <Tower tone="kubelet" awake={eased(arrived, 0.4, 0.65)} isStopped={!facts.nodeExists} />
        <Text y={38} tone="kubelet" isBold>
          kubelet
        </Text>
        <Text y={54} width={110}>
          {facts.node}
        </Text>
      </At>
      <At spot={along(pipe, eased(arrived, 0, 0.65))} opacity={between(arrived, 0, 0.1)}>
        <At spot={[0, 22 * (1 - eased(arrived, 0.4, 0.65))]}>
          <Document bars={POD_BARS} isCopy />
        </At>
      </At>
    </>
  );
}
