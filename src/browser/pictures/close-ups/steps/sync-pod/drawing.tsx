/** Step 16's drawing: what the kubelet wants on the left, what the node has on the right, and the calls between them. */
import type { ComponentChildren } from 'preact';
import { between, eased } from '../../../clock/motion.ts';
import { Document } from '../../../shapes/document.tsx';
import { type DrawingProps, HEIGHT, WIDE } from '../../close-up.ts';
import { POD_BARS } from '../../kit/components.tsx';
import { At, along, type Spot, slot, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Box, Sheet, Tower } from '../../kit/things.tsx';
import { Containerd } from '../node/scenery.tsx';
import { type Facts, millisIn, needsOf } from './facts.ts';
import { millisOf } from './phases.ts';
import { CALL, type Columns, Row, toneOf } from './row.tsx';
import { stopNames, timeOf } from './stops.tsx';
import { Stopwatch } from './stopwatch.tsx';

const [TOP, BOTTOM] = [86, HEIGHT - 8];
/** The bars keep their scale unless one takes longer than this, and so does the dial. */
const [BAR_MILLIS, DIAL_MILLIS] = [350, 1000];

const wide: Columns = { wants: [12, 132], containerd: [330, 416], has: [444, 530] };
const narrow: Columns = { wants: [2, 110], containerd: [248, 284], has: [300, 357] };

export function Drawing({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const columns = width === WIDE ? wide : narrow;
  const { wants, containerd, has } = columns;
  const arrived = facts.isHeard ? progress('Pod') : 0;
  const rows = needsOf(facts).map((name) => {
    const move = progress(stopNames[name]);
    return { name, move, millis: millisIn(facts, name) * between(move, 0, CALL) };
  });
  const height = (BOTTOM - TOP) / rows.length;
  const elapsed = rows.reduce((sum, { millis }) => sum + millis, 0);
  const dialMillis = Math.max(DIAL_MILLIS, millisOf(facts.phases));
  const turns = rows.slice(1).reduce((sum, { move }) => sum + eased(move, 0.2, CALL), 0);
  const middle = ([left, right]: readonly [number, number]): number => (left + right) / 2;

  return (
    <>
      <At spot={[wants[0], TOP]}>
        <Sheet width={wants[1] - wants[0]} height={BOTTOM - TOP} />
      </At>
      <Kubelet facts={facts} spot={[wants[0] + 28, TOP - 15]} arrived={arrived} />

      <At spot={[width === WIDE ? 250 : 182, 44]} opacity={between(arrived, 0.5, 0.8)}>
        <Stopwatch
          slices={rows.map(({ name, millis }) => ({ turns: millis / dialMillis, tone: toneOf(name) }))}
        />
        <Text x={26} anchor="start" color="var(--ink)" size={20} isBold>
          {timeOf(Math.round(elapsed))}
        </Text>
      </At>

      <At spot={[middle(containerd), (TOP + height + BOTTOM) / 2]}>
        <Box
          tone="runtime"
          width={containerd[1] - containerd[0]}
          height={BOTTOM - TOP - height}
          stroke="var(--mid)"
        />
        <At spot={[0, width === WIDE ? 4 : -46]} scale={width === WIDE ? 0.9 : 0.44}>
          <Containerd turns={turns} />
        </At>
        <At spot={[0, width === WIDE ? 40 : 14]} turn={width === WIDE ? 0 : -90}>
          <Text tone="runtime" isBold>
            containerd
          </Text>
        </At>
      </At>

      <At spot={[middle(has), (TOP + BOTTOM) / 2]}>
        <Box
          tone="quiet"
          width={has[1] - has[0]}
          height={BOTTOM - TOP + 4}
          radius={7}
          fill="var(--card)"
          stroke="var(--solid)"
        />
      </At>
      <Text x={middle(has)} y={TOP - 32} color="var(--ink)" width={2 * (width - middle(has))} isBold>
        {facts.node}
      </Text>
      <Text x={middle(has)} y={TOP - 15}>
        has
      </Text>

      {rows.map(({ name, move }, index) => (
        <At key={name} spot={[0, slot(index, rows.length, TOP, BOTTOM)]}>
          <Row
            facts={facts}
            name={name}
            columns={columns}
            height={height}
            listed={eased(arrived, 0.5 + index * 0.07, 0.65 + index * 0.07)}
            move={move}
            fullMillis={Math.max(BAR_MILLIS, ...facts.phases.map(({ millis }) => millis))}
          />
        </At>
      ))}
    </>
  );
}

/** The tower, and the pipe that brings it a copy of the Pod. */
function Kubelet({ facts, spot, arrived }: { facts: Facts; spot: Spot; arrived: number }): ComponentChildren {
  const [x, y] = spot;
  const pipe: Spot[] = [
    [-90, 14],
    [x, 14],
    [x, y - 38],
  ];
  const carried = eased(arrived, 0, 0.5);
  return (
    <>
      <Wire way={pipe} tone="server" width={9} isPale />
      <Wire way={pipe} tone="server" width={1.5} isDashed />
      <At spot={spot} scale={0.55}>
        <Tower tone="kubelet" awake={eased(arrived, 0.3, 0.5)} isStopped={!facts.nodeExists} />
      </At>
      <Text x={x + 30} y={TOP - 32} anchor="start" tone="kubelet" isBold>
        kubelet
      </Text>
      <Text x={x + 30} y={TOP - 15} anchor="start">
        wants
      </Text>
      <At spot={along(pipe, carried)} opacity={between(arrived, 0, 0.1)}>
        <At spot={[0, 14 * (1 - eased(arrived, 0.35, 0.5))]} scale={0.52}>
          <Document bars={[...POD_BARS, 'scheduler']} isCopy />
        </At>
      </At>
    </>
  );
}
