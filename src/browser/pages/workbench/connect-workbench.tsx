/** Adapts a workbench's card. The card has the code and buttons, and its results are in views of their own. */
import type { VNode } from 'preact';
import { CardButtons, CardText } from '../../widgets/cell/card.tsx';
import type { Cell } from '../../widgets/cell/cell.ts';
import { CellElement, cellOf } from '../../widgets/cell/cell-element.tsx';
import type { Colors } from '../../widgets/cell/code-lines.tsx';
import { connectDivider } from './divider.ts';
import { takeClusters } from './files/own-cluster.ts';
import { forLargeCluster } from './large-cluster.ts';
import { connectSides } from './sides.ts';
import { Starters } from './starters.tsx';
import { connectTyping } from './typing.ts';

export function connectWorkbench(): void {
  const element = document.querySelector('one-pod-cell') as CellElement;
  const cell = cellOf(element);
  cell.extensions.add({
    view: (colors) => <WorkbenchCard cell={cell} colors={colors} />,
    amendRun: (request) => forLargeCluster(cell, request),
  });
  takeClusters(cell);
  customElements.define('one-pod-cell', CellElement);
  connectDivider(element.querySelector('.divider') as HTMLElement);
  connectSides();
  connectTyping();
  void cell.load('the results', async () => (await import('./connect-results.tsx')).connectResults(element));
}

function WorkbenchCard({ cell, colors }: { readonly cell: Cell; readonly colors: Colors }): VNode {
  return (
    <>
      <CardText cell={cell} colors={colors}>
        <Starters cell={cell} />
      </CardText>
      <CardButtons cell={cell}>
        <a class="reference" href="#terminal">
          kubectl
        </a>
      </CardButtons>
    </>
  );
}
