/** The `<one-pod-cell>` of "Your cluster". It connects the card to the log, the challenges and the download. */
import { computed, effect } from '@preact/signals';
import { render, type VNode } from 'preact';
import { challenges } from '../../../../content/cells/small/challenges/texts.ts';
import { challengeKey } from '../../../explain/course.ts';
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
import { ChallengeSheet } from './challenge-sheet.tsx';
import { Challenges } from './challenges.tsx';
import { ClusterCell } from './cluster-cell.ts';
import { ClusterPage } from './cluster-page.ts';
import { commandsIn, FIRST_COMMAND } from './cluster-text.ts';
import { RunningCluster } from './running-cluster.tsx';

const part = (selector: string): HTMLElement => document.querySelector(selector) as HTMLElement;

function replace(still: HTMLElement, View: () => VNode | undefined): void {
  still.replaceChildren();
  render(<View />, still);
}

export class ClusterElement extends CellElement {
  declare cell: ClusterCell;

  override connectedCallback(): void {
    super.connectedCallback();
    const { cell } = this;
    connectDivider(part('.divider'));
    connectSides();
    connectTyping();
    followKeyboard();
    connectViews(cell, new ClusterPage(cell, JSON.parse(this.dataset['built'] ?? '')));
    part('#picture').setAttribute('data-ready', '');
    // A first visit has no answers to wait for.
    if (pageProgress().marker.peek().texts.length > 0) void cell.keep();
    void whileReading()
      .then(() => cell.keep())
      .then(() => warmProgram(cell))
      .then(() =>
        Promise.allSettled([
          cell.store.runtimes.warmParser(),
          import('./download.tsx'),
          import('./try-nginx.ts'),
        ]),
      );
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

function connectViews(cell: ClusterCell, page: ClusterPage): void {
  const [own, sheet] = [part('.own-run'), part('.challenge-sheet')];
  const canUndo = computed(() => page.canUndo);
  const hasCommands = computed(() => commandsIn(cell.text.value).some((line) => line !== FIRST_COMMAND));
  const close = (): void => {
    page.backToCommands();
    part('.own-run .scroller').focus();
  };
  replace(own, () => (
    <RunningCluster
      {...page.shown.value}
      canUndo={canUndo.value}
      waitsForRun={cell.origin.value.waitsForRun}
      actions={page}
    />
  ));
  replace(
    sheet,
    () =>
      page.sheet.value && (
        <ChallengeSheet
          sheet={page.sheet.value}
          text={cell.text.value}
          onLine={page.goToLine}
          onClose={close}
        />
      ),
  );
  replace(part('.challenges'), () => (
    <Challenges
      solved={challenges.filter(({ id }) => challengeKey(id) in pageProgress().marker.value.solved)}
      hasCommands={hasCommands.value}
      canRun={!cell.origin.value.waitsForRun}
      actions={page}
    />
  ));
  effect(() => {
    sheet.hidden = !page.sheet.value;
    if (page.sheet.value) sheet.focus();
  });
  effect(() => void (part('#picture').ariaBusy = cell.running.value ? 'true' : null));
}

async function openDownload(cell: ClusterCell): Promise<void> {
  const [loaded] = await Promise.all([
    cell.load('the download', () => import('./download.tsx')),
    cell.keep(),
  ]);
  if (!loaded) return;
  const [dialog, box] = [part('.cluster-download') as HTMLDialogElement, part('.small-download')];
  replace(box, () => (
    <loaded.Download
      text={cell.trustedText}
      sources={cell.sources}
      isForeign={isForeign(cell.origin.value) && !cell.origin.value.waitsForRun}
      lacksLink={cell.origin.value.waitsForRun}
      offered={cell.offered}
      onTake={(tab) => void cell.startTabOver(tab)}
    />
  ));
  // Otherwise, it would try nginx after every key.
  dialog.addEventListener('close', () => render(null, box), { once: true });
  dialog.showModal();
}
