/**
 * The kubelet's two loops, on one time line. The trace says when the volumes were mounted and when the kubelet noticed.
 * The earlier turns are counted back from there, with the loops' periods in pkg/kubelet/volumemanager.
 */
import type { ComponentChildren } from 'preact';
import { between, mix, pop } from '../../../clock/motion.ts';
import { Drum } from '../../../shapes/block.tsx';
import { At, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Box, PassOrFail } from '../../kit/things.tsx';

const MOUNT_PERIOD_MILLIS = 100;
const CHECK_PERIOD_MILLIS = 300;
const ROW = 20;

interface LoopsProps {
  readonly mounted: number;
  readonly noticed: number;
  /** The time on the stopwatch. */
  readonly now: number;
  readonly width: number;
}

const turnsUpTo = (last: number, period: number): number[] =>
  Array.from({ length: Math.floor(last / period) + 1 }, (_, back) => last - back * period);

/** It's centered on the origin. */
export function Loops({ mounted, noticed, now, width }: LoopsProps): ComponentChildren {
  const xOf = (millis: number): number => mix(100 - width / 2, width / 2 - 22, millis / noticed);
  const shownAt = (millis: number): number => between(now, millis - 15, millis);
  const loops = [
    ['any work?', MOUNT_PERIOD_MILLIS, -ROW, mounted],
    ['done yet?', CHECK_PERIOD_MILLIS, ROW, noticed],
  ] as const;
  return (
    <g data-tone="kubelet">
      <Box width={width} height={88} fill="var(--card)" stroke="var(--solid)" />
      {loops.map(([name, period, y, end]) => (
        <g key={name}>
          <Text x={8 - width / 2} y={y - 8} anchor="start" tone="kubelet" isBold>
            {name}
          </Text>
          <Text x={8 - width / 2} y={y + 8} anchor="start">{`every ${period} ms`}</Text>
          <Wire
            way={[
              [xOf(0), y],
              [xOf(end), y],
            ]}
            drawn={now / end}
            width={3}
            isPale
          />
        </g>
      ))}
      <Wire
        way={[
          [xOf(mounted), -ROW],
          [xOf(noticed), -ROW],
          [xOf(noticed), ROW],
        ]}
        drawn={between(now, mounted, noticed)}
        isDashed
      />
      {turnsUpTo(mounted, MOUNT_PERIOD_MILLIS).map((millis) => (
        <At key={millis} spot={[xOf(millis), -ROW]} scale={pop(shownAt(millis))}>
          {millis === mounted ? (
            <At spot={[0, 6]}>
              <Drum at={[0, 0, 0]} radius={14} height={13} />
            </At>
          ) : (
            <circle r="6" fill="var(--solid)" />
          )}
        </At>
      ))}
      {turnsUpTo(noticed, CHECK_PERIOD_MILLIS).map((millis) => (
        <At key={millis} spot={[xOf(millis), ROW]}>
          <PassOrFail isGood={millis === noticed} shown={shownAt(millis)} />
        </At>
      ))}
    </g>
  );
}
