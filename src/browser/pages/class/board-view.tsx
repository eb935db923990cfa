/** The ranking on the projector. Ten plugins and the default scheduler fill the window. */
import type { VNode } from 'preact';
import { totalOf } from '../../../explain/questions/bill.ts';
import { countOf } from '../../base/words/count-words.ts';
import { inDollars } from '../../widgets/class/bill-words.ts';
import { BillBar, BillLegend, fullBarOf } from './bill-bar.tsx';
import type { Board } from './board.ts';

export function BoardView({ board }: { readonly board: Board | undefined }): VNode {
  const standard = board?.rows.find(({ place }) => !place);
  if (!board || !standard)
    return (
      <div data-part="board">
        <h1>The lowest bill wins</h1>
        <p>The ranking appears here while it runs in the class view.</p>
      </div>
    );
  const { clusters, rows, rest } = board;
  const full = fullBarOf(
    rows.map(({ bill }) => bill),
    standard.bill,
  );
  return (
    <div data-part="board">
      <h1>
        The lowest bill wins{' '}
        <small>
          {clusters > 1 ? `The finale: a day on each of ${countOf(clusters, 'cluster')}` : 'An average day'}
        </small>
      </h1>
      <table aria-label="Ranking">
        <tbody>
          {rows.map(({ name, place, bill }, at) => (
            <tr key={at} class={place ? undefined : 'default'}>
              <td>{place}</td>
              <th scope="row">{name}</th>
              <td>
                <BillBar bill={bill} full={full} />
              </td>
              <td>{inDollars(totalOf(bill))}</td>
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
