/** Makes the log and the challenges of "Your cluster" live. */
import { computed, effect } from '@preact/signals';
import { render, type VNode } from 'preact';
import type { StoreLog } from '../../../../content/cells/small/driver/store-log.ts';
import { ChallengeSheet } from './challenge-sheet.tsx';
import { Challenges } from './challenges.tsx';
import type { ClusterCard } from './cluster-card.ts';
import { ClusterPage } from './cluster-page.ts';
import { commandsIn, FIRST_COMMAND } from './cluster-text.ts';
import { RunningCluster } from './running-cluster.tsx';

const part = (selector: string): HTMLElement => document.querySelector(selector) as HTMLElement;

/** Preact reuses the build's elements, so the prompt keeps its text and the focus. */
const takeOver = (still: HTMLElement, View: () => VNode | undefined): void => render(<View />, still);

/** @param built the log of the book's text */
export function connectViews(card: ClusterCard, built: StoreLog, openDownload: () => void): void {
  const { cell } = card;
  const page = new ClusterPage(card, built);
  const [own, sheet] = [part('.own-run'), part('.challenge-sheet')];
  const canUndo = computed(() => page.canUndo);
  const hasCommands = computed(() => commandsIn(cell.text.value).some((line) => line !== FIRST_COMMAND));
  const close = (): void => {
    page.backToCommands();
    part('.own-run .scroller').focus();
  };
  takeOver(own, () => (
    <RunningCluster
      {...page.shown.value}
      canUndo={canUndo.value}
      waitsForRun={cell.origin.value.waitsForRun}
      actions={page}
    />
  ));
  takeOver(
    sheet,
    () =>
      page.sheet.value && (
        <ChallengeSheet
          sheet={page.sheet.value}
          cell={cell}
          onDownload={openDownload}
          onLine={page.goToLine}
          classButtons={cell.extensions.get('classButtons')}
          onClose={close}
        />
      ),
  );
  takeOver(part('.challenges'), () => (
    <Challenges
      solved={page.solved.value}
      failing={page.failing.value}
      hasCommands={hasCommands.value}
      canRun={!cell.origin.value.waitsForRun}
      actions={page}
    />
  ));
  effect(() => {
    sheet.hidden = !page.sheet.value;
    if (page.sheet.value) sheet.focus();
  });
  effect(() => void (part('#picture').ariaBusy = cell.runs.running.value ? 'true' : null));
}
