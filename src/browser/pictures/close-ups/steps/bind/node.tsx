/** Draws the node that a Pod is bound to. It has a watch on the API server, but no link to the scheduler. */
import type { ComponentChildren } from 'preact';
import { between, eased } from '../../../clock/motion.ts';
import { Block } from '../../../shapes/block.tsx';
import { Document } from '../../../shapes/document.tsx';
import { PassOrFail, Tower, UpcomingBox } from '../../kit/basic-shapes.tsx';
import { POD_BARS } from '../../kit/components.tsx';
import { At, pointAlong, type Spot, Wire } from '../../kit/place.tsx';
import { Text, truncateToWidth, widthOf } from '../../kit/text.tsx';
import { WatchPipe } from '../../kit/watch-pipe.tsx';
import { type Layout, milestoneProgress, shortenPodName } from './layout.ts';
import { endsOnNode } from './stops.tsx';

interface Props {
  readonly layout: Pick<Layout, 'facts' | 'time' | 'moments'>;
  /** The positions of the scheduler, the API server and the node (`spot`). */
  readonly scheduler: Spot;
  readonly server: Spot;
  readonly spot: Spot;
  /** The progress of the Pod's animation from the API server to the node, from 0 to 1. */
  readonly arrived: number;
  /** The drawing's width. */
  readonly width: number;
}

export function ChosenNode({ layout, scheduler, server, spot, arrived, width }: Props): ComponentChildren {
  const { facts } = layout;
  const [x, y] = spot;
  // The reader's Bind plugin may bind the Pod to a different node than the scheduler chose.
  const bound = facts.attempts.find((attempt) => milestoneProgress(layout, attempt, 'Store') > 0.5);
  const name = bound?.storedNode ?? facts.node;
  const pipe: Spot[] = [server, [x - 26, y - 22]];
  const roof: Spot = [x, y - 40];
  const copies = facts.attempts
    .filter(({ isDelivered, storedNode }) => isDelivered && storedNode === name)
    .map((attempt) => ({
      pod: attempt.pod,
      share: endsOnNode(facts)
        ? eased(arrived, 0, 1)
        : eased(milestoneProgress(layout, attempt, 'Store'), 0.7, 1),
    }));
  const landed = copies.filter(({ share }) => share === 1).map(({ pod }) => shortenPodName(pod));
  const label = bound?.isNodeMissing ? truncateToWidth(name, 90) : `${truncateToWidth(name, 90)}’s kubelet`;
  return (
    <>
      <At opacity={1 - between(layout.time, 0, 0.1)}>
        <NoConnection from={scheduler[0] + 44} to={x - 56} y={y + 12} />
      </At>
      {bound?.isNodeMissing ? (
        <At spot={[x, y - 14]}>
          <UpcomingBox tone="bad" width={76} height={60} />
          <Text tone="bad" width={70} lines={2}>
            no such node
          </Text>
        </At>
      ) : (
        <>
          <At spot={spot} scale={0.6}>
            <g data-tone="quiet">
              <Block material="base" at={[-45, -43, -11]} size={[90, 86, 11]} radius={8} />
            </g>
          </At>
          <WatchPipe way={pipe} />
          <At spot={pointAlong(pipe, 0.62)}>
            <Text y={-21} tone="server">
              watch
            </Text>
          </At>
          <At spot={spot} scale={0.6}>
            <Tower tone="kubelet" awake={between(copies[0]?.share ?? 0, 0.7, 1)} />
          </At>
        </>
      )}
      <Text
        x={Math.min(x + widthOf(label) / 2, width - 4)}
        y={y + 40}
        anchor="end"
        tone={bound?.isNodeMissing ? 'bad' : 'kubelet'}
        isBold
      >
        {label}
      </Text>
      {copies.map(({ pod, share }, index) => (
        <At
          key={pod}
          spot={pointAlong([...pipe, [roof[0] + 9 * index, roof[1]]], share)}
          scale={share && 0.85}
        >
          <Document bars={[...POD_BARS, 'scheduler']} isCopy />
        </At>
      ))}
      <Text x={x} y={y - 95} tone="kubectl" width={92} isBold>
        {landed.join(', ')}
      </Text>
    </>
  );
}

/** Draws a crossed-out arrow, to show that the scheduler never contacts the node. */
function NoConnection({ from, to, y }: { from: number; to: number; y: number }): ComponentChildren {
  const middle = (from + to) / 2;
  return (
    <>
      <Wire
        way={[
          [from, y],
          [to, y],
        ]}
        tone="quiet"
        isDashed
        hasArrow
      />
      <At spot={[middle, y]} scale={0.8}>
        <PassOrFail isGood={false} />
      </At>
      <Text x={middle} y={y + 20}>
        no connection
      </Text>
    </>
  );
}
