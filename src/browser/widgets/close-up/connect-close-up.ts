/** Connects a close-up to its step's page: to its program's card, to the text that it follows, and to the header. */
import { computed, signal } from '@preact/signals';
import { needsNode } from '../../../runtime/needs-node.ts';
import { CloseUpState, type StepProgram } from '../../pictures/close-ups/close-up-state.ts';
import { showLive } from '../../pictures/close-ups/live-close-up.tsx';
import { loadCloseUp } from '../../pictures/close-ups/load-close-up.ts';
import type { Scene } from '../../pictures/close-ups/scene.ts';
import { differsOnlyInSettings, settingsIn } from '../../pictures/close-ups/settings.ts';
import type { SharedStep } from '../../pictures/close-ups/share/share-step.ts';
import { TextRun } from '../../pictures/close-ups/text-run.ts';
import { readMarker } from '../../state/saved-work/marker.ts';
import type { Cell } from '../cell/cell.ts';
import type { Notice } from '../cell/notices.tsx';
import { bookRequest } from './book-request.ts';
import { followText } from './follow-text.ts';
import { saveGoals } from './save-goals.ts';
import { shareWithCards } from './share-with-cards.tsx';
import { skipCardWhileMoving } from './skip-card.ts';
import { warmProgram } from './warm-program.ts';
import { connectWhatIfs } from './what-if.ts';

export async function connectCloseUp(
  figure: HTMLElement,
  cell: Cell,
  scene: Scene,
  step: SharedStep,
): Promise<void> {
  const closeUp = await loadCloseUp(figure.dataset['closeUp']);
  if (!closeUp) return;
  const { store } = cell;
  cell.places.value = closeUp.settings;
  const state = new CloseUpState(closeUp, scene, store, programOf(cell, warmProgram(cell)));
  const textRun = new TextRun(state, {
    text: cell.text,
    preview: (text) => store.start(bookRequest(cell.source, text)),
  });
  const reached = saveGoals(figure.dataset['closeUp'] ?? '', state, textRun, cell.isForeign);
  const isGoalHidden = signal(!reached.peek()[0]);
  const showGoal = (): void => void (isGoalHidden.value = false);
  textRun.whose.subscribe((whose) => whose?.kind === 'reader' && showGoal());
  cell.editor.subscribe((editor) => editor && showGoal());
  const playback = showLive(figure, state, {
    text: { whose: textRun.whose, isGoalHidden, reached },
    step,
    showProgram: () => document.getElementById(cell.source.key)?.scrollIntoView({ block: 'center' }),
    openMap: () => {
      store.isMapOpen.value = true;
    },
  });

  followText(playback.show, showGoal);
  connectWhatIfs(textRun, cell);
  offerNewerProgram(cell);
  if (cell.places.peek()?.['busyDay'])
    void import('./busy-day-files.ts').then(({ connectBusyDay }) => connectBusyDay(cell), console.warn);
  shareWithCards(cell, state, playback);
  const card = document.getElementById(cell.source.key);
  if (card) skipCardWhileMoving(card, figure, state.isMoving);
  void showSavedWork(cell);
  reached.subscribe((goals) =>
    document.querySelector('.bar [rel="next"]')?.classList.toggle('earned', goals.includes(true)),
  );

  const prepareEdits = (): void => void Promise.allSettled([cell.keep(), store.runtimes.warmParser()]);
  for (const sign of ['pointerover', 'focusin']) figure.addEventListener(sign, prepareEdits, { once: true });
}

/** Older saved work and links have their settings in constants, where today's controls don't look. */
function offerNewerProgram(cell: Cell): void {
  const { original } = cell.source;
  const hasMore = (one: object, other: object): boolean => Object.keys(one).some((name) => !(name in other));
  const isOlder = computed(() => {
    const [text, places] = [cell.text.value, cell.places.value];
    return hasMore(settingsIn(text), settingsIn(original)) && hasMore(places ?? {}, settingsIn(text, places));
  });
  const offer: Notice = {
    tone: 'plain',
    words:
      'Some of the picture’s controls don’t fit this version of the program. If you switch, yours stays in the history.',
    actions: [{ label: 'Switch to the book’s', press: () => void cell.write(original, 'reset') }],
  };
  isOlder.subscribe(async (is) => {
    cell.notices.show('older', is ? offer : undefined);
    const module = is && (await import('./move-plugin.ts').catch(() => undefined));
    if (!module || !isOlder.peek()) return;
    const moved = (): string | undefined =>
      module.withMovedPlugin(cell.text.peek(), original, cell.places.peek());
    if (moved())
      cell.notices.show('older', {
        tone: 'plain',
        words:
          'The book’s program now tries your plugin on 30 days, with the nodes and Pods of cluster.yaml. If you move over, this version stays in the history.',
        actions: [
          { label: 'Move my function over', press: () => void cell.write(moved() ?? original, 'solution') },
        ],
      });
  });
}

/** The picture shows what the card's text does, also if that text is from an earlier visit. */
async function showSavedWork(cell: Cell): Promise<void> {
  if (!readMarker().texts.includes(cell.source.key)) return;
  await cell.keep();
  const { store, text, source } = cell;
  if (
    text.peek() === source.original ||
    cell.waitsForRun ||
    needsNode(cell.program.files) ||
    store.latest.peek()
  )
    return;
  await (store.hasLeftCluster ? store.open() : cell.run({ trigger: 'typing' }));
}

/** @param warm resolves when a run no longer has to compete with the one that warms the engine */
function programOf(cell: Cell, warm: Promise<void>): StepProgram {
  const { original } = cell.source;
  return {
    original,
    async change(change, reason, shown) {
      await cell.keep();
      // Code from a link only runs when the reader presses Run, so until then a control starts from the picture's program.
      const isUnseen =
        cell.waitsForRun && !differsOnlyInSettings(cell.text.peek(), shown, cell.places.peek());
      const text = change(isUnseen ? shown : cell.text.peek());
      cell.waitsForRun = false;
      if (text !== cell.text.peek()) await cell[reason === 'reset' ? 'write' : 'change'](text, reason);
      cell.cancelRerun();
    },
    run: (timeoutMs) => warm.then(() => cell.run({ trigger: 'control', timeoutMs })),
  };
}
