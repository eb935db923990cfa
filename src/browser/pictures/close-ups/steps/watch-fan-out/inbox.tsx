/**
 * Draws the watch events that a watcher has received, as small cards. Consecutive events of one type share a
 * card, as in "MODIFIED×3".
 */
import type { ComponentChildren } from 'preact';
import { between, pop } from '../../../clock/motion.ts';
import { Box } from '../../kit/basic-shapes.tsx';
import { At, type Spot } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import type { Delivery } from './facts.ts';

export interface InboxCard {
  readonly type: string;
  /** Whether the events arrived late, because the watch was closed. */
  readonly isLate: boolean;
  /** Whether the previous card has the same type. If so, this one only says "+2 late", to fit next to it. */
  readonly isContinued: boolean;
  /** The indexes in `Facts.writes` of the changes that the events report. */
  readonly rows: readonly number[];
  readonly spot: Spot;
  readonly width: number;
}

const CARD_HEIGHT = 19;
/** The fraction of an event's animation after which it turns into a card. */
export const ARRIVED = 0.88;

function formatCardLabel(
  { type, isLate, isContinued }: Pick<InboxCard, 'type' | 'isLate' | 'isContinued'>,
  count: number,
): string {
  if (isLate && isContinued) return `+${count} late`;
  return `${type}${count > 1 ? `×${count}` : ''}${isLate ? ' late' : ''}`;
}

/** Groups events into cards, and lays those out from right to left, wrapping upward. */
export function layOutCards(deliveries: readonly Delivery[], left: number, [right, y]: Spot): InboxCard[] {
  const groups: { type: string; isLate: boolean; rows: number[] }[] = [];
  for (const [row, { type, wasAway }] of deliveries.entries()) {
    const last = groups.at(-1);
    if (last && last.type === type && last.isLate === wasAway) last.rows.push(row);
    else if (type) groups.push({ type, isLate: wasAway, rows: [row] });
  }
  let [end, level] = [right, y];
  return groups.map((group, index) => {
    const card = { ...group, isContinued: groups[index - 1]?.type === group.type };
    const width = widthOf(formatCardLabel(card, card.rows.length), { isCode: true }) + 8;
    if (end - width < left) [end, level] = [right, level - CARD_HEIGHT - 2];
    const spot: Spot = [end - width / 2, level];
    end -= width + 3;
    return { ...card, spot, width };
  });
}

/** Draws the cards whose events have arrived. `shares` is each write's progress, from 0 to 1. */
export function Inbox({
  cards,
  shares,
}: {
  cards: readonly InboxCard[];
  shares: readonly number[];
}): ComponentChildren {
  return cards.map(({ rows, spot, width, ...card }) => (
    <At key={rows[0]} spot={spot} scale={pop(between(shares[rows[0] ?? 0] ?? 0, ARRIVED, 1))}>
      <g data-tone={card.type === 'DELETED' ? 'bad' : undefined}>
        <Box width={width} height={CARD_HEIGHT} radius={4} fill="var(--card)" stroke="var(--solid)" />
        <Text color="var(--accent)" isCode>
          {formatCardLabel(card, rows.filter((row) => (shares[row] ?? 0) > ARRIVED).length)}
        </Text>
      </g>
    </At>
  ));
}
