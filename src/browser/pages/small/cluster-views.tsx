/** Makes the prerendered log and challenges of the "Your cluster" page interactive. */
import { computed, effect } from '@preact/signals';
import { render, type VNode } from 'preact';
import type { StoreLog } from '../../../compact/driver/store-log.ts';
import { commandsIn } from '../../widgets/cluster/commands-text.ts';
import { ChallengeSheet } from './challenge-sheet.tsx';
import { Challenges } from './challenges.tsx';
import type { ClusterCard } from './cluster-card.ts';
import { ClusterPage } from './cluster-page.ts';
import { FIRST_COMMAND } from './cluster-text.ts';
import { RunningCluster } from './running-cluster.tsx';

const part = (selector: string): HTMLElement => document.querySelector(selector) as HTMLElement;

/**
 * Renders `View` over prerendered HTML. Preact reuses the elements, so the prompt keeps its text and focus.
 */
const renderOver = (prerendered: HTMLElement, View: () => VNode | undefined): void =>
  render(<View />, prerendered);

/** Renders the log, the challenges and their overlay. `built` is the prebuilt log of the book's cluster. */
export function connectViews(card: ClusterCard, built: StoreLog, openDownload: () => void): void {
  const { cell } = card;
  const page = new ClusterPage(card, built);
  const [runPanel, sheet] = [part('.own-run'), part('.challenge-sheet')];
  const canUndo = computed(() => page.canUndo);
  const hasCommands = computed(() => commandsIn(cell.text.value).some((line) => line !== FIRST_COMMAND));
  const close = (): void => {
    page.backToCommands();
    part('.own-run .scroller').focus();
  };
  renderOver(runPanel, () => (
    <RunningCluster
      {...page.shown.value}
      canUndo={canUndo.value}
      waitsForRun={cell.origin.value.waitsForRun}
      actions={page}
    />
  ));
  renderOver(
    sheet,
    () =>
      page.sheet.value && (
        <ChallengeSheet
          sheet={page.sheet.value}
          cell={cell}
          onDownload={openDownload}
          onLine={page.goToLine}
          classButtons={cell.liveClass.value?.buttons}
          onCheck={(challenge) => page.check(challenge)}
          onClose={close}
        />
      ),
  );
  renderOver(part('.challenges'), () => (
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
