/**
 * Text that a program printed. kubectl's tables become HTML tables, so that their columns can move closer together on a
 * phone, and so that they scroll sideways while the text around them wraps.
 */
import type { VNode } from 'preact';
import { type KubectlTable, splitIntoBlocks } from '../../../explain/printed/kubectl-tables.ts';
import { Folded, FoldedLines, restClass } from './folded.tsx';
import { Sideways } from './sideways.tsx';
import { WholeWords } from './whole-words.tsx';

export function PrintedText(props: { readonly text: string; readonly class?: string }): VNode {
  const blocks = splitIntoBlocks(props.text).map((block, index) =>
    'rows' in block ? (
      <PrintedTable key={index} {...block} />
    ) : (
      <FoldedLines
        key={index}
        class={props.class ?? 'log'}
        lines={block.lines.map((text) => ({ text, drawn: <WholeWords text={text} /> }))}
      />
    ),
  );
  const [only, another] = blocks;
  return only && !another ? only : <div class="blocks">{blocks}</div>;
}

function PrintedTable({ titles, rows }: KubectlTable): VNode {
  return (
    <Folded count={rows.length} of="rows">
      <Sideways>
        <table class="kubectl">
          <thead>
            <tr>
              {titles.map((title, column) => (
                <th key={column} scope="col">
                  {title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row, index) => (
              <tr key={index} class={restClass(index, rows.length)}>
                {row.map((text, column) => (
                  <td key={column}>{text}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </Sideways>
    </Folded>
  );
}
