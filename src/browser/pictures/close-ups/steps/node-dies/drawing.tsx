/** Step 28's drawing: the API server's records of two nodes, a stopwatch, and the two real machines. */
import type { ComponentChildren } from 'preact';
import { between, clamp, eased, mix, pulse } from '../../../clock/motion.ts';
import { Slip } from '../../../shapes/document.tsx';
import type { Tone } from '../../../shapes/tone.ts';
import { type DrawingProps, HEIGHT } from '../../close-up.ts';
import { Box, Tag, Tower } from '../../kit/basic-shapes.tsx';
import { At, pointOnArc, type Spot } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import type { Facts, OutageSnapshot } from './facts.ts';
import { Machine, NodeRecord, RECORD_TOP } from './node.tsx';
import { Stopwatch } from './stopwatch.tsx';

type ProgressRange = readonly [from: number, to: number];

/**
 * The ranges of each stop's animation, from 0 to 1, in which the stopwatch runs, a controller writes, the API
 * server's records change, and the machines change.
 */
const timing: Readonly<
  Record<
    OutageSnapshot['name'],
    { time: ProgressRange; write?: ProgressRange; record: ProgressRange; machine: ProgressRange }
  >
> = {
  Before: { time: [0, 1], record: [0, 1], machine: [0, 1] },
  Failure: { time: [0.4, 1], record: [0.8, 1], machine: [0.15, 0.45] },
  Taint: { time: [0, 0.5], write: [0.5, 0.8], record: [0.75, 1], machine: [0, 0.2] },
  Wait: { time: [0, 1], record: [0.8, 1], machine: [0.8, 1] },
  Evict: { time: [0, 0.55], write: [0.55, 0.85], record: [0.8, 1], machine: [0.8, 1] },
  Replace: { time: [0, 1], write: [0, 0.4], record: [0.35, 0.6], machine: [0.6, 1] },
  Return: { time: [0, 0.5], record: [0.7, 1], machine: [0.3, 0.7] },
  End: { time: [0, 1], record: [0.4, 0.8], machine: [0.4, 0.8] },
};
const HEARTBEATS_PER_STOP = 2;
/** The y coordinate at which the drawing's upper half ends. */
const BORDER = 178;
const TITLE_HEIGHT = 20;

export function Drawing({ facts, time, width }: DrawingProps<Facts>): ComponentChildren {
  const { snapshots } = facts;
  const to = snapshots[Math.ceil(time)] ?? snapshots[0];
  const from = snapshots[Math.ceil(time) - 1] ?? to;
  const move = time + 1 - Math.ceil(time);
  const parts = timing[to.name];
  const nodeWidth = Math.min(190, (width - 104) / 2);
  const xOf = (index: number): number => (index === 0 ? 5 + nodeWidth / 2 : width - 5 - nodeWidth / 2);
  const roof: Spot = [width / 2, 56];
  const isReplaced = from.nodes[1]?.pods.length !== to.nodes[1]?.pods.length;
  const target: Spot = [xOf(to.name === 'Replace' ? 1 : 0), to.name === 'Taint' ? RECORD_TOP + 26 : 100];
  const isByReader = to.name === 'Evict' && facts.evictionCause?.kind === 'reader';
  const written =
    parts.write && !isByReader && (to.name !== 'Replace' || isReplaced) ? between(move, ...parts.write) : 0;
  const now = mix(from.at, to.at, between(move, ...parts.time));
  const { pending } = eased(move, ...parts.record) < 0.5 ? from : to;
  const { taintedAt = 0, tolerationSeconds = Number.POSITIVE_INFINITY } = facts;
  const tolerance = clamp(1 - (now - taintedAt) / Math.max(1, 1000 * tolerationSeconds));
  return (
    <>
      <Half tone="server" width={width} from={0} to={BORDER}>
        {to.isApiServerOff ? 'What kubectl last showed' : 'What kubectl shows'}
      </Half>
      <Half tone="kubelet" width={width} from={HEIGHT} to={BORDER + 6}>
        What really runs
      </Half>
      <At spot={[roof[0], 102]} scale={0.66}>
        <Tower tone="scheduler" awake={pulse(written)} />
      </At>
      <Text x={roof[0]} y={130} tone="scheduler">
        controllers
      </Text>
      {pending.length > 0 && (
        <At spot={[width / 2, RECORD_TOP + 10]}>
          <Tag tone="bad">{`+${pending.length} Pending`}</Tag>
        </At>
      )}
      <At spot={[width / 2, 202]}>
        <Stopwatch facts={facts} now={now} />
      </At>
      {to.nodes.map((node, index) => {
        const props = { from: from.nodes[index] ?? node, to: node, width: nodeWidth };
        return (
          <At key={node.name} spot={[xOf(index), 0]}>
            <NodeRecord
              {...props}
              share={eased(move, ...parts.record)}
              hasSettled={move > 0.9}
              tolerance={index === 0 && now > taintedAt ? tolerance : undefined}
            />
            <Machine
              {...props}
              share={eased(move, ...parts.machine)}
              beat={(HEARTBEATS_PER_STOP * time + 0.5) % 1}
            />
          </At>
        );
      })}
      <At spot={pointOnArc(roof, target, written, 24)} opacity={written > 0 && written < 1 ? 1 : 0}>
        <Slip tone="scheduler" />
      </At>
    </>
  );
}

interface HalfProps {
  readonly tone: Tone;
  readonly width: number;
  /** The y coordinates of the edge with the title bar (`from`) and of the opposite edge (`to`). */
  readonly from: number;
  readonly to: number;
  readonly children: string;
}

/** A panel behind the records or the machines. */
const Half = ({ tone, width, from, to, children }: HalfProps): ComponentChildren => (
  <g data-tone={tone}>
    <At spot={[width / 2, (from + to) / 2]}>
      <Box width={width - 2} height={Math.abs(to - from) - 2} fill="var(--wash)" stroke="var(--mid)" />
    </At>
    <At spot={[width / 2, from + (Math.sign(to - from) * TITLE_HEIGHT) / 2]}>
      <Box width={width} height={TITLE_HEIGHT} radius={6} fill="var(--accent)" />
      <Text color="var(--paper)" isBold>
        {children}
      </Text>
    </At>
  </g>
);
