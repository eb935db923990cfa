/** The head and the rows of a table in a program's output. */
import type { VNode } from 'preact';
import type { TableCell, TableColumn } from '#engine';
import { WholeWords } from './whole-words.tsx';

export interface TableData {
  readonly columns: readonly TableColumn[];
  readonly rows: readonly (readonly TableCell[])[];
}

export function TableHead({ columns }: Pick<TableData, 'columns'>): VNode {
  return (
    <thead>
      <tr>
        {columns.map(({ title, align = 'start', note }, index) =>
          // Screen readers expect every `<th>` to have text.
          title ? (
            <th key={index} scope="col" class={align} title={note}>
              {title}
            </th>
          ) : (
            <td key={index} class={align} title={note} />
          ),
        )}
      </tr>
    </thead>
  );
}

export function RowCells({
  columns,
  row,
}: Pick<TableData, 'columns'> & { readonly row: readonly TableCell[] }): VNode {
  return (
    <>
      {row.map(({ text, detail, tone = 'plain' }, column) => {
        const isHeader = column === 0 && text !== '';
        const Cell = isHeader ? 'th' : 'td';
        return (
          <Cell
            key={column}
            scope={isHeader ? 'row' : undefined}
            class={`${columns[column]?.align ?? 'start'} ${tone}`}
          >
            {allowWrapping(text)}
            {detail && <small>{allowWrapping(detail)}</small>}
          </Cell>
        );
      })}
    </>
  );
}

/** Text up to this length stays on one line. */
const UNWRAPPED_CHARS_MAX = 24;

/** Lets a sentence wrap between its words. */
const allowWrapping = (text: string): VNode | string =>
  text.length > UNWRAPPED_CHARS_MAX && text.includes(' ') ? (
    <span class="wraps">
      <WholeWords text={text} />
    </span>
  ) : (
    text
  );
