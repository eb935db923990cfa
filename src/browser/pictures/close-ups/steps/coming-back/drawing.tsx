/** Draws a control loop (step 26) between the API server's objects, on top, and a controller below. */
import type { ComponentChildren } from 'preact';
import { formatCount } from '../../../../../explain/wording/format-count.ts';
import { between, clamp, eased, mix, pulse } from '../../../clock/motion.ts';
import { Document, Slip } from '../../../shapes/document.tsx';
import { Badge } from '../../../shapes/process.tsx';
import type { Tone } from '../../../shapes/tone.ts';
import type { DrawingProps } from '../../close-up.ts';
import { Box, CallPill, PassOrFail, Tag, Tower } from '../../kit/basic-shapes.tsx';
import { ApiServer } from '../../kit/components.tsx';
import { At, pointAlong, pointOnArc, type Spot, slot } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import { Desk } from './desk.tsx';
import { type Facts, isDeleted, shortName, type TurnObject } from './facts.ts';
import { Loop, waysOf } from './loop.tsx';

const ITEMS_MAX = 4;
const SHELF_HEIGHT = 120;
/**
 * The y coordinate of the documents' centers on the shelf, which is the box with the API server's objects.
 */
const SHELF_Y = 56;
/** The width reserved for the API server's tower, at the shelf's left end. */
const SERVER_ROOM = 48;

export function Drawing({ facts, time, progress, width, call }: DrawingProps<Facts>): ComponentChildren {
  const { subject, items, controller, isOwn, wasStopped, refused } = facts;
  const tone: Tone = isOwn ? 'reader' : 'scheduler';
  const bars = barsOf(tone);
  // A ReplicaSet's first Pods come from the built-in controller.
  const oldBars = facts.count ? barsOf('scheduler') : bars;
  const { pipe, road } = waysOf(width);
  const [changed, watched, written, again] = [
    progress('Change'),
    progress('Watch'),
    progress('Write'),
    progress('Again'),
  ];
  const read = Math.max(progress('Count'), progress('Read'));
  const roof: Spot = [width / 2, 266];
  /** Where a name waits, right above the queue's box. */
  const queued: Spot = [roof[0] + 96, 264];
  // If there are too many objects to draw, prefer those involved in this reconcile.
  const rankOf = ({ change, write, earlier }: TurnObject): number => (change || write ? 2 : earlier ? 0 : 1);
  const best = items.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(-ITEMS_MAX);
  const shown = [subject, ...items.filter((item) => best.includes(item))];
  const shelf = Math.min(width - 8, 500);
  const [left, right] = [(width - shelf) / 2 + SERVER_ROOM, (width + shelf) / 2 - 2];
  const room = (right - left) / Math.max(shown.length, 3) + 6;
  const placed = shown.map((item, index) => {
    const x = slot(index, Math.max(shown.length, 3), left, right);
    return { item, spot: [x, SHELF_Y] as Spot };
  });
  /** Adds the label's key, as in `app=web`, if that fits. */
  const formatLabel = (value: string): string =>
    [`${facts.labelKey}=${value}`].find((whole) => widthOf(whole) < room - 20) ?? value;
  const counted = (again > 0 ? facts.next : facts)?.count;
  const writes = placed.filter(({ item }) => item.write);
  /** Delays an item's progress by its index, so that items on the same path don't overlap. */
  const staggered = (share: number, index: number, end: number): number =>
    eased(share, 0.07 * index, end - 0.2 + 0.05 * index);

  return (
    <>
      <Loop pipe={pipe} road={road} tone={tone} />
      <At spot={[pointAlong(pipe, 0.6)[0] + 14, 296]} opacity={eased(watched, 0, 0.2)}>
        <Text tone="server" isBold>
          watch
        </Text>
      </At>
      <At spot={[pointAlong(road, 0.4)[0] - 14, 296]} opacity={eased(written, 0, 0.2)}>
        <Text tone={tone} isBold>
          write
        </Text>
      </At>
      <At spot={[width / 2, 4 + SHELF_HEIGHT / 2]}>
        <Box
          tone="server"
          width={shelf}
          height={SHELF_HEIGHT}
          radius={14}
          fill="var(--wash)"
          stroke="var(--mid)"
        />
        <At spot={[SERVER_ROOM / 2 + 3 - shelf / 2, 12]} scale={0.46}>
          <ApiServer />
        </At>
        <Text x={8 - shelf / 2} y={-45} anchor="start" tone="server" isBold>
          API server
        </Text>
        {items.length > ITEMS_MAX && (
          <Text x={shelf / 2 - 12} y={-47} anchor="end">{`+${items.length - ITEMS_MAX}`}</Text>
        )}
      </At>
      {placed.map(({ item, spot }, index) => (
        <At key={index} spot={spot}>
          <Stored
            item={item}
            title={
              index === 0 ? item.kind : items.length < ITEMS_MAX ? titleOf(item, room) : shortName(item.name)
            }
            bars={
              index === 0
                ? ['kubectl', 'kubectl', 'server']
                : item.write === 'created' || item.isReplacement
                  ? bars
                  : oldBars
            }
            label={facts.label}
            formatLabel={formatLabel}
            replicas={index === 0 ? facts.count?.wanted : undefined}
            isSettled={again > 0.5}
            room={index === 0 ? room + 16 : room}
            changed={changed}
            written={eased(written, 0.85, 1)}
          />
        </At>
      ))}
      <At spot={[roof[0], 305]} scale={0.62}>
        <Tower
          tone={tone}
          isStopped={wasStopped && changed > 0 && watched === 0}
          awake={eased(watched, 0.7, 1) - eased(written, 0, 0.4) + pulse(between(again, 0.4, 1))}
        />
      </At>
      <At spot={[roof[0], 328]} opacity={eased(time, 0, 0.2)}>
        <Text tone={tone} width={200} isBold>
          {isOwn && controller !== 'yours' ? controller : `${isOwn ? 'your' : 'ReplicaSet'} controller`}
        </Text>
      </At>
      <Desk facts={facts} progress={progress} roof={roof} bars={oldBars} newBars={bars} />
      {/* Fade out the second reconcile call, because the last caption is about the first call's writes. */}
      <At spot={[roof[0], 240]} opacity={1 - between(again, 0.85, 1)}>
        <CallPill
          call={
            call && counted
              ? { ...call, input: `${counted.found.length} of ${formatCount(counted.wanted, 'Pod')}` }
              : call
          }
          width={250}
        />
      </At>

      {placed
        .filter(({ item }) => item.change)
        .map(({ spot }, index) => (
          <Traveler
            key={index}
            way={[spot, ...pipe.slice(0, -6), queued]}
            share={staggered(watched, index, 1)}
            scale={0.8}
          >
            <Document bars={oldBars} isCopy />
          </Traveler>
        ))}
      <At spot={[roof[0] + 64, 290]} opacity={eased(watched, 0, 0.2)}>
        <Box tone={tone} width={60} height={26} radius={6} fill="var(--card)" stroke="var(--solid)" />
        <Text tone={tone} isBold>
          queue
        </Text>
      </At>
      <At
        spot={pointOnArc(queued, roof, eased(read, 0, 0.3) - eased(progress('Retry'), 0, 1))}
        opacity={eased(watched, 0.75, 1) - eased(read, 0.2, 0.35) + eased(progress('Retry'), 0, 0.3)}
      >
        <Tag tone={tone} width={140}>
          {subject.name}
        </Tag>
      </At>
      {writes.map(({ item, spot }, index) => (
        <g key={index}>
          <Traveler way={[...road, spot]} share={staggered(written, index, 1)} scale={1}>
            {item.write === 'created' ? (
              <Document bars={bars} />
            ) : (
              <At spot={[0, -15]}>
                <Slip tone={tone} />
              </At>
            )}
          </Traveler>
          <Traveler way={[spot, ...pipe]} share={staggered(again, index, 0.8)} scale={0.8}>
            <Document bars={bars} isCopy />
          </Traveler>
        </g>
      ))}
      <At
        spot={pointAlong(road, 0.85 * eased(written, 0, 0.8))}
        opacity={refused > 0 ? eased(written, 0, 0.1) : 0}
      >
        <Slip tone={tone} />
        <PassOrFail isGood={false} shown={eased(written, 0.8, 1)} />
      </At>
    </>
  );
}

const barsOf = (author: Tone): Tone[] => [author, author, author, 'server', 'server'];

const titleOf = ({ kind, name }: TurnObject, room: number): string =>
  [`${kind} ${shortName(name)}`].find((title) => widthOf(title) < room - 18) ?? shortName(name);

interface TravelerProps {
  readonly way: readonly Spot[];
  readonly share: number;
  readonly scale: number;
  readonly children: ComponentChildren;
}

/** Moves its children along a path. They're only visible while in transit. */
const Traveler = ({ way, share, scale, children }: TravelerProps): ComponentChildren => (
  <At spot={pointAlong(way, share)} scale={scale} opacity={share > 0 && share < 1 ? 1 : 0}>
    <At spot={[0, 26]}>{children}</At>
  </At>
);

/** Draws a label across the bottom of a document whose base is at the origin. */
const Label = ({ tone, children }: { tone: Tone; children: string }): ComponentChildren => (
  <At spot={[0, -9]}>
    <Box tone={tone} width={clamp(widthOf(children) + 10, 54, 76)} height={19} radius={4} fill="var(--pen)" />
    <Text color={tone === 'reader' ? '#000' : '#fff'} width={70} isBold>
      {children}
    </Text>
  </At>
);

interface StoredProps {
  readonly item: TurnObject;
  readonly title: string;
  readonly bars: readonly Tone[];
  /** The label that the controller looks for. */
  readonly label: string | undefined;
  formatLabel(value: string): string;
  /** How many Pods the object asks for, if it's a ReplicaSet. */
  readonly replicas: number | undefined;
  /** Whether the controller's next turn has begun, by when a deleted Pod may be gone. */
  readonly isSettled: boolean;
  readonly room: number;
  /**
   * The animation's progress, from 0 to 1, for the change that woke the controller. `written` is for the
   * controller's write.
   */
  readonly changed: number;
  readonly written: number;
}

function Stored({
  item,
  title,
  bars,
  label,
  formatLabel,
  replicas,
  room,
  written,
  ...props
}: StoredProps): ComponentChildren {
  const { earlier, change = earlier, write } = item;
  const changed = earlier ? 1 : props.changed;
  const appeared =
    write === 'created' ? Math.min(1, 20 * written) : change === 'new' ? eased(changed, 0, 0.7) : 1;
  const removed = isDeleted(item) ? eased(changed, 0.2, 0.9) : write === 'deleted' ? written : 0;
  const moved = change === 'relabeled' ? eased(changed, 0.2, 0.9) : 0;
  const isWritten = write !== undefined && written > 0 && change !== 'relabeled';
  const isTerminating =
    item.change === 'terminating' && !props.isSettled && widthOf('Terminating') < room - 6;
  const deletion = isTerminating ? 'Terminating' : 'deleted';
  const woke = changed > 0.6 && change !== 'new' && (isDeleted(item) ? deletion : change);
  const note = isWritten ? write : woke || (item.isReplacement && 'created');
  return (
    <At opacity={appeared}>
      <At
        spot={[0, 26]}
        turn={-10 * removed}
        opacity={mix(1, 0.45, removed)}
        scale={change ? 1 + 0.15 * pulse(changed) : 1}
      >
        <Document bars={bars} />
        {label && moved < 1 && <Label tone="kubectl">{formatLabel(label)}</Label>}
      </At>
      <At spot={[0, -8]} scale={removed}>
        <Badge tone="bad" mark="cross" />
      </At>
      <At spot={[0, 26]} turn={-9} scale={2 - moved} opacity={moved}>
        <Label tone="reader">{item.label === undefined ? 'none' : formatLabel(item.label)}</Label>
      </At>
      <Text y={40} width={room} color="var(--ink)">
        {title}
      </Text>
      {!note && replicas !== undefined && <Text y={56}>{`replicas: ${replicas}`}</Text>}
      {note && (
        <Text y={56} width={room} tone={removed > 0 ? 'bad' : isWritten || !woke ? 'good' : 'reader'}>
          {note}
        </Text>
      )}
    </At>
  );
}
