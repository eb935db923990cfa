/** Draws a value that a program passed to `display`, with its title above and its caption below. */
import type { VNode } from 'preact';
import type { TableColumn, View } from '#engine';
import { toYaml } from '../../../explain/object-text.ts';
import { CodeText } from '../../base/code/code-text.tsx';
import { AdmissionChain } from './admission-chain.tsx';
import { FoldedLines } from './folded.tsx';
import { ObjectDiff } from './object-diff.tsx';
import { PrintedText } from './printed-text.tsx';
import { ScoreBars } from './score-bars.tsx';
import { parseScoreTable } from './scores.ts';
import { Table, withoutZeros } from './table.tsx';
import { TraceList } from './trace-list.tsx';

export function ViewFigure({ view }: { readonly view: View }): VNode {
  if (view.kind === 'text') return <PrintedText text={view.text} />;
  const { title, caption }: { kind: string; title?: string; caption?: string } = view;
  return (
    <figure class="view">
      {title && (
        <figcaption class="title">
          <CodeText line={title} />
        </figcaption>
      )}
      {renderBody(view)}
      {caption && <p class="caption">{caption}</p>}
    </figure>
  );
}

const byteColumns: readonly TableColumn[] = [
  { title: 'Offset' },
  { title: 'Bytes' },
  { title: 'Field and value' },
];

function renderBody(view: Exclude<View, { kind: 'text' }>): VNode {
  switch (view.kind) {
    case 'table': {
      const scores = parseScoreTable(view);
      return scores ? <ScoreBars scores={scores} table={view} /> : <Table {...withoutZeros(view)} />;
    }
    case 'object':
      return (
        <FoldedLines
          class="yaml"
          lines={toYaml(view.value)
            .split('\n')
            .map((text) => ({ text }))}
        />
      );
    case 'diff':
      return <ObjectDiff before={view.before} after={view.after} />;
    case 'chain':
      return <AdmissionChain chain={view} />;
    case 'bytes': {
      const rows = view.rows.map(({ offset, bytes, field }) =>
        [offset, bytes, field].map((text) => ({ text })),
      );
      return (
        <div class="bytes">
          <Table columns={byteColumns} rows={rows} />
        </div>
      );
    }
    case 'trace':
      return <TraceList events={view.events} />;
    default:
      throw new TypeError('This kind of view is only shown as text.');
  }
}
