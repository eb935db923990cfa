/** Draws the contest's leaderboard for the projector: up to ten plugins, and the default scheduler. */
import type { VNode } from 'preact';
import { formatDollars } from '../participant/bill-text.ts';
import { contestClusters } from '../participant/contest.ts';
import { totalOf } from '../protocol/bill.ts';
import { BillBar, BillLegend, fullBarAmount } from './bill-bar.tsx';
import type { Board } from './board.ts';
import './board.css';

export function BoardView({ board }: { readonly board: Board | undefined }): VNode {
  const defaultRow = board?.rows.find(({ place }) => !place);
  if (!board || !defaultRow)
    return (
      <div data-part="board">
        <h1>The lowest bill wins</h1>
        <p>The ranking appears here while it runs in the class view.</p>
      </div>
    );
  const { isFinale, rows, rest, toBeat } = board;
  const full = fullBarAmount(
    rows.map(({ bill }) => bill),
    defaultRow.bill,
  );
  return (
    <div data-part="board">
      <h1>
        The lowest bill wins <small>{isFinale ? 'The finale, on 30 other days' : 'Practice'}</small>
      </h1>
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
          {rows.map(({ name, place, bill, bills, mark }, at) => (
            <tr key={at} class={place ? undefined : 'default'}>
              <td>{place}</td>
              <th scope="row">{name}</th>
              <td>
                {mark && <small class="helped">{mark}</small>}
                <BillBar bill={bill} full={full} />
              </td>
              {bills.map((share, cluster) => (
                <td key={cluster} class="share">
                  {formatDollars(totalOf(share))}
                </td>
              ))}
              <td>{formatDollars(totalOf(bill))}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <footer>
        <BillLegend />
        <p role="status">{rest}</p>
      </footer>
    </div>
  );
}
