import type { ComponentChildren } from 'preact';
import { PassOrFail } from '../../kit/basic-shapes.tsx';
import { At, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Plate } from '../node/labels.tsx';

const SHORTEST_GAP = 24;

/** Draws a timeline of failed pulls and the waits between them. Its top left corner is the origin. */
export function PullAttempts({
  waits,
  width,
}: {
  waits: readonly number[];
  width: number;
}): ComponentChildren {
  const sumOf = (count: number): number => waits.slice(0, count).reduce((sum, wait) => sum + wait, 0);
  const room = width - 80 - SHORTEST_GAP * waits.length;
  const xOf = (index: number): number =>
    50 + SHORTEST_GAP * index + (room * sumOf(index)) / (sumOf(waits.length) || 1);
  return (
    <>
      <Plate width={width} height={38} />
      <Text x={8} y={25} anchor="start" tone="kubelet" isBold>
        tries
      </Text>
      <Wire
        way={[
          [xOf(0), 26],
          [width - 8, 26],
        ]}
        tone="kubelet"
        hasArrow
      />
      {[0, ...waits].map((wait, index) => (
        <g key={index}>
          <At spot={[xOf(index), 26]} scale={0.75}>
            <PassOrFail isGood={false} />
          </At>
          {index > 0 && (
            <Text x={(xOf(index - 1) + xOf(index)) / 2} y={11} tone="kubelet">{`${wait} s`}</Text>
          )}
        </g>
      ))}
    </>
  );
}
