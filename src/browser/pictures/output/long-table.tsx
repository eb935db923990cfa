/**
 * A virtualized table, which only renders the rows in view, between two spacers. All rows have the same
 * height. A hidden row holds the longest text of each column, so that the widths don't change while you
 * scroll.
 */
import type { VNode } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { TableCell } from '#engine';
import { RowCells, type TableData, TableHead } from './table-rows.tsx';

/** Enough rows to fill the scrolling area (output.css). */
const ROWS_IN_VIEW = 12;
/** Extra rows above and below the view. */
const OVERSCAN = 12;
/** A row's height, until the reader scrolls and we measure it. */
const ROW_PIXELS = 44;

export function LongTable({ columns, rows }: TableData): VNode {
  const [{ top, rowPixels }, setScrolled] = useState({ top: 0, rowPixels: ROW_PIXELS });
  const longest = useMemo(() => longestCells({ columns, rows }), [columns, rows]);
  const first = Math.max(0, Math.min(top, rows.length - ROWS_IN_VIEW) - OVERSCAN);
  const end = Math.min(rows.length, top + ROWS_IN_VIEW + OVERSCAN);
  const onScroll = ({ currentTarget: scroller }: { currentTarget: HTMLElement }): void => {
    const height = scroller.querySelector('tr.row')?.getBoundingClientRect().height || ROW_PIXELS;
    setScrolled({ top: Math.floor(scroller.scrollTop / height), rowPixels: height });
  };
  const spacer = (count: number): VNode => <tr inert style={{ blockSize: `${count * rowPixels}px` }} />;
  return (
    <>
      <section class="long-table" tabIndex={0} aria-label="Table" onScroll={onScroll}>
        <table aria-rowcount={rows.length + 1}>
          <TableHead columns={columns} />
          <tbody>
            {spacer(first)}
            {rows.slice(first, end).map((row, index) => (
              // `aria-rowindex` starts at 1, which is the header row.
              <tr key={first + index} class="row" aria-rowindex={first + index + 2}>
                <RowCells columns={columns} row={row} />
              </tr>
            ))}
            {spacer(rows.length - end)}
            <tr class="widths" inert>
              <RowCells columns={columns} row={longest} />
            </tr>
          </tbody>
        </table>
      </section>
      <p class="caption">{rows.length} rows</p>
    </>
  );
}

function longestCells({ columns, rows }: TableData): TableCell[] {
  return columns.map((_, column) =>
    rows.reduce<TableCell>(
      (longest, row) => {
        const cell = row[column] ?? longest;
        return cell.text.length > longest.text.length ? cell : longest;
      },
      { text: '' },
    ),
  );
}
