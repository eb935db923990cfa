/** Connects the card of "Your cluster" to the log, the challenges and the download. */

import { effect } from '@preact/signals';
import { render, type VNode } from 'preact';
import { waitUntilReading } from '../../base/dom/first-interaction.ts';
import { followKeyboard } from '../../base/dom/keyboard.ts';
import { whileOpening } from '../../base/dom/opening.ts';
import { load, loadForAction, preload } from '../../base/loading/load.ts';
import { isForeign } from '../../state/saved-work/origin.ts';
import { pageProgress } from '../../state/saved-work/progress.ts';
import { CardButtons, CardText, CardTypeProblem } from '../../widgets/cell/card.tsx';
import { type CellElement, createCell, showCard } from '../../widgets/cell/cell-element.tsx';
import { connectSides } from '../workbench/sides.ts';
import { connectTyping } from '../workbench/typing.ts';
import { ClusterCard } from './cluster-card.ts';
import { connectDivider } from './divider.ts';
import { holdPresses } from './hold-presses.ts';

const part = (selector: string): HTMLElement => document.querySelector(selector) as HTMLElement;

export function connectCluster(): void {
  const element = part('one-pod-cell') as CellElement;
  const card = new ClusterCard((kind) => createCell(element, kind));
  const { cell } = card;
  showCard(element, ({ colors }) => (
    <>
      <CardText cell={cell} colors={colors} noteOn={(tab) => card.labelFor(tab)} />
      <CardTypeProblem cell={cell} />
      <CardButtons cell={cell}>
        <button type="button" onClick={() => void openDownload(card)}>
          Download
        </button>
      </CardButtons>
    </>
  ));
  connectDivider(part('.divider'));
  connectSides();
  connectTyping();
  followKeyboard();
  const views = loadViews(card, element);
  part('#picture').setAttribute('data-ready', '');
  // Only wait for saved work while the page opens if the reader has any.
  if (pageProgress().marker.peek().texts.length > 0)
    void whileOpening(Promise.all([cell.whenOpen(), views]).then(() => cell.runs.settled()));
  void waitUntilReading()
    .then(() => cell.whenOpen())
    .then(() => cell.warmUp())
    .then(() =>
      preload(
        async () => (await import('./download.tsx')).loadZip(),
        () => import('./try-nginx.ts'),
      ),
    );
}

/**
 * Lazily loads the interactive log and challenges. The book's cluster is prerendered, so they aren't needed
 * until the reader uses the page or has saved work.
 */
async function loadViews(card: ClusterCard, element: HTMLElement): Promise<void> {
  const { cell } = card;
  const presses = holdPresses([part('.own-run'), part('.challenges')]);
  const hasWork = new Promise((resolve) =>
    effect(() => {
      if (pageProgress().marker.value.texts.length > 0 || cell.runs.running.value) resolve(undefined);
    }),
  );
  await Promise.race([waitUntilReading(), presses.firstInteraction, hasWork]);
  const views = await load('the cluster', () => import('./cluster-views.tsx'));
  views.connectViews(card, JSON.parse(element.dataset['built'] ?? ''), () => void openDownload(card));
  presses.release();
}

async function openDownload(card: ClusterCard): Promise<void> {
  const { cell } = card;
  const [loaded] = await Promise.all([
    loadForAction('the download', () => import('./download.tsx')),
    cell.whenOpen(),
  ]);
  if (!loaded) return;
  const [dialog, box] = [part('.cluster-download') as HTMLDialogElement, part('.small-download')];
  const Download = (): VNode => (
    <loaded.Download
      text={card.trustedText}
      sources={card.sources}
      isForeign={isForeign(cell.origin.value) && !cell.origin.value.waitsForRun}
      omitsUntrustedCode={cell.origin.value.waitsForRun}
      offered={card.offered}
      onImportAnswer={(tab) => void card.resetTab(tab)}
    />
  );
  render(<Download />, box);
  // Unmount on close, or the hidden dialog would rerun its nginx test after every keystroke.
  dialog.addEventListener('close', () => render(null, box), { once: true });
  dialog.showModal();
}
