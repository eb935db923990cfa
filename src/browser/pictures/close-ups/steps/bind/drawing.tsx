/** Step 15's drawing: the scheduler and its list on the left, and the binding's road to the API server, which writes to etcd. */
import type { ComponentChildren } from 'preact';
import { track } from '../../../clock/motion.ts';
import { Line, repeated } from '../../../shapes/block.tsx';
import { type DrawingProps, HEIGHT, WIDE } from '../../close-up.ts';
import { ApiServer, Disks } from '../../kit/components.tsx';
import { At, type Spot, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Box, Tower } from '../../kit/things.tsx';
import { Bin } from './bin.tsx';
import { type Facts, milestonesOf } from './facts.ts';
import { BOTTOM, type Layout } from './layout.ts';
import { inMs } from './stops.tsx';
import { Binding, InEtcd, InList, WaitingPod } from './travelers.tsx';

const ROAD = HEIGHT - 26;
const DISKS = 140;

export function Drawing({ facts, time, width }: DrawingProps<Facts>): ComponentChildren {
  const [side, binWidth, scale] = width === WIDE ? [60, 120, 0.85] : [38, 84, 0.75];
  const listX = width === WIDE ? 186 : 126;
  const ground = ROAD - 54;
  const moments = milestonesOf(facts);
  const [serverX, serverScale] = [width - side - 4, 0.85 * scale];
  const road: Layout['road'] = [
    [side, ROAD],
    [serverX - 50 * serverScale, ROAD],
  ];
  const serverTop = ROAD - 10 - 96 * serverScale;
  const write: Layout['write'] = [
    [serverX, serverTop - 24],
    [serverX, DISKS + 24],
  ];
  const roof: Spot = [side, ground - 66 * scale];
  const layout: Layout = { facts, time, moments, listX, etcdX: width - listX, binWidth, roof, road, write };
  const pods = [...new Set(facts.attempts.map(({ pod }) => pod))];
  return (
    <>
      <At spot={[0.75 * width - 2, HEIGHT / 2]}>
        <Box tone="server" width={width / 2 - 4} height={HEIGHT - 8} fill="var(--wash)" />
      </At>
      <Wire
        way={[
          [side - 12, ROAD],
          [serverX - 16, ROAD],
        ]}
        tone="scheduler"
        width={24}
        isPale
      />
      <Line
        d={repeated(
          Math.floor((width - 2 * side) / 36),
          (mark) => `M${side + 20 + 36 * mark} ${ROAD - 5}l5 5-5 5`,
        )}
        color="var(--card)"
        width={2}
      />
      <Text x={listX - 6} y={20} tone="scheduler" size={15} isBold>
        scheduler’s list
      </Text>
      <Text x={layout.etcdX} y={20} tone="server" size={15} isBold>
        etcd
      </Text>
      <Text x={serverX} y={56} color="var(--ink)" size={20} isBold>
        {inMs(track(time, [0, ...moments.map(({ at }) => at)], 0, 0.7))}
      </Text>
      <At spot={[listX, BOTTOM]}>
        <Bin facts={facts} tone="scheduler" width={binWidth} />
      </At>
      <At spot={[layout.etcdX, BOTTOM]}>
        <Bin facts={facts} tone="server" width={binWidth} />
      </At>
      <At spot={[side, ground]} scale={scale}>
        <Tower tone="scheduler" awake={1} />
      </At>
      <Text x={side} y={ROAD - 24} tone="scheduler">
        scheduler
      </Text>
      <At spot={[serverX, DISKS]} scale={scale}>
        <Disks />
      </At>
      <Wire way={write} tone="server" width={3} hasArrow />
      <Text x={serverX} y={serverTop - 11} tone="server">
        API server
      </Text>
      <At spot={[serverX, ROAD - 10]} scale={serverScale}>
        <ApiServer />
      </At>
      {facts.attempts.map((attempt, index) => (
        <g key={index}>
          <InList layout={layout} attempt={attempt} />
          <InEtcd layout={layout} attempt={attempt} />
          <Binding layout={layout} attempt={attempt} />
        </g>
      ))}
      {pods.map((pod, place) => (
        <WaitingPod key={pod} layout={layout} pod={pod} place={place} />
      ))}
    </>
  );
}
