/** What a watcher has received, in words. Messages of one type in a row share a card. */
import type { ComponentChildren } from 'preact';
import { between, pop } from '../../../clock/motion.ts';
import { At, type Spot } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import { Box } from '../../kit/things.tsx';
import type { Delivery } from './facts.ts';

export interface Card {
  readonly type: string;
  /** Its messages waited for a watch that was closed. */
  readonly isLate: boolean;
  /** The writes that its messages are about. */
  readonly rows: readonly number[];
  readonly spot: Spot;
  readonly width: number;
}

const CARD_HEIGHT = 19;
/** A message turns into its card after this share of its way. */
export const ARRIVED = 0.88;

const wordsOf = (type: string, count: number, isLate: boolean): string =>
  `${type}${count > 1 ? `×${count}` : ''}${isLate ? ' late' : ''}`;

/** The cards line up on the pipe, from its right end. If it's full, the next ones go on top. */
export function cardsOf(deliveries: readonly Delivery[], left: number, [right, y]: Spot): Card[] {
  const groups: { type: string; isLate: boolean; rows: number[] }[] = [];
  for (const [row, { type, wasAway }] of deliveries.entries()) {
    const last = groups.at(-1);
    if (last && last.type === type && last.isLate === wasAway) last.rows.push(row);
    else if (type) groups.push({ type, isLate: wasAway, rows: [row] });
  }
  let [end, level] = [right, y];
  return groups.map(({ type, isLate, rows }) => {
    const width = widthOf(wordsOf(type, rows.length, isLate), { isCode: true }) + 8;
    if (end - width < left) [end, level] = [right, level - CARD_HEIGHT - 2];
    const spot: Spot = [end - width / 2, level];
    end -= width + 3;
    return { type, isLate, rows, spot, width };
  });
}

/** @param shares how far each write's message has come */
export function Inbox({
  cards,
  shares,
}: {
  cards: readonly Card[];
  shares: readonly number[];
}): ComponentChildren {
  return cards.map(({ type, isLate, rows, spot, width }) => (
    <At key={rows[0]} spot={spot} scale={pop(between(shares[rows[0] ?? 0] ?? 0, ARRIVED, 1))}>
      <g data-tone={type === 'DELETED' ? 'bad' : undefined}>
        <Box width={width} height={CARD_HEIGHT} radius={4} fill="var(--card)" stroke="var(--solid)" />
        <Text color="var(--accent)" isCode>
          {wordsOf(type, rows.filter((row) => (shares[row] ?? 0) > ARRIVED).length, isLate)}
        </Text>
      </g>
    </At>
  ));
}
