/** Draws the Pods in etcd. Each Pod's `nodeName` is blank until its Binding has been stored. */

import type { ComponentChildren } from 'preact';
import { eased, pop, track } from '../../../clock/motion.ts';
import { Box, Sheet, UpcomingBox } from '../../kit/basic-shapes.tsx';
import { Part } from '../../kit/part.tsx';
import { At, pointOnArc, type Spot } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import { BOTTOM, type Layout, milestoneProgress, shortenPodName, TOP } from './layout.ts';

const GAP = 6;
const FIELD = ' nodeName:';

/**
 * Returns the lines of YAML to show for a Pod, with fewer on a short sheet. The last line is always
 * `nodeName`.
 */
function linesOf(pod: string, height: number): string[] {
  const name = ` name: ${shortenPodName(pod)}`;
  return height < 80 ? [name, FIELD] : ['kind: Pod', 'metadata:', name, 'spec:', ' containers: …', FIELD];
}

export function StoredPods(layout: Layout): ComponentChildren {
  const { facts, time, moments, left, width, roof } = layout;
  const pods = [...new Map(facts.attempts.map(({ pod, created }) => [pod, created]))];
  const height = (BOTTOM - TOP + GAP) / pods.length - GAP;
  const blank = Math.min(110, width - widthOf(FIELD, { isCode: true }) - 16);
  return pods.map(([pod, created], index) => {
    const lines = linesOf(pod, height);
    const top = TOP + index * (height + GAP);
    const yOf = (row: number): number =>
      top + height / 2 - 1 + (row - (lines.length - 1) / 2) * Math.min(23, (height - 6) / lines.length);
    const blankSpot: Spot = [left + widthOf(FIELD, { isCode: true }) + 11 + blank / 2, yOf(lines.length - 1)];
    const bound = facts.attempts.find((attempt) => attempt.pod === pod && attempt.storedNode);
    const written = bound ? eased(milestoneProgress(layout, bound, 'Store'), 0.5, 0.8) : 0;
    const tone = bound?.isNodeMissing ? 'bad' : 'scheduler';
    const exists = [0, ...moments.map(({ at }) => at)].map((at) => Number(created <= at));
    return (
      <At key={pod} opacity={track(time, exists, 0, 0.1)}>
        <At spot={[left, top]}>
          <Sheet width={width} height={height} />
        </At>
        {lines.map((line, row) => (
          <Text
            key={line}
            x={left + 7}
            y={yOf(row)}
            anchor="start"
            tone={line === FIELD ? 'scheduler' : 'kubectl'}
            isBold={line === FIELD}
            isCode
          >
            {line}
          </Text>
        ))}
        <At spot={blankSpot}>
          <Part name="nodeName">
            <UpcomingBox tone="scheduler" width={blank} height={22} radius={5} />
          </Part>
        </At>
        <At spot={pointOnArc(roof, blankSpot, written)} scale={pop(Math.min(1, 3 * written))}>
          <g data-tone="server" data-pod={pod}>
            <Box tone={tone} width={blank} height={22} radius={5} stroke="var(--solid)" />
            <Text tone={tone} width={blank} isCode isBold>
              {bound?.storedNode ?? ''}
            </Text>
          </g>
        </At>
      </At>
    );
  });
}
