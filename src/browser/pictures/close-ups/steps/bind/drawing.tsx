/** Step 15's drawing: the scheduler below its list, the API server below the stored Pods, and a road for bindings. */
import type { ComponentChildren } from 'preact';
import { between, eased, mix, pop, track } from '../../../clock/motion.ts';
import { type DrawingProps, HEIGHT, WIDE } from '../../close-up.ts';
import { ApiServer, SERVER_ROOF } from '../../kit/components.tsx';
import { At, type Spot, Wire } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import { Box, PassOrFail, Tower } from '../../kit/things.tsx';
import { type Attempt, type Facts, milestonesOf } from './facts.ts';
import { BOTTOM, type Layout, labelOf, shareOf } from './layout.ts';
import { List } from './list.tsx';
import { inMs, onClock } from './stops.tsx';
import { StoredPods } from './stored.tsx';

const ROAD = HEIGHT - 42;
const SCALE = 0.68;

export function Drawing({ facts, time, width }: DrawingProps<Facts>): ComponentChildren {
  const [margin, side] = width === WIDE ? [18, 64] : [6, 40];
  const part = width / 2 - 2 * margin;
  const moments = milestonesOf(facts);
  const shared = { facts, time, moments };
  const scheduler: Spot = [side, ROAD - 69 * SCALE];
  const server: Spot = [width - side, ROAD - SERVER_ROOF * SCALE];
  const furthest = (kind: 'Assume' | 'Store'): number =>
    Math.max(...facts.attempts.map((attempt) => shareOf(shared, attempt, kind)));
  const writes = [
    [scheduler, 'scheduler', eased(furthest('Assume'), 0, 0.3)],
    [server, 'server', eased(furthest('Store'), 0.5, 0.7)],
  ] as const;
  return (
    <>
      <At spot={[0.75 * width, HEIGHT / 2]}>
        <Box tone="server" width={width / 2} height={HEIGHT} radius={14} fill="var(--wash)" />
      </At>
      <Text x={width / 4} y={19} tone="scheduler" size={15} isBold>
        scheduler’s list
      </Text>
      <Text x={0.75 * width} y={19} tone="server" size={15} isBold>
        etcd
      </Text>
      <Wire
        way={[
          [side, ROAD],
          [width - side, ROAD],
        ]}
        tone="scheduler"
        width={16}
        isPale
      />
      <At spot={[side, ROAD]} scale={SCALE}>
        <Tower tone="scheduler" awake={1} />
      </At>
      <At spot={[width - side, ROAD]} scale={SCALE}>
        <ApiServer />
      </At>
      <Text x={side} y={HEIGHT - 13} tone="scheduler">
        scheduler
      </Text>
      <Text x={width - side} y={HEIGHT - 13} tone="server">
        API server
      </Text>
      {writes.map(([roof, tone, drawn]) => (
        <Wire key={tone} way={[roof, [roof[0], BOTTOM + 6]]} tone={tone} width={3} drawn={drawn} hasArrow />
      ))}
      <Text x={width / 2} y={BOTTOM + 28} color="var(--ink)" size={20} isBold>
        {inMs(track(time, [0, ...moments.map(({ at }) => onClock(at, facts))], 0, 0.7))}
      </Text>
      {facts.attempts.map((attempt, index) => (
        <Binding key={index} layout={shared} attempt={attempt} road={[side + 34, width - side - 44]} />
      ))}
      <List {...shared} left={margin} width={part} roof={scheduler} />
      <StoredPods {...shared} left={width / 2 + margin} width={part} roof={server} />
    </>
  );
}

interface BindingProps {
  readonly layout: Pick<Layout, 'facts' | 'time' | 'moments'>;
  readonly attempt: Attempt;
  readonly road: readonly [from: number, to: number];
}

/** A binding is as far along the road as its time is. */
function Binding({ layout, attempt, road }: BindingProps): ComponentChildren {
  const { facts, moments, time } = layout;
  const { pod, node, storedNode = node, decided, sent, stored, forgotten } = attempt;
  const answered = stored ?? forgotten;
  const shares = moments.map(({ at }) =>
    sent === undefined || answered === undefined ? 0 : between(at, Math.max(decided, sent), answered),
  );
  const words = `${labelOf(pod)} to ${storedNode}`;
  const width = Math.min(170, widthOf(words) + 22);
  const x = mix(road[0] + width / 2, road[1] - width / 2, track(time, [0, ...shares], 0, 0.5));
  const failed = eased(shareOf(layout, attempt, 'Undo'), 0.4, 0.6);
  // A later binding takes this one's place on the road.
  const later = facts.attempts
    .slice(facts.attempts.indexOf(attempt) + 1)
    .map((next) => shareOf(layout, next, forgotten === undefined ? 'Store' : 'Assume'));
  const tone = failed > 0 ? 'bad' : 'scheduler';
  return (
    <At
      spot={[x, ROAD - 4]}
      scale={pop(between(shareOf(layout, attempt, 'Assume'), 0.8, 1))}
      opacity={1 - eased(Math.max(0, ...later), 0.2, 0.5)}
    >
      <Box tone={tone} width={width} height={44} radius={4} fill="var(--card)" stroke="var(--solid)" />
      <Text y={-9} tone={tone} isBold>
        Binding
      </Text>
      <Text y={9} tone={tone} width={width - 6}>
        {words}
      </Text>
      <At spot={[width / 2 - 2, -20]}>
        <PassOrFail isGood={false} shown={failed} />
        <PassOrFail isGood shown={eased(shareOf(layout, attempt, 'Store'), 0.45, 0.65)} />
      </At>
    </At>
  );
}
