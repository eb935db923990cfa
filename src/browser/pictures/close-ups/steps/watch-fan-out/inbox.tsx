/** What a watcher has received, in words. Messages of one type in a row share a card. */
import type { ComponentChildren } from 'preact';
import { between, pop } from '../../../clock/motion.ts';
import { At, type Spot } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import { Box } from '../../kit/things.tsx';
import type { Delivery } from './facts.ts';

export interface Card {
  readonly type: string;
  /** The writes that its messages are about. */
  readonly rows: readonly number[];
  readonly spot: Spot;
  readonly width: number;
}

const CARD_HEIGHT = 19;
/** A message turns into its card after this share of its way. */
export const ARRIVED = 0.88;

const wordsOf = (type: string, count: number): string => (count > 1 ? `${type}×${count}` : type);

/** The cards line up on the pipe, from its right end. If it's full, the next ones go on top. */
export function cardsOf(deliveries: readonly Delivery[], left: number, [right, y]: Spot): Card[] {
  const groups: { type: string; rows: number[] }[] = [];
  for (const [row, { type }] of deliveries.entries()) {
    const last = groups.at(-1);
    if (last && last.type === type) last.rows.push(row);
    else if (type) groups.push({ type, rows: [row] });
  }
  let [end, level] = [right, y];
  return groups.map(({ type, rows }) => {
    const width = widthOf(wordsOf(type, rows.length), { isCode: true }) + 8;
    if (end - width < left) [end, level] = [right, level - CARD_HEIGHT - 2];
    const spot: Spot = [end - width / 2, level];
    end -= width + 3;
    return { type, rows, spot, width };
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
  return cards.map(({ type, rows, spot, width }) => (
    <At key={rows[0]} spot={spot} scale={pop(between(shares[rows[0] ?? 0] ?? 0, ARRIVED, 1))}>
      <g data-tone={type === 'DELETED' ? 'bad' : undefined}>
        <Box width={width} height={CARD_HEIGHT} radius={4} fill="var(--card)" stroke="var(--solid)" />
        <Text color="var(--accent)" isCode>
          {wordsOf(type, rows.filter((row) => (shares[row] ?? 0) > ARRIVED).length)}
        </Text>
      </g>
    </At>
  ));
}
