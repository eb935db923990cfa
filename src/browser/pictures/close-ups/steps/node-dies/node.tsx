/** Draws a node twice: as the API server's record, and as the real machine that sends heartbeats to it. */
import type { ComponentChildren } from 'preact';
import { mix, pop, pulse } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { Document } from '../../../shapes/document.tsx';
import { Process } from '../../../shapes/process.tsx';
import { rounded } from '../../../shapes/projection.ts';
import { Box, PassOrFail, Tag, Tower } from '../../kit/basic-shapes.tsx';
import { At, pointOnArc, slot, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import type { NodeState } from './facts.ts';

const PODS_MAX = 2;
export const RECORD_TOP = 26;
const RECORD_BOTTOM = 148;
const MACHINE_TOP = 288;
const POD = ['scheduler', 'scheduler', 'server', 'kubelet', 'kubelet'] as const;

/** A node in transition between two snapshots. `NodeRecord` and `Machine` both draw it centered on x = 0. */
export interface NodeProps {
  readonly from: NodeState;
  readonly to: NodeState;
  /** The progress of the transition, from 0 to 1. */
  readonly share: number;
  readonly width: number;
}

/** Cross-fades two lists of Pod numbers. Returns the newest `PODS_MAX` numbers, each with its opacity. */
function crossFade(
  from: readonly number[],
  to: readonly number[],
  share: number,
): [number: number, shown: number][] {
  return [...new Set([...(share < 1 ? from : []), ...to])]
    .toSorted((a, b) => a - b)
    .slice(-PODS_MAX)
    .map((number) => [number, !from.includes(number) ? share : to.includes(number) ? 1 : 1 - share]);
}

/** Returns the x coordinate of a Pod in a row. The Pods move aside as a new one fades in. */
function xInRow(row: readonly [number, number][], index: number, from: number, to: number): number {
  const count = row.reduce((sum, [, shown], each) => sum + (each === 0 ? 1 : shown), 0);
  return slot(index, count, from, to);
}

interface RecordProps extends NodeProps {
  /**
   * Whether the transition is nearly over. Only then is a new Pod's status shown, as its kubelet reports it
   * last.
   */
  readonly hasSettled: boolean;
  /** How much of the first Pod's `tolerationSeconds` is left before its eviction, from 0 to 1. */
  readonly tolerance: number | undefined;
}

export function NodeRecord({
  from,
  to,
  share,
  width,
  hasSettled,
  tolerance,
}: RecordProps): ComponentChildren {
  const tainted = mix(Number(from.isTainted), Number(to.isTainted), share);
  const { name, isDeleted, isReady, isTainted, pods } = share < 0.5 ? from : to;
  const numbersOf = (state: NodeState): number[] => state.pods.map(({ number }) => number);
  const row = crossFade(numbersOf(from), numbersOf(to), share);
  const statusOf = (state: NodeState, wanted: number): string | undefined =>
    state.pods.find(({ number }) => number === wanted)?.status;
  return (
    <>
      <At spot={[0, (RECORD_TOP + RECORD_BOTTOM) / 2]}>
        <Box
          tone={isTainted ? 'bad' : 'server'}
          width={width}
          height={RECORD_BOTTOM - RECORD_TOP}
          stroke={isTainted ? 'var(--solid)' : 'var(--mid)'}
        />
      </At>
      <Text x={8 - width / 2} y={RECORD_TOP + 15} anchor="start" color="var(--ink)" width={width - 72} isBold>
        {name}
      </Text>
      <At
        spot={[width / 2 - 7, RECORD_TOP + 15]}
        scale={from.isReady === to.isReady ? 1 : 1 + 0.4 * pulse(share)}
      >
        <Text anchor="end" tone={isReady ? 'good' : 'bad'} isBold>
          {isReady ? 'Ready' : isDeleted ? 'deleted' : 'NotReady'}
        </Text>
      </At>
      {row.map(([number, shown], index) => {
        const [old, now] = [statusOf(from, number), statusOf(to, number)];
        const status = (old && share >= 0.5 ? (now ?? old) : (old ?? (hasSettled ? now : undefined))) ?? '';
        const isEvicted = status === 'Terminating';
        return (
          <At key={number} spot={[xInRow(row, index, -width / 2, width / 2), 114]} opacity={shown}>
            {tolerance !== undefined && number === 1 && (
              <At spot={[0, -27]} opacity={tainted}>
                <Toleration left={tolerance} />
              </At>
            )}
            <At turn={isEvicted ? -10 : 0} scale={old === now ? 1 : 1 + 0.15 * pulse(share)}>
              <Document bars={POD} />
            </At>
            <circle cx="17" cy="-6" r="11" fill="var(--ink)" />
            <Text x={17} y={-6} color="var(--paper)" isBold>{`${number}`}</Text>
            <Text y={21} tone={isEvicted ? 'bad' : undefined} width={width / row.length}>
              {status}
            </Text>
          </At>
        );
      })}
      <At spot={[width / 2 - 32, RECORD_BOTTOM + 11]} turn={-6} scale={2 - tainted} opacity={tainted}>
        <Tag tone="bad">taint</Tag>
      </At>
      {pods.length > PODS_MAX && (
        <Text x={8 - width / 2} y={66} anchor="start">{`+${pods.length - PODS_MAX}`}</Text>
      )}
    </>
  );
}

const RING_RADIUS = 35;

/** Draws the remaining toleration as a countdown ring around a Pod, in the same color as on the stopwatch. */
const Toleration = ({ left }: { left: number }): ComponentChildren => (
  <g data-tone="scheduler" fill="none" stroke="var(--solid)" transform="rotate(-90) scale(1 -1)">
    <circle r={RING_RADIUS} stroke-width="1.5" stroke-dasharray="2 5" />
    <circle
      r={RING_RADIUS}
      stroke-width="6"
      stroke-dasharray={`${rounded(left * 2 * Math.PI * RING_RADIUS)} 999`}
    />
  </g>
);

const HEART = 'M0 9C-17-2-8-15 0-6 8-15 17-2 0 9Z';
const CUT_Y = 186;

/** Draws the real machine with its kubelet and processes. `beat` is the heartbeat's progress, from 0 to 1. */
export function Machine({ from, to, share, width, beat }: NodeProps & { beat: number }): ComponentChildren {
  const { name, failure, running } = share < 0.5 ? from : to;
  const x = 30 - width / 2;
  const roof = MACHINE_TOP - 52;
  const isAsleep = failure === 'power' || failure === 'kubelet';
  const isCut = failure === 'network';
  const row = crossFade(from.running, to.running, share);
  return (
    <>
      <Wire
        way={[
          [x, roof],
          [x, isCut ? CUT_Y + 9 : RECORD_BOTTOM],
        ]}
        tone={isAsleep ? 'quiet' : 'kubelet'}
        width={4}
        isPale
        isDashed={isAsleep}
      />
      {isCut && (
        <>
          <Wire
            way={[
              [x, CUT_Y - 15],
              [x, RECORD_BOTTOM],
            ]}
            tone="quiet"
            width={4}
            isPale
          />
          <At spot={[x + 20, CUT_Y - 4]}>
            <PassOrFail isGood={false} />
          </At>
        </>
      )}
      <At
        spot={pointOnArc([x, roof], [x, isCut ? CUT_Y + 9 : RECORD_BOTTOM], beat)}
        scale={isAsleep ? 0 : Math.min(1.2, 6 * pulse(beat))}
      >
        <path data-tone="kubelet" d={HEART} fill="var(--solid)" stroke="var(--wash)" stroke-width="1.5" />
      </At>
      <g data-tone="quiet">
        <rect
          x={-width / 2}
          y={MACHINE_TOP}
          width={width}
          height="30"
          rx="6"
          fill={failure === 'power' ? 'var(--base-left)' : 'var(--base-top)'}
          stroke="var(--solid)"
          stroke-width="1.5"
        />
        <Line
          d={`M${width / 2 - 58} ${MACHINE_TOP + 9}v12m8 0v-12m8 0v12m8 0v-12`}
          color="var(--solid)"
          width={3}
        />
      </g>
      <circle
        data-tone={failure === 'power' ? 'bad' : 'good'}
        cx={width / 2 - 15}
        cy={MACHINE_TOP + 15}
        r="5"
        fill="var(--solid)"
      />
      <At spot={[x, MACHINE_TOP - 9]} scale={0.56}>
        <Tower tone="kubelet" isStopped={isAsleep} />
      </At>
      <Text x={x + 14} y={roof - 12} anchor="start" tone={isAsleep ? 'quiet' : 'kubelet'}>
        kubelet
      </Text>
      <Text
        x={8 - width / 2}
        y={MACHINE_TOP + 17}
        anchor="start"
        color="var(--ink)"
        width={width - 70}
        isBold
      >
        {name}
      </Text>
      {row.map(([number, shown], index) => (
        <At key={number} spot={[xInRow(row, index, x + 24, width / 2), MACHINE_TOP]} scale={pop(shown)}>
          <Process tone="good" radius={Math.min(26, (width - 54) / 4)} letter={`${number}`} />
        </At>
      ))}
      {running.length > PODS_MAX && (
        <Text x={width / 2} y={MACHINE_TOP - 66} anchor="end">{`+${running.length - PODS_MAX}`}</Text>
      )}
    </>
  );
}
