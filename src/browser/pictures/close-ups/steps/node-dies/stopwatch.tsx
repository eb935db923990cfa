/**
 * Draws a stopwatch that starts when a node fails. One arc shows the time until the node is tainted, and
 * another the time until its Pod is evicted. A pale band shows the Pod's `tolerationSeconds`.
 */
import type { ComponentChildren } from 'preact';
import { clamp } from '../../../clock/motion.ts';
import { Line, repeatPath } from '../../../shapes/block.tsx';
import { rounded } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { At } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { type Facts, formatMinutesAndSeconds, lastSnapshotOf } from './facts.ts';

const MINUTES = 7;
const RADIUS = 46;
const BAND = 14;

export function Stopwatch({ facts, now }: { facts: Facts; now: number }): ComponentChildren {
  const {
    taintedAt = Infinity,
    evictedAt = Infinity,
    backAt = Infinity,
    tolerationSeconds = Infinity,
  } = facts;
  const turn = Math.max(MINUTES * 60_000, lastSnapshotOf(facts).at);
  const waits: [name: string, tone: Tone, from: number, to: number][] = [
    ['unnoticed', 'bad', 0, Math.min(taintedAt, backAt)],
    ['tolerated', 'scheduler', taintedAt, Math.min(evictedAt, backAt)],
  ];
  const middle = RADIUS - BAND / 2 - 2;
  const lengthOf = (ms: number): number => rounded((2 * Math.PI * middle * ms) / turn);
  const minute = (index: number): string => {
    const [x, y] = [Math.sin, Math.cos].map((of) => of((2 * Math.PI * index * 60_000) / turn)) as [
      number,
      number,
    ];
    return `M${rounded(RADIUS * x)} ${rounded(-RADIUS * y)}l${rounded(-5 * x)} ${rounded(5 * y)}`;
  };
  return (
    <>
      <Line d={`M0 ${-RADIUS}v-7m-7 0h14`} color="var(--ink-soft)" width={5} />
      <circle r={RADIUS} fill="var(--card)" stroke="var(--ink-soft)" stroke-width="3" />
      {now > taintedAt && (
        <circle
          data-tone="scheduler"
          r={middle}
          transform={`rotate(${rounded((360 * taintedAt) / turn - 90)})`}
          fill="none"
          stroke="var(--mid)"
          stroke-width={BAND}
          stroke-dasharray={`${lengthOf(Math.min(1000 * tolerationSeconds, turn - taintedAt))} 999`}
        />
      )}
      {waits.map(([name, tone, from, to], index) => {
        const passed = now > from ? clamp(now, from, to) - from : 0;
        return (
          passed > 0 && (
            <g key={name} data-tone={tone}>
              <circle
                r={middle}
                transform={`rotate(${rounded((360 * from) / turn - 90)})`}
                fill="none"
                stroke="var(--solid)"
                stroke-width={BAND}
                stroke-dasharray={`${lengthOf(passed)} 999`}
              />
              <Text
                y={RADIUS + 18 + 17 * index}
                tone={tone}
              >{`${name} ${formatMinutesAndSeconds(passed)}`}</Text>
            </g>
          )
        );
      })}
      <Line d={repeatPath(MINUTES, minute)} color="var(--ink-soft)" width={2} />
      <At turn={(360 * Math.max(0, now)) / turn}>
        <Line d={`M0-27V${2 - RADIUS}`} color="var(--ink)" width={3} />
      </At>
      <Text size={20} color="var(--ink)" isBold>
        {formatMinutesAndSeconds(now)}
      </Text>
    </>
  );
}
