/** The `<one-pod-cell>` of "Your cluster". It connects the card to the log, the challenges and the download. */
import { effect } from '@preact/signals';
import { render, type VNode } from 'preact';
import { whileReading } from '../../base/dom/first-interaction.ts';
import { followKeyboard } from '../../base/dom/keyboard.ts';
import { storeOf } from '../../state/run/store-of.ts';
import { pageProgress } from '../../state/saved-work/progress.ts';
import { CardButtons, CardText, TypeProblem } from '../../widgets/cell/card.tsx';
import { CellElement } from '../../widgets/cell/cell-element.tsx';
import type { Colors } from '../../widgets/cell/code-lines.tsx';
import { isForeign } from '../../widgets/cell/origin.ts';
import { runCell } from '../../widgets/cell/run-cell.ts';
import type { CellSource } from '../../widgets/cell/source.ts';
import { warmProgram } from '../../widgets/close-up/warm-program.ts';
import { connectDivider } from '../workbench/divider.ts';
import { connectSides } from '../workbench/sides.ts';
import { connectTyping } from '../workbench/typing.ts';
import { ClusterCell } from './cluster-cell.ts';
import { holdPresses } from './hold-presses.ts';

const part = (selector: string): HTMLElement => document.querySelector(selector) as HTMLElement;

export class ClusterElement extends CellElement {
  declare cell: ClusterCell;

  override connectedCallback(): void {
    super.connectedCallback();
    const { cell } = this;
    connectDivider(part('.divider'));
    connectSides();
    connectTyping();
    followKeyboard();
    void this.#connectViews();
    part('#picture').setAttribute('data-ready', '');
    // A first visit has no answers to wait for.
    if (pageProgress().marker.peek().texts.length > 0) void cell.keep();
    void whileReading()
      .then(() => cell.keep())
      .then(() => warmProgram(cell))
      .then(() =>
        Promise.allSettled([
          cell.store.runtimes.warmParser(),
          import('./download.tsx').then(({ loadZip }) => loadZip()),
          import('./try-nginx.ts'),
        ]),
      );
  }

  /** The build has drawn the book's cluster, so the views only load once something may change. */
  async #connectViews(): Promise<void> {
    const { cell } = this;
    const presses = holdPresses([part('.own-run'), part('.challenges')]);
    const hasWork = new Promise((resolve) =>
      effect(() => {
        if (cell.saved.value || cell.running.value) resolve(undefined);
      }),
    );
    await Promise.race([whileReading(), presses.isWanted, hasWork]);
    const views = await cell.load('the cluster', () => import('./cluster-views.tsx'));
    if (!views) return;
    views.connectViews(cell, JSON.parse(this.dataset['built'] ?? ''), () => void openDownload(cell));
    presses.release();
  }

  protected override createCell(source: CellSource): ClusterCell {
    return new ClusterCell(source, storeOf(this), runCell);
  }

  protected override view(colors: Colors): VNode {
    return (
      <>
        <CardText cell={this.cell} colors={colors} />
        <TypeProblem cell={this.cell} />
        <CardButtons cell={this.cell}>
          <button type="button" onClick={() => void openDownload(this.cell)}>
            Download
          </button>
        </CardButtons>
      </>
    );
  }
}

async function openDownload(cell: ClusterCell): Promise<void> {
  const [loaded] = await Promise.all([
    cell.load('the download', () => import('./download.tsx')),
    cell.keep(),
  ]);
  if (!loaded) return;
  const [dialog, box] = [part('.cluster-download') as HTMLDialogElement, part('.small-download')];
  const Download = (): VNode => (
    <loaded.Download
      text={cell.trustedText}
      sources={cell.sources}
      isForeign={isForeign(cell.origin.value) && !cell.origin.value.waitsForRun}
      lacksLink={cell.origin.value.waitsForRun}
      offered={cell.offered}
      onTake={(tab) => void cell.startTabOver(tab)}
    />
  );
  render(<Download />, box);
  // Otherwise, it would try nginx after every key.
  dialog.addEventListener('close', () => render(null, box), { once: true });
  dialog.showModal();
}
