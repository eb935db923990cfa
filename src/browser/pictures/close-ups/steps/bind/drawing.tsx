/**
 * Draws how a Pod is bound to a node (step 15): the scheduler below its cache, the API server below etcd, a
 * road between them on which Bindings travel, and the node.
 */
import type { ComponentChildren } from 'preact';
import { between, eased, mix, pop, track } from '../../../clock/motion.ts';
import { type DrawingProps, WIDE } from '../../close-up.ts';
import { Box, PassOrFail, Tag, Tower } from '../../kit/basic-shapes.tsx';
import { ApiServer, Disks, SERVER_ROOF } from '../../kit/components.tsx';
import { At, type Spot, Wire } from '../../kit/place.tsx';
import { LINE_HEIGHT, Text, widthOf, wrapText } from '../../kit/text.tsx';
import { type Attempt, type Facts, milestonesOf } from './facts.ts';
import { BOTTOM, type Layout, milestoneProgress, shortenPodName } from './layout.ts';
import { List } from './list.tsx';
import { ChosenNode } from './node.tsx';
import { StoredPods } from './stored.tsx';

const GROUND = 292;
const SERVER_GROUND = 252;
const SCALE = 0.68;

export function Drawing({ facts, time, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const [margin, side] = width === WIDE ? [14, 62] : [6, 40];
  const part = width / 2 - 2 * margin;
  const moments = milestonesOf(facts);
  const shared = { facts, time, moments };
  const middle = width / 2 + 18;
  const scheduler: Spot = [side, GROUND - 69 * SCALE];
  const server: Spot = [middle, SERVER_GROUND - SERVER_ROOF * SCALE];
  const road: Spot[] = [
    [side, GROUND - 6],
    [middle, SERVER_GROUND - 4],
  ];
  const furthest = (kind: 'Assume' | 'Store'): number =>
    Math.max(...facts.attempts.map((attempt) => milestoneProgress(shared, attempt, kind)));
  const writes = [
    [scheduler, 'scheduler', eased(furthest('Assume'), 0, 0.3)],
    [server, 'server', eased(furthest('Store'), 0.5, 0.7)],
  ] as const;
  const listed = between(time, 0, 0.1);
  const choice = `chosen: ${facts.node}`;
  return (
    <>
      <At spot={[0.75 * width, BOTTOM / 2 + 4]}>
        <Box tone="server" width={width / 2} height={BOTTOM + 8} radius={12} />
      </At>
      <At spot={[margin + Math.min(part, widthOf(choice) + 16) / 2, scheduler[1] - 36]} opacity={1 - listed}>
        <Tag tone="scheduler" width={part}>
          {choice}
        </Tag>
      </At>
      <At opacity={listed}>
        <Text x={width / 4} y={15} tone="scheduler" size={15} isBold>
          scheduler’s list
        </Text>
      </At>
      <At spot={[0.75 * width - 22, 20]} scale={0.3}>
        <Disks />
      </At>
      <Text x={0.75 * width - 7} y={15} anchor="start" tone="server" size={15} isBold>
        etcd
      </Text>
      <Wire way={road} tone="scheduler" width={16} isPale />
      <ChosenNode
        layout={shared}
        scheduler={[side, GROUND]}
        server={[middle, SERVER_GROUND - 16]}
        spot={[width - side - 8, GROUND]}
        arrived={progress('Node')}
        width={width}
      />
      <At spot={[side, GROUND]} scale={SCALE}>
        <Tower tone="scheduler" awake={1} />
      </At>
      <At spot={[middle, SERVER_GROUND]} scale={SCALE}>
        <ApiServer />
      </At>
      <Text x={side} y={GROUND + 40} tone="scheduler" isBold>
        scheduler
      </Text>
      <Text x={middle} y={SERVER_GROUND + 30} tone="server" isBold>
        API server
      </Text>
      {writes.map(([roof, tone, drawn]) => (
        <Wire key={tone} way={[roof, [roof[0], BOTTOM + 5]]} tone={tone} width={3} drawn={drawn} hasArrow />
      ))}
      {facts.attempts.map((attempt, index) => (
        <Binding key={index} layout={shared} attempt={attempt} road={[side + 28, middle - 36]} />
      ))}
      <At opacity={listed}>
        <List {...shared} left={margin} width={part} roof={scheduler} />
      </At>
      <StoredPods {...shared} left={width / 2 + margin} width={part} roof={server} />
    </>
  );
}

interface BindingProps {
  readonly layout: Pick<Layout, 'facts' | 'time' | 'moments'>;
  readonly attempt: Attempt;
  readonly road: readonly [from: number, to: number];
}

/**
 * Draws a Binding on the road to the API server. Its position shows how much of the request's duration has
 * passed.
 */
function Binding({ layout, attempt, road }: BindingProps): ComponentChildren {
  const { facts, moments, time } = layout;
  const { pod, node, storedNode = node, decided, sent, stored, forgotten } = attempt;
  const answered = stored ?? forgotten;
  const shares = moments.map(({ at }) =>
    sent === undefined || answered === undefined ? 0 : between(at, Math.max(decided, sent), answered),
  );
  const label = `${shortenPodName(pod)} to ${storedNode}`;
  const width = Math.min(road[1] - road[0] - 8, widthOf(label) + 18);
  const height = 24 + LINE_HEIGHT * wrapText(label, width - 6, 2).length;
  const x = mix(road[0] + width / 2, road[1] - width / 2, track(time, [0, ...shares], 0, 0.5));
  const failed = eased(milestoneProgress(layout, attempt, 'Undo'), 0.4, 0.6);
  // A later binding takes this one's place on the road.
  const later = facts.attempts
    .slice(facts.attempts.indexOf(attempt) + 1)
    .map((next) => milestoneProgress(layout, next, forgotten === undefined ? 'Store' : 'Assume'));
  // The Binding only appears after its Pod's Assume stop, which is about the list.
  const assumeStop = 1 + moments.findIndex((each) => each.attempt === attempt && each.kind === 'Assume');
  const tone = failed > 0 ? 'bad' : 'scheduler';
  return (
    <At
      spot={[x, mix(GROUND, SERVER_GROUND, between(x, ...road)) - 22]}
      scale={assumeStop && pop(between(time, assumeStop, assumeStop + 0.15))}
      opacity={1 - eased(Math.max(0, ...later), 0.2, 0.5)}
    >
      <Box tone={tone} width={width} height={height} radius={4} fill="var(--card)" stroke="var(--solid)" />
      <Text y={12 - height / 2} tone={tone} isBold>
        Binding
      </Text>
      <Text y={8} tone={tone} width={width - 6} lines={2}>
        {label}
      </Text>
      <At spot={[width / 2 - 2, -height / 2]}>
        <PassOrFail isGood={false} shown={failed} />
        <PassOrFail isGood shown={eased(milestoneProgress(layout, attempt, 'Store'), 0.45, 0.65)} />
      </At>
    </At>
  );
}
