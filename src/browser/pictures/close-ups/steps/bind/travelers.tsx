/** What moves in step 15: a Pod, its request in each bin, and its binding. */
import type { ComponentChildren } from 'preact';
import { between, eased, mix, pop, track } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { Slip } from '../../../shapes/document.tsx';
import { At, type Spot, thrown } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import { Box, PassOrFail, Stamp } from '../../kit/things.tsx';
import { PodCopy } from '../scheduling/shapes.tsx';
import { BIN_HEIGHT, blockHeightOf, heightOf, labelOf, Request } from './bin.tsx';
import { type Attempt, type Facts, isRetry, lacksCpu } from './facts.ts';
import { BOTTOM, type Layout, shareOf } from './layout.ts';

/** A Pod that doesn't fit is drawn up to this height. */
const MOST_HEIGHT = BIN_HEIGHT + 44;

interface AttemptProps {
  readonly layout: Layout;
  readonly attempt: Attempt;
}

/** How full a bin is with these attempts in it. */
const levelOf = (inside: readonly Attempt[], facts: Facts): number =>
  inside.reduce(
    (level, attempt) => level + blockHeightOf(attempt, facts),
    heightOf(facts.takenMillis, facts),
  );

/** The attempts that were on the list when the scheduler looked at the node for this one. */
const listedBefore = (attempt: Attempt, { attempts, node }: Facts): Attempt[] =>
  attempts
    .slice(0, attempts.indexOf(attempt))
    .filter(
      (other) => other.node === node && (other.forgotten === undefined || other.forgotten > attempt.started),
    );

/** How far a request has come off the list. One that didn't fit leaves with the Pod that was in its way. */
const undoneOf = (layout: Layout, attempt: Attempt): number =>
  Math.max(
    0,
    ...(attempt.node ? [attempt] : listedBefore(attempt, layout.facts)).map((each) =>
      shareOf(layout, each, 'Undo'),
    ),
  );

/** A request drops into the scheduler's bin. One that doesn't fit sticks out, and stays as a trace. */
export function InList({ layout, attempt }: AttemptProps): ComponentChildren {
  const { facts, listX, binWidth } = layout;
  const fits = attempt.node === facts.node;
  if (!fits && (attempt.node !== undefined || !lacksCpu(attempt))) return null;
  const below = listedBefore(attempt, facts);
  const share = shareOf(layout, attempt, fits ? 'Assume' : 'Refuse');
  const gone = eased(undoneOf(layout, attempt), 0.4, 0.8);
  const level = Math.min(levelOf(below, facts), BIN_HEIGHT);
  const height = Math.min(blockHeightOf(attempt, facts), MOST_HEIGHT - level);
  const drop = (1 - eased(share, 0.55, 0.8)) * Math.max(0, BIN_HEIGHT - level - height / 2);
  const isRefused = !fits && share > 0.8;
  return (
    <At spot={[listX, BOTTOM - level - drop - 40 * gone]} scale={eased(share, 0.4, 0.6)} opacity={1 - gone}>
      <Request
        attempt={attempt}
        at={attempt.decided}
        tone={isRefused ? 'bad' : 'scheduler'}
        width={binWidth - 10}
        height={height}
        isDashed={shareOf(layout, attempt, 'Store') < 0.9}
      />
      {fits && isRetry(attempt, facts) && (
        <At spot={[0, -height - 12]}>
          <Stamp tone="quiet" shown={eased(share, 0.8, 1)}>
            retry
          </Stamp>
        </At>
      )}
      {isRefused && (
        <>
          <Line
            d={`M${-binWidth / 2} ${level - BIN_HEIGHT}h16M${binWidth / 2} ${level - BIN_HEIGHT}h-16`}
            color="var(--ink-soft)"
            width={1.5}
          />
          <At spot={[binWidth / 2 - 8, 2 - height]}>
            <PassOrFail isGood={false} shown={eased(share, 0.8, 1)} />
          </At>
        </>
      )}
    </At>
  );
}

/** When a binding has arrived, the API server writes to etcd, and the request lands in etcd's bin. */
export function InEtcd({ layout, attempt }: AttemptProps): ComponentChildren {
  const { facts, etcdX, binWidth, write } = layout;
  const { stored, storedNode } = attempt;
  if (stored === undefined || storedNode !== facts.node) return null;
  const below = facts.attempts.filter(
    (other) => other.storedNode === storedNode && (other.stored ?? 0) < stored,
  );
  const storing = shareOf(layout, attempt, 'Store');
  const [written, share] = [eased(storing, 0.4, 0.7), eased(storing, 0.7, 1)];
  const home: Spot = [etcdX, BOTTOM - levelOf(below, facts)];
  return (
    <>
      <At
        spot={thrown([write[0][0], write[0][1] + 40], write[1], written)}
        scale={written > 0 ? 1 - share : 0}
      >
        <Slip tone="scheduler" />
      </At>
      <At spot={thrown(write[1], home, share, 50)} scale={share}>
        <Request
          attempt={attempt}
          at={stored}
          tone="server"
          width={binWidth - 10}
          height={blockHeightOf(attempt, facts)}
        />
      </At>
    </>
  );
}

/** The binding is as far along the road as its time is. One that fails never leaves. */
export function Binding({ layout, attempt }: AttemptProps): ComponentChildren {
  const { moments, time, road } = layout;
  const { decided, sent = decided, stored, forgotten } = attempt;
  const shares = [0, ...moments.map(({ at }) => (stored === undefined ? 0 : between(at, sent, stored)))];
  const words = `${labelOf(attempt.pod)}’s binding`;
  const width = widthOf(words) + 22;
  const x = mix(road[0][0] + width / 2, road[1][0] - width / 2 - 10, track(time, shares, 0, 0.4));
  const failed = shareOf(layout, attempt, 'Undo');
  // A later binding takes this one's place on the road.
  const later = layout.facts.attempts.slice(layout.facts.attempts.indexOf(attempt) + 1);
  const replaced = Math.max(
    0,
    ...later.map((next) => shareOf(layout, next, forgotten === undefined ? 'Store' : 'Assume')),
  );
  return (
    <At
      spot={[x, road[0][1]]}
      scale={pop(between(shareOf(layout, attempt, 'Assume'), 0.8, 1))}
      opacity={1 - eased(replaced, 0.3, 0.6)}
    >
      <Box
        tone={failed > 0.1 ? 'bad' : 'scheduler'}
        width={width}
        height={28}
        radius={4}
        fill="var(--card)"
        stroke="var(--solid)"
      />
      <Text tone={failed > 0.1 ? 'bad' : 'scheduler'} isBold>
        {words}
      </Text>
      <At spot={[width / 2 + 3, -11]}>
        <PassOrFail isGood={false} shown={eased(failed, 0.1, 0.4)} />
        <PassOrFail isGood shown={eased(shareOf(layout, attempt, 'Store'), 0.7, 0.9)} />
      </At>
    </At>
  );
}

/** A Pod waits above the scheduler, goes over its roof into the bin, and comes back when its request leaves the bin. */
export function WaitingPod({
  layout,
  pod,
  place,
}: {
  layout: Layout;
  pod: string;
  place: number;
}): ComponentChildren {
  const { facts, time, moments, roof, listX } = layout;
  const queue: Spot = [roof[0], place === 1 ? 136 : 72];
  const own = facts.attempts.filter((attempt) => attempt.pod === pod);
  const attempt =
    own.findLast((each) => shareOf(layout, each, each.node ? 'Assume' : 'Refuse') > 0) ?? own[0];
  if (!attempt) return null;
  // A Pod for another node leaves the drawing.
  const rim: Spot = [listX, (attempt.node ?? facts.node) === facts.node ? BOTTOM - BIN_HEIGHT + 30 : -10];
  const share = shareOf(layout, attempt, attempt.node ? 'Assume' : 'Refuse');
  const back =
    attempt.node || lacksCpu(attempt) ? eased(undoneOf(layout, attempt), 0.5, 1) : eased(share, 0.8, 1);
  const isCreated = [0, ...moments.map(({ at }) => at)].map((at) => Number(attempt.created <= at));
  const start = attempt === facts.attempts[0] ? roof : thrown(queue, roof, eased(share, 0, 0.2));
  const spot = back > 0 ? thrown(rim, queue, back, 20) : thrown(start, rim, eased(share, 0.25, 0.55), 50);
  const size = back > 0 ? back : track(time, isCreated, 0, 0.1) * (1 - eased(share, 0.45, 0.6));
  return (
    <At spot={spot} scale={size}>
      <At scale={0.8}>
        <PodCopy />
      </At>
      <Text y={-52} color="var(--ink)" width={2 * roof[0] - 4}>
        {labelOf(pod)}
      </Text>
      <At spot={[16, -4]}>
        <PassOrFail isGood={false} shown={attempt.node ? eased(back, 0.8, 1) : 0} />
      </At>
    </At>
  );
}
