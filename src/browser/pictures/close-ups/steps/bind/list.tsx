/**
 * Draws the scheduler's cache, which the picture calls its list. Each node has a bar for its CPU, and each
 * Pod's request is a block on that bar.
 */
import type { ComponentChildren } from 'preact';
import { clamp, eased, mix } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { rounded } from '../../../shapes/projection.ts';
import { Box, PassOrFail, Sheet } from '../../kit/basic-shapes.tsx';
import { At, pointOnArc, type Spot } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import { formatCpus } from '../scheduling/cpu.ts';
import { type Attempt, type Facts, type ListedNode, lacksCpu } from './facts.ts';
import { BOTTOM, type Layout, milestoneProgress, shortenPodName, TOP } from './layout.ts';

const [ROW, BAR, PADDING] = [44, 21, 10];
/** The width of a Pod that requests little or no CPU. */
const SLIVER = 2;

const holdsName = (width: number, { pod }: Attempt): boolean =>
  width >= Math.min(40, widthOf(shortenPodName(pod)));

/** Names each Pod with its request. The unit is left out if it doesn't fit. */
function formatRequests(attempts: readonly Attempt[], width: number): string {
  const text = attempts
    .map(({ pod, cpuMillis }) => `${shortenPodName(pod)}: ${formatCpus(cpuMillis)}`)
    .join(', ');
  return widthOf(text) <= width ? text : text.replace(/\sCPUs?/g, '');
}

/** Returns the earlier scheduling attempts that still reserved CPU on `node` when `attempt` started. */
const listedBefore = (attempt: Attempt, node: string, { attempts }: Facts): Attempt[] =>
  attempts
    .slice(0, attempts.indexOf(attempt))
    .filter(
      (other) => other.node === node && (other.forgotten === undefined || other.forgotten > attempt.started),
    );

export function List(layout: Layout): ComponentChildren {
  const { facts, left, width } = layout;
  return (
    <>
      <At spot={[left, TOP]}>
        <Sheet width={width} height={BOTTOM - TOP} />
      </At>
      {facts.listed.map((node, row) => (
        <NodeRow key={node.name} layout={layout} node={node} y={TOP + 34 + ROW * row} />
      ))}
    </>
  );
}

function NodeRow({ layout, node, y }: { layout: Layout; node: ListedNode; y: number }): ComponentChildren {
  const { facts, roof } = layout;
  const [left, room] = [layout.left + PADDING, layout.width - 2 * PADDING];
  // The largest node's bar takes 76% of the width, which leaves room for a Pod that overflows.
  const largest = Math.max(1, ...facts.listed.map(({ cpuMillis }) => cpuMillis));
  const lengthOf = (millis: number): number => (0.76 * room * millis) / largest;
  const length = lengthOf(node.cpuMillis);
  const blockOf = ({ cpuMillis }: Attempt): number => Math.max(SLIVER, lengthOf(cpuMillis));
  const taken = Math.min(length, lengthOf(node.takenMillis));
  const isRefused = (attempt: Attempt): boolean =>
    attempt.node === undefined && node.name === facts.node && lacksCpu(attempt);

  const blocks = facts.attempts
    .filter((attempt) => attempt.node === node.name || isRefused(attempt))
    .map((attempt) => {
      const before = listedBefore(attempt, node.name, facts);
      const start = Math.min(
        room - 30,
        before.reduce((sum, each) => sum + blockOf(each), taken),
      );
      // A Pod that didn't fit fades out together with the Pod that blocked it.
      const undone = (attempt.node ? [attempt] : before).map((each) =>
        milestoneProgress(layout, each, 'Undo'),
      );
      return {
        attempt,
        start,
        width: Math.min(blockOf(attempt), room - 12 - start),
        landed: eased(milestoneProgress(layout, attempt, attempt.node ? 'Assume' : 'Refuse'), 0.1, 0.7),
        gone: eased(Math.max(0, ...undone), 0.6, 1),
      };
    });
  const free = blocks
    .filter(({ attempt, landed, gone }) => attempt.node && landed === 1 && gone < 0.5)
    .reduce((rest, { attempt }) => rest - attempt.cpuMillis, node.cpuMillis - node.takenMillis);
  // If a block is too thin for its name, the name goes after the last block.
  const present = blocks.filter(({ landed, gone }) => landed === 1 && gone < 0.5);
  const thin = present.filter(({ width, attempt }) => !holdsName(width, attempt));
  const barred = facts.attempts.findLast(
    (attempt) => attempt.barred?.includes(node.name) && milestoneProgress(layout, attempt, 'Refuse') > 0.7,
  );
  const namesAt = Math.max(0, ...present.map(({ start, width }) => start + width)) + 6;

  return (
    <>
      <Text x={left} y={y - 20} anchor="start" color="var(--ink)" width={room - 84} isBold>
        {node.name}
      </Text>
      <Text x={left + room - 4} y={y - 20} anchor="end">{`${formatCpus(free)} free`}</Text>
      <At spot={[left + length / 2, y]}>
        <Box tone="quiet" width={length} height={BAR} radius={5} fill="var(--wash)" stroke="var(--mid)" />
      </At>
      <At spot={[left + taken / 2, y]}>
        <Box tone="quiet" width={taken} height={BAR} radius={5} fill="var(--mid)" />
      </At>
      {blocks.map(({ attempt, start, width, landed, gone }, index) => {
        const destination: Spot = [left + start + width / 2, y];
        const isOut = !attempt.node && landed === 1;
        // The width by which the block overflows the node's bar.
        const excess = clamp(start + width - length, 0, width);
        return (
          <At
            key={index}
            spot={pointOnArc(roof, destination, landed)}
            scale={landed && mix(0.4, 1, landed)}
            opacity={1 - gone}
          >
            <g data-tone={isOut ? 'bad' : 'scheduler'} data-pod={attempt.pod}>
              <Box
                width={width}
                height={BAR}
                radius={5}
                fill={isOut ? 'none' : undefined}
                stroke="var(--solid)"
                isDashed={isOut}
              />
              <At spot={[(width - excess) / 2, 0]} scale={isOut && excess > 0 ? 1 : 0}>
                <Box width={excess} height={BAR} radius={3} fill="var(--solid)" />
                <Line
                  d={`M${rounded(-excess / 2)} ${-BAR / 2 - 2}v${BAR + 6}`}
                  color="var(--ink)"
                  width={3}
                />
              </At>
              {(holdsName(width, attempt) || landed < 1) && (
                <Text x={isOut ? -excess / 2 : 0} color="var(--accent)" width={Math.max(40, width)} isBold>
                  {shortenPodName(attempt.pod)}
                </Text>
              )}
            </g>
            <At spot={[width / 2 + 11, 0]} scale={isOut ? 0.8 : 0}>
              <PassOrFail isGood={false} />
            </At>
          </At>
        );
      })}
      {barred && blocks.length === 0 && (
        <Text x={left + 5} y={y} anchor="start" tone="bad" isBold>
          {`not for ${shortenPodName(barred.pod)}`}
        </Text>
      )}
      {thin.length > 0 && (
        <Text
          x={left + namesAt}
          y={y}
          anchor="start"
          tone="scheduler"
          width={room + PADDING - namesAt}
          isBold
        >
          {formatRequests(
            thin.map(({ attempt }) => attempt),
            length - namesAt,
          )}
        </Text>
      )}
    </>
  );
}
