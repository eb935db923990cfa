/** Draws the contest's leaderboard for the projector: up to ten plugins, and the default scheduler. */
import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { formatDollars } from '../participant/bill-text.ts';
import { contestClusters } from '../participant/contest.ts';
import { totalOf } from '../protocol/bill.ts';
import { BillBar, BillLegend, fullBarAmount } from './bill-bar.tsx';
import { type Board, type BoardRow, describePlace, receiveBoard } from './board.ts';
import './board.css';

interface Props {
  readonly board: Board | undefined;
  /** How many of the top places to keep secret. */
  readonly hiddenPlaces?: number;
  /** The place to name in the headline, and to highlight in the table. */
  readonly announcedPlace?: number;
}

/** Draws the leaderboard that the presenter broadcasts. */
export function ReceivedBoard(): VNode {
  const [board, setBoard] = useState<Board>();
  useEffect(() => receiveBoard(setBoard), []);
  return <BoardView board={board} />;
}

export function BoardView({ board, hiddenPlaces = 0, announcedPlace = 0 }: Props): VNode {
  const defaultRow = board?.rows.find(({ isDefault }) => isDefault);
  if (!board || !defaultRow)
    return (
      <div data-part="board">
        <h1>The lowest bill wins</h1>
        <p>The ranking appears here as the plugins run.</p>
      </div>
    );
  const { isFinale, rows, rest, toBeat } = board;
  const full = fullBarAmount(
    rows.map(({ bill }) => bill),
    defaultRow.bill,
  );
  return (
    <div data-part="board">
      {announcedPlace > 0 ? (
        <h1 class="announced">{describePlace(board, announcedPlace)}</h1>
      ) : (
        <h1>
          The lowest bill wins <small>{isFinale ? 'The finale, on 30 other days' : 'Practice'}</small>
        </h1>
      )}
      <table aria-label="Ranking">
        <thead>
          <tr>
            <td />
            <td class="name">{toBeat && `To beat: ${formatDollars(toBeat)}, the book’s solution`}</td>
            <td />
            {[...contestClusters.map(({ title }) => title), 'Sum'].map((title) => (
              <th key={title} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, at) =>
            row.place && row.place <= hiddenPlaces ? (
              <HiddenRow key={at} />
            ) : (
              <BillRow key={at} row={row} full={full} isAnnounced={row.place === announcedPlace} />
            ),
          )}
        </tbody>
      </table>
      <footer>
        <BillLegend />
        <p aria-live="polite" aria-atomic="true">
          {rest}
        </p>
      </footer>
    </div>
  );
}

const HiddenRow = (): VNode => (
  <tr>
    <td />
    <th scope="row" aria-label="Not revealed yet">
      ?
    </th>
    <td colSpan={contestClusters.length + 2} />
  </tr>
);

interface BillRowProps {
  readonly row: BoardRow;
  /** The amount that fills a whole bar. */
  readonly full: number;
  readonly isAnnounced: boolean;
}

function BillRow({ row, full, isAnnounced }: BillRowProps): VNode {
  const { name, place, isDefault, badge, bill, bills } = row;
  return (
    <tr class={isDefault ? 'default' : undefined} data-announced={isAnnounced || undefined}>
      <td>{place}</td>
      <th scope="row">{name}</th>
      <td>
        {badge && <small class="helped">{badge}</small>}
        <BillBar bill={bill} full={full} />
      </td>
      {bills.map((share, cluster) => (
        <td key={cluster} class="share">
          {formatDollars(totalOf(share))}
        </td>
      ))}
      <td>{formatDollars(totalOf(bill))}</td>
    </tr>
  );
}
