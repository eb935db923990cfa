/**
 * Sets up the card on a workbench page. It only shows the code and buttons, and separate views show the
 * results.
 */

import { whileOpening } from '../../base/dom/opening.ts';
import { load } from '../../base/loading/load.ts';
import { CardButtons, CardText } from '../../widgets/cell/card.tsx';
import type { Cell } from '../../widgets/cell/cell.ts';
import { type CellElement, createCell, showCard } from '../../widgets/cell/cell-element.tsx';
import type { CardKind } from '../../widgets/cell/kind.ts';
import { CallsButton } from './calls-button.tsx';
import { takeDroppedExport, takePastedExport } from './files/intercept-exports.ts';
import { adaptRunForLargeCluster } from './large-cluster.ts';
import { foldedFilesOfCell, MoreFiles } from './more-files.tsx';
import { connectSides } from './sides.ts';
import { Starters } from './starters.tsx';
import { connectTyping } from './typing.ts';

export const WORKBENCH_CARD: CardKind = { isPictured: true, comparison: 'by the page' };

export function connectWorkbench(): Cell {
  const element = document.querySelector('one-pod-cell') as CellElement;
  const cell: Cell = createCell(element, {
    ...WORKBENCH_CARD,
    amendRun: (request) => adaptRunForLargeCluster(cell, request),
    takeText: (text) => takePastedExport(cell, text),
    takeFiles: (files) => takeDroppedExport(cell, files),
  });
  showCard(element, ({ colors }) => (
    <>
      <CardText cell={cell} colors={colors} folded={foldedFilesOfCell(cell)}>
        <div class="file-menus">
          <MoreFiles cell={cell} />
          <a href={element.dataset['referenceUrl'] ?? ''}>Reference</a>
          <Starters cell={cell} />
        </div>
      </CardText>
      <CardButtons cell={cell} tool={<a href="#terminal">kubectl</a>}>
        <CallsButton cell={cell} />
      </CardButtons>
    </>
  ));
  connectSides();
  connectTyping();
  void whileOpening(
    load('the results', () => import('./connect-results.tsx')).then(({ connectResults }) =>
      connectResults(element),
    ),
  );
  return cell;
}
