/**
 * Step 12's drawing: watch events (messages) leave the API server through one pipe per watcher. A filter on
 * each pipe stands for the watch's selectors.
 */

import type { ComponentChildren } from 'preact';
import { between, eased, mix, pop, pulse } from '../../../clock/motion.ts';
import { Fade, Line } from '../../../shapes/block.tsx';
import { Document } from '../../../shapes/document.tsx';
import { type Point, RISE, TILT, TURN } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { toneOfRole } from '../../../shapes/tone.ts';
import { Pipe } from '../../../world/scenery/lanes.tsx';
import { wayThrough } from '../../../world/way.ts';
import { type DrawingProps, HEIGHT, WIDE } from '../../close-up.ts';
import { Tower } from '../../kit/basic-shapes.tsx';
import { ApiServer, POD_BARS, SERVER_ROOF } from '../../kit/components.tsx';
import { At, pointAlong, type Spot, slot, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { type Facts, type PodWrite, readerWatchOf, type Watcher } from './facts.ts';
import { filterLabelOf } from './filters.ts';
import { ARRIVED, Inbox, layOutCards } from './inbox.tsx';
import { stopNames } from './stops.tsx';

const PIPE_HEIGHT = 14;
const SERVER_Y = 204;
/** The fraction of a message's animation after which it reaches the filter. */
const AT_FILTER = 0.45;

/** Converts a screen position to the 3D point at pipe height that projects onto it. */
function unproject([x, y]: Spot): Point {
  const depth = (y + PIPE_HEIGHT * RISE) / TILT;
  return [
    x * Math.cos(TURN) - depth * Math.sin(TURN),
    x * Math.sin(TURN) + depth * Math.cos(TURN),
    PIPE_HEIGHT,
  ];
}

export function Drawing({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const { writes, watchers } = facts;
  const names = stopNames(writes);
  const shares = names.map((name, row) => {
    const [first, count] = [names.indexOf(name), names.lastIndexOf(name) - names.indexOf(name) + 1];
    return between(progress(name) * count, row - first, row - first + 1);
  });
  const row = shares.findLastIndex((share) => share > 0);
  const write = writes[row];
  const [x, size] = width === WIDE ? [62, 1] : [42, 0.76];
  const roof = SERVER_Y - SERVER_ROOF * size;
  // When the reader's watch reconnects, the watches that never broke step back.
  const isResumed = readerWatchOf(facts)?.deliveries.some(({ wasAway }) => wasAway);
  const othersShown = isResumed ? 1 - between(progress('Later'), 0, 0.15) : 1;
  return (
    <>
      {watchers.map((watcher, index) => (
        <Watch
          key={index}
          shown={watcher.deliveries.some(({ wasAway }) => wasAway) ? 1 : othersShown}
          watcher={watcher}
          writes={writes}
          shares={shares}
          later={progress('Later')}
          start={[x, SERVER_Y - 34 * size + 14 * (index - (watchers.length - 1) / 2)]}
          bend={x + 46 * size + (index === 0 || index === watchers.length - 1 ? 12 : 30)}
          y={slot(index, watchers.length, 6, HEIGHT)}
          width={width}
        />
      ))}
      <At spot={[x, SERVER_Y]} scale={size}>
        <ApiServer />
      </At>
      <Text x={x} y={SERVER_Y + 30 * size + 14} tone="server">
        API server
      </Text>
      {write && (
        <At spot={[x, roof + 4]}>
          <At
            opacity={write.phase === 'Gone' ? 1 - (shares[row] ?? 0) : 1}
            scale={
              row === 0
                ? pop(between(shares[0] ?? 0, 0, 0.2))
                : 1 + 0.2 * pulse(between(shares[row] ?? 0, 0, 0.2))
            }
          >
            <Document bars={barsOf(writes, row)} />
          </At>
          {row > 0 && <Text y={-99}>{`version ${write.resourceVersion}`}</Text>}
          <Text y={-82} tone={write.node ? 'scheduler' : undefined} width={2 * x - 6}>
            {write.node ?? 'no node'}
          </Text>
          <Text y={-65} tone={write.phase === 'Pending' ? undefined : 'kubelet'}>
            {write.phase}
          </Text>
        </At>
      )}
    </>
  );
}

/** Returns the colors of the bars on the Pod's document. Each write adds a bar in its author's color. */
const barsOf = (writes: readonly PodWrite[], row: number): Tone[] => [
  ...POD_BARS.slice(1, 5),
  ...writes
    .slice(1, row + 1)
    .slice(-4)
    .map(({ author }) => toneOfRole(author.role)),
];

interface WatchProps {
  readonly watcher: Watcher;
  readonly writes: readonly PodWrite[];
  /** The progress of each write's message, from 0 to 1. `later` is the progress of the delayed messages. */
  readonly shares: readonly number[];
  readonly later: number;
  /** At 0, the watch is pale, and has no cards. */
  readonly shown: number;
  readonly start: Spot;
  readonly bend: number;
  readonly y: number;
  readonly width: number;
}

function Watch(props: WatchProps): ComponentChildren {
  const { watcher, writes, shares, later, shown, start, bend, y, width } = props;
  const { role, deliveries, endsOpen } = watcher;
  const [filter, end] = width === WIDE ? [186, width - 52] : [134, width - 34];
  const cards = layOutCards(deliveries, filter + 8, [end - 28, y - 16]);
  const gap = filter + 22;
  const inside: Spot[] = [start, [bend, start[1]], [bend, y], [filter, y]];
  const firstAway = deliveries.findIndex(({ wasAway }) => wasAway);
  const backAt = deliveries.findIndex(({ wasAway }, row) => row > firstAway && !wasAway);
  const mended = shares[backAt] ?? (endsOpen ? later : 0);
  const broken = firstAway < 0 ? 0 : eased(shares[firstAway] ?? 0, 0, 0.25) - eased(mended, 0, 0.2);
  /** Returns a delayed message's progress. It queues at the filter until the closed watch reopens. */
  const delayedProgress = (row: number): number =>
    mix(
      Math.min(shares[row] ?? 0, AT_FILTER - 0.03 - 0.07 * Math.min(row - firstAway, 4)),
      1,
      between(later, 0.15 + (0.2 * row) / writes.length, 0.8 + (0.2 * row) / writes.length),
    );
  const lastSeen = role === 'reader' && shares[firstAway] ? writes[firstAway - 1] : undefined;
  const breakNote = lastSeen
    ? `, broke after ${width === WIDE ? 'version ' : ''}${lastSeen.resourceVersion}`
    : '';
  const messages = deliveries.map(({ type, wasAway }, row) => ({
    type,
    row,
    share: wasAway && type ? delayedProgress(row) : (shares[row] ?? 0),
  }));
  const lit = Math.max(0, ...messages.map(({ type, share }) => (type ? between(share, AT_FILTER, 1) : 0)));
  const awake = Math.max(0, ...messages.map(({ type, share }) => (type ? pulse(between(share, 0.6, 1)) : 0)));
  return (
    <g data-tone={role} opacity={shown < 1 ? mix(0.4, 1, shown) : undefined}>
      <Wire way={inside} tone="server" width={11} isPale />
      <Pipe
        way={wayThrough([
          unproject([mix(filter, gap + 20, broken), y + 4 * broken]),
          unproject([end - 10, y]),
        ])}
        tone={role}
        lit={broken > 0 ? 0 : lit}
      />
      <At spot={[filter, y]}>
        <path
          d="M-12-18 6-8h8V8H6L-12 18Z"
          fill="var(--solid)"
          stroke="var(--solid)"
          stroke-width="3"
          stroke-linejoin="round"
        />
        <Line d="M-8-11v22M-2-8v16" color="var(--paper)" width={2} dashes="2 3.5" />
      </At>
      <Text
        x={filter - 12}
        y={y + 27}
        anchor="start"
        tone={role}
        width={end - filter - (role === 'reader' ? 42 : 84)}
      >
        {filterLabelOf(watcher) + breakNote}
      </Text>
      <At spot={[end, y + 15]} scale={0.58}>
        <Tower tone={role} awake={awake} />
      </At>
      <Text x={end - 26} y={y + 27} anchor="end" tone={role} isBold>
        {role === 'reader' ? 'you' : role}
      </Text>
      <Fade to={shown}>
        <Inbox cards={cards} shares={messages.map(({ share }) => share)} />
      </Fade>
      {messages.map(({ type, row, share }) => {
        const cardX = cards.find(({ rows }) => rows.includes(row))?.spot[0] ?? filter;
        const beyond = eased(share, AT_FILTER, 1);
        const [x, height] =
          share < AT_FILTER ? pointAlong(inside, share / AT_FILTER) : [mix(filter, cardX, beyond), y];
        return (
          <At
            key={row}
            spot={[x - (type ? 0 : 16 * beyond), height - 4]}
            turn={type ? 0 : -70 * beyond}
            opacity={Math.min(8 * share, 1 - (type ? between(share, ARRIVED, 0.96) : beyond))}
          >
            <At scale={width === WIDE ? 0.74 : 0.64}>
              <Document bars={Array<Tone>(5).fill(toneOfRole(writes[row]?.author.role ?? 'server'))} isCopy />
            </At>
          </At>
        );
      })}
    </g>
  );
}
