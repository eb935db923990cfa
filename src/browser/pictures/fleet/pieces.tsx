/** The shapes that make up `FleetPicture`, such as nodes, Pods and notes. */
import type { ComponentChildren } from 'preact';
import type { FleetNode, FleetPod } from '../../../explain/questions/fleet.ts';
import { nameOf } from '../../../explain/questions/run.ts';
import { Box } from '../close-ups/kit/basic-shapes.tsx';
import { At } from '../close-ups/kit/place.tsx';
import { LINE_HEIGHT, Text, widthOf, wrapText } from '../close-ups/kit/text.tsx';
import { Block, Drum, Line } from '../shapes/block.tsx';
import { Cordon } from '../shapes/cordon.tsx';
import { memo } from '../shapes/memo.tsx';
import { Badge, type Mark, Process } from '../shapes/process.tsx';
import type { Tone } from '../shapes/tone.ts';
import { TrayHalf } from '../shapes/tray.tsx';
import { Watcher } from '../shapes/watcher.tsx';
import { type Area, type FleetLayout, NODE_NAME_HEIGHT } from './layout.ts';
import { shortPodName } from './pod-name.ts';

export const noteHeight = (text: string, width: number): number =>
  wrapText(text, width - 10, 3).length * LINE_HEIGHT + 6;

/** Draws text in a box whose bottom edge is centered on the origin. */
export function Note({
  tone,
  width,
  children,
}: {
  tone: Tone;
  width: number;
  children: string;
}): ComponentChildren {
  const lines = wrapText(children, width - 10, 3);
  const height = noteHeight(children, width);
  return (
    <At spot={[0, -height / 2]}>
      <Box
        tone={tone}
        width={Math.max(...lines.map((line) => widthOf(line))) + 14}
        height={height}
        radius={7}
        fill="var(--paper-raised)"
        stroke="var(--solid)"
      />
      <Text tone={tone} width={width - 10} lines={3}>
        {children}
      </Text>
    </At>
  );
}

/** The side length at which a node is drawn, before it's scaled to fit. */
const SIDE = 200;
const KUBELET_SQUARE = 100;

/** Draws a node as an open box, with the kubelet in its left corner. */
export const NodeFloor = memo<{ node: FleetNode; floor: Area; layout: FleetLayout }>(
  ({ node, floor, layout }) => {
    const { x, y, width, height } = floor;
    const name = node.zone && width > 150 ? `${node.name} · ${node.zone}` : node.name;
    return (
      <g data-tone={node.isDown ? 'bad' : 'quiet'}>
        <At spot={layout.cornerOf(floor)} scale={layout.side / SIDE}>
          <Block material="base" at={[0, 0, -14]} size={[SIDE, SIDE, 14]} radius={8} />
          <Block material="base" at={[SIDE - 7, 0, 0]} size={[7, SIDE, 26]} radius={3} />
          <Block material="base" at={[0, 0, 0]} size={[SIDE - 4, 7, 26]} radius={3} />
          <At spot={[0, 0]} scale={(0.85 * SIDE) / layout.across / KUBELET_SQUARE}>
            <Watcher at={[28, 22, 0]} tone="kubelet" awake={0} isStopped={node.isDown || node.lacksKubelet} />
          </At>
          {node.isCordoned && <Cordon at={[-2, -2, -14]} width={SIDE + 4} depth={SIDE + 4} />}
        </At>
        {layout.hasLabels && (
          <Text x={x + width / 2} y={y + height + NODE_NAME_HEIGHT / 2} color="var(--ink)" width={width}>
            {name}
          </Text>
        )}
      </g>
    );
  },
);

const marks: Readonly<Record<FleetPod['state'], Mark>> = {
  pending: 'waiting',
  unschedulable: 'waiting',
  starting: 'waiting',
  'not ready': 'waiting',
  ready: 'tick',
  failing: 'cross',
  stopping: 'stopping',
  finished: 'asleep',
};

/** The smallest radius at which a Pod's ball has room for a name. */
const NAMED_RADIUS_MIN = 16;

/** Draws a Pod as a ball in a tray. The color and the tray's shape alternate with its workload's version. */
export const PodInTray = memo<{
  version: number;
  state: FleetPod['state'];
  isLost: boolean;
  isStuck: boolean;
  radius: number;
  /** A name to show instead of the version. */
  name?: string | undefined;
}>(({ version, state, isLost, isStuck, radius, name }) => {
  const isOdd = version % 2 === 1;
  const tone = isLost || state === 'finished' ? 'quiet' : isOdd ? 'good' : 'server';
  const side = radius * 2.35;
  const tray = {
    at: [-side / 2, -side / 2, -radius * 0.8],
    width: side,
    depth: side,
    isRound: !isOdd,
  } as const;
  const isWell = state === 'ready' && !isLost;
  return (
    <g data-tone={tone}>
      <TrayHalf area={tray} grown={1} />
      <TrayHalf area={tray} grown={1} isFront />
      <At spot={[0, radius * 0.85]}>
        <Process tone={tone} radius={radius} letter={name ? undefined : `v${version}`} isPale={!isWell} />
      </At>
      {name && radius >= NAMED_RADIUS_MIN && (
        <Text color={isWell ? '#fff' : 'var(--deep)'}>{shortPodName(name, 2 * radius)}</Text>
      )}
      <At spot={[radius * 0.95, -radius * 0.75]} scale={Math.min(1, radius / 22)}>
        <Badge
          tone={isWell ? 'good' : isLost || isStuck ? 'bad' : 'quiet'}
          mark={isLost ? 'cross' : marks[state]}
        />
      </At>
    </g>
  );
});

/** Lists a node's Pods by name, with a suffix such as "v2" if their workload has been updated. */
export function PodList({
  pods,
  all,
  area,
}: {
  pods: readonly FleetPod[];
  all: readonly FleetPod[];
  area: Area;
}): ComponentChildren {
  const rows = Math.floor(area.height / LINE_HEIGHT);
  const listed = pods.length > rows ? pods.slice(0, Math.max(0, rows - 1)) : pods;
  const lines = listed.map(({ key, workload, version }) => {
    const after = all.some((pod) => pod.workload === workload && pod.version > 1) ? ` · v${version}` : '';
    return shortPodName(nameOf(key), area.width - widthOf(after)) + after;
  });
  if (listed.length > 0 && listed.length < pods.length) lines.push(`and ${pods.length - listed.length} more`);
  return lines.map((line, row) => (
    <Text key={row} x={area.x + area.width / 2} y={area.y + (row + 0.5) * LINE_HEIGHT}>
      {line}
    </Text>
  ));
}

export const Router = memo<{ tone: Tone }>(({ tone }) => (
  <g data-tone={tone}>
    <Drum at={[0, 0, -8]} radius={27} height={16} />
    <Line d="M0 5V-4M0-4-12-12M0-4 12-12M0-4V-17" color="var(--deep)" width={3} />
  </g>
));

export const Barrier = memo<{ isOpen: boolean }>(({ isOpen }) => (
  <g data-tone="bad">
    <rect x="-52" y="-12" width="14" height="34" rx="3" fill="var(--body-left)" />
    <g transform={isOpen ? 'rotate(-32 -45 -2)' : undefined}>
      <rect x="-46" y="-8" width="98" height="12" rx="6" fill="#fff" stroke="var(--pen)" />
      <path d="M-36-2h84" stroke="var(--pen)" stroke-width="12" stroke-dasharray="12 12" />
    </g>
  </g>
));

/**
 * Draws a heap of failed requests. Its size reflects how long they failed, because their number is random.
 */
export const Heap = memo<{ micros: number }>(({ micros }) => {
  const rows = Math.min(5, 2 + Math.floor(Math.log10(1 + micros / 1e5)));
  const balls = Array.from({ length: rows }, (_, row) =>
    Array.from({ length: rows - row }, (_, index) => [(index + (row + 1 - rows) / 2) * 11, -9 * row]),
  );
  return (
    <g data-tone="bad">
      {balls.flat().map(([x, y]) => (
        <circle key={`${x} ${y}`} cx={x} cy={y} r="5.5" fill="var(--pen)" stroke="var(--paper)" />
      ))}
    </g>
  );
});
