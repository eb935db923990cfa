/** A workbench's `<one-pod-cell>`. It has a card's code and buttons, and its results are in views of their own. */
import type { VNode } from 'preact';
import { CardButtons, CardText } from '../../widgets/cell/card.tsx';
import { CellElement } from '../../widgets/cell/cell-element.tsx';
import type { Colors } from '../../widgets/cell/code-lines.tsx';
import { connectDivider } from './divider.ts';
import { takeClusters } from './files/own-cluster.ts';
import { forLargeCluster } from './large-cluster.ts';
import { connectSides } from './sides.ts';
import { Starters } from './starters.tsx';
import { connectTyping } from './typing.ts';

export class WorkbenchElement extends CellElement {
  override connectedCallback(): void {
    super.connectedCallback();
    takeClusters(this.cell);
    this.cell.amendRun = (request) => forLargeCluster(this.cell, request);
    connectDivider(this.querySelector('.divider') as HTMLElement);
    connectSides();
    connectTyping();
    void this.cell.load('the results', async () =>
      (await import('./connect-results.tsx')).connectResults(this),
    );
  }

  protected override view(colors: Colors): VNode {
    return (
      <>
        <CardText cell={this.cell} colors={colors}>
          <Starters cell={this.cell} />
        </CardText>
        <CardButtons cell={this.cell}>
          <a class="reference" href="#terminal">
            kubectl
          </a>
        </CardButtons>
      </>
    );
  }
}
