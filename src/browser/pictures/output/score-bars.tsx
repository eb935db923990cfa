/** The scheduler's scores as one bar per node, with a segment for each plugin that gave points. */
import { Fragment, type VNode } from 'preact';
import { Folded, LINES_SHOWN, restClass } from './folded.tsx';
import { colorOf } from './plugin-colors.ts';
import type { ScoredNode, Scores } from './scores.ts';
import { TABLE_ROWS_MAX, Table, withoutZeros } from './table.tsx';
import type { TableData } from './table-rows.tsx';

export function ScoreBars({ scores, table }: { readonly scores: Scores; readonly table: TableData }): VNode {
  const { nodes, plugins, silent, ruledOut } = scores;
  if (table.rows.length > TABLE_ROWS_MAX)
    return (
      <>
        <Bars nodes={nodes.slice(0, LINES_SHOWN)} plugins={plugins} />
        <details class="aside">
          <summary>All {table.rows.length} nodes</summary>
          <Table {...withoutZeros(table)} />
        </details>
      </>
    );
  const noPoints = `${new Intl.ListFormat('en').format(silent)} ${silent.length === 1 ? 'gives' : 'give'} every node 0 points`;
  const notes = silent.length > 0 ? [...ruledOut, noPoints] : ruledOut;
  return (
    <>
      <Folded count={nodes.length} of="nodes">
        <Bars nodes={nodes} plugins={plugins} />
      </Folded>
      {notes.length > 0 && (
        <details class="aside">
          <summary>Ruled-out nodes, and plugins that gave no points</summary>
          <ul>
            {notes.map((note) => (
              <li key={note}>{note}</li>
            ))}
          </ul>
        </details>
      )}
    </>
  );
}

/** The length of one point. Negative points shrink all of a node's segments, so that its bar is as long as its total. */
const unitOf = (total: number, points: ScoredNode['points']): number =>
  Math.max(0, total) / [...points.values()].reduce((sum, each) => sum + Math.abs(each), 0);

function Bars({ nodes, plugins }: Pick<Scores, 'nodes' | 'plugins'>): VNode {
  const most = Math.max(1, nodes[0]?.total ?? 0);
  return (
    <table class="scores">
      <thead>
        <tr>
          <th scope="col">Node</th>
          <th scope="col">
            {plugins.map((plugin) => (
              <Fragment key={plugin.name}>
                <span class="key">
                  <i class={colorOf(plugin)} />
                  {plugin.name}
                  {plugin.isReaders && ` × ${plugin.note}`}
                </span>{' '}
              </Fragment>
            ))}
          </th>
          <th scope="col">Total</th>
        </tr>
      </thead>
      <tbody>
        {nodes.map(({ label, won, total, points }, index) => (
          <tr key={label} class={won ? 'won' : restClass(index, nodes.length)}>
            <th scope="row">{label}</th>
            <td>
              <div class="track">
                {plugins.map((plugin) => {
                  const score = points.get(plugin.name);
                  if (!score) return null;
                  const share = Number(((Math.abs(score) * unitOf(total, points)) / most).toFixed(4));
                  return (
                    <span
                      key={plugin.name}
                      class={score < 0 ? 'loss' : colorOf(plugin)}
                      style={`--share:${share}`}
                      title={plugin.name}
                    >
                      {score}
                    </span>
                  );
                })}
              </div>
            </td>
            <td class="total">{total}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
