/** A table in a program's output. A long one is folded, and a very long one scrolls. */
import type { VNode } from 'preact';
import { Folded, restClass } from './folded.tsx';
import { LongTable } from './long-table.tsx';
import { Sideways } from './sideways.tsx';
import { RowCells, type TableData, TableHead } from './table-rows.tsx';

/** Tables with more rows than this are virtualized with `LongTable`. */
export const TABLE_ROWS_MAX = 200;

export function Table({ columns, rows }: TableData): VNode {
  if (rows.length > TABLE_ROWS_MAX) return <LongTable columns={columns} rows={rows} />;
  return (
    <Folded count={rows.length} of="rows">
      <Sideways>
        <table>
          <TableHead columns={columns} />
          <tbody>
            {rows.map((row, index) => (
              <tr key={index} class={restClass(index, rows.length) ? 'row rest' : 'row'}>
                <RowCells columns={columns} row={row} />
              </tr>
            ))}
          </tbody>
        </table>
      </Sideways>
    </Folded>
  );
}

/** Leaves out the columns of numbers that are 0 in every row. */
export function withoutZeros({ columns, rows }: TableData): TableData {
  const isKept = columns.map(
    ({ align }, index) =>
      align !== 'end' || rows.length < 2 || rows.some((row) => !/^0?$/.test(row[index]?.text ?? '')),
  );
  return {
    columns: columns.filter((_, index) => isKept[index]),
    rows: rows.map((row) => row.filter((_, index) => isKept[index])),
  };
}
