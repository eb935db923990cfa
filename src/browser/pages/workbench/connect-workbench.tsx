/**
 * Sets up the card on a workbench page. It only shows the code and buttons, and separate views show the
 * results.
 */

import type { VNode } from 'preact';
import { whileOpening } from '../../base/dom/opening.ts';
import { load } from '../../base/loading/load.ts';
import { CardButtons, CardText } from '../../widgets/cell/card.tsx';
import type { Cell } from '../../widgets/cell/cell.ts';
import { CellElement, cellOf } from '../../widgets/cell/cell-element.tsx';
import type { TokensByLine } from '../../widgets/cell/code-lines.tsx';
import { CallsButton } from './calls-button.tsx';
import { interceptClusterExports } from './files/intercept-exports.ts';
import { adaptRunForLargeCluster } from './large-cluster.ts';
import { foldedFilesOfCell, MoreFiles } from './more-files.tsx';
import { connectSides } from './sides.ts';
import { Starters } from './starters.tsx';
import { connectTyping } from './typing.ts';

export function connectWorkbench(): Cell {
  const element = document.querySelector('one-pod-cell') as CellElement;
  const cell = cellOf(element);
  cell.extensions.add({
    view: (colors) => (
      <WorkbenchCard cell={cell} colors={colors} reference={element.dataset['referenceUrl'] ?? ''} />
    ),
    foldedFiles: () => foldedFilesOfCell(cell),
    tool: <a href="#terminal">kubectl</a>,
    amendRun: (request) => adaptRunForLargeCluster(cell, request),
  });
  interceptClusterExports(cell);
  customElements.define('one-pod-cell', CellElement);
  connectSides();
  connectTyping();
  void whileOpening(
    load('the results', () => import('./connect-results.tsx')).then(({ connectResults }) =>
      connectResults(element),
    ),
  );
  return cell;
}

interface Props {
  readonly cell: Cell;
  readonly colors: TokensByLine;
  readonly reference: string;
}

function WorkbenchCard({ cell, colors, reference }: Props): VNode {
  return (
    <>
      <CardText cell={cell} colors={colors}>
        <div class="file-menus">
          <MoreFiles cell={cell} />
          <a href={reference}>Reference</a>
          <Starters cell={cell} />
        </div>
      </CardText>
      <CardButtons cell={cell}>
        <CallsButton cell={cell} />
      </CardButtons>
    </>
  );
}
