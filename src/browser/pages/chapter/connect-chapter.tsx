/** Connects a chapter's card, picture, log and buttons. The build has drawn them all (components/ChapterCard.astro). */
import { batch, computed, effect } from '@preact/signals';
import { render, type VNode } from 'preact';
import type { ChapterFile, ClusterChapter } from '../../../explain/chapters/chapters.ts';
import { CRASH_COMMANDS, countDoneTasks } from '../../../explain/chapters/tasks.ts';
import { waitUntilReading } from '../../base/dom/first-interaction.ts';
import { followKeyboard } from '../../base/dom/keyboard.ts';
import { whileOpening } from '../../base/dom/opening.ts';
import { SideSwitch } from '../../base/dom/side-switch.tsx';
import { useDelayedFlag } from '../../base/dom/use-delayed-flag.ts';
import { readMarker } from '../../state/saved-work/marker.ts';
import { CardButtons, CardText, CardTypeProblem } from '../../widgets/cell/card.tsx';
import { CellElement, cellOf } from '../../widgets/cell/cell-element.tsx';
import { pinPicture } from '../../widgets/close-up/pinned.ts';
import { warmProgram } from '../../widgets/close-up/warm-program.ts';
import { connectAddButton } from './add-file.ts';
import { announceRuns } from './announce-runs.ts';
import { ChapterCard } from './chapter-card.ts';
import { ChapterPicture } from './chapter-picture.tsx';
import { ChapterPlayback } from './chapter-playback.ts';
import { ChapterResult } from './chapter-result.tsx';
import { type BuiltLogs, ChapterRuns, type ShownRun } from './chapter-runs.ts';
import { ChapterTerminal } from './chapter-terminal.tsx';

/** What the build puts into the card's `data-chapter`. */
export interface BuiltChapter extends BuiltLogs {
  readonly chapter: ClusterChapter;
  /** A sentence for each of the chapter's tasks, shown once a run has done it. */
  readonly outcomes: readonly string[];
}

const SLOW_RUN_MS = 400;

const part = <Part extends HTMLElement>(selector: string): Part => document.querySelector(selector) as Part;

export function connectChapter(): void {
  const element = part<CellElement>('one-pod-cell[data-chapter]');
  const built: BuiltChapter = JSON.parse(element.dataset['chapter'] ?? '');
  const { chapter } = built;
  const cell = cellOf(element);
  const card = new ChapterCard(cell, chapter);
  const runs = new ChapterRuns(card, built);
  const playback = new ChapterPlayback(computed(() => runs.shown.value.log));
  const outcome = computed(() => {
    const { log, isOld, error } = runs.own.value;
    return isOld || error ? undefined : built.outcomes[countDoneTasks(chapter, log) - 1];
  });
  const showCode = pinPicture(part('.close-up-place'), element, cell.store);

  const showOwnRun = (): void =>
    batch(() => {
      runs.isAdded.value = true;
      runs.showsEdited.value = true;
    });
  const changeCommands = (change: (typed: string[]) => string[]): void => {
    playback.expectCommands();
    void card.changeCommands(change);
  };
  const openFile = (file: ChapterFile): void => {
    cell.tabs.pick(file);
    element.querySelector<HTMLElement>(`[data-tab="${file}"]`)?.focus({ preventScroll: true });
    element.scrollIntoView({ block: 'start', behavior: 'instant' });
    showCode();
  };

  /** Returns the shown run. It's marked as outdated if the next one takes a while, as on a slow connection. */
  const useShownRun = (): ShownRun => {
    const isSlow = useDelayedFlag(cell.runs.running.value !== undefined, SLOW_RUN_MS);
    return isSlow ? { ...runs.shown.value, isOld: true, isStarting: true } : runs.shown.value;
  };
  const Result = (): VNode => <ChapterResult cell={cell} run={runs.own.value} outcome={outcome.value} />;
  cell.extensions.add({
    view: (colors) => (
      <>
        <CardText cell={cell} colors={colors} />
        <Result />
        <CardButtons cell={cell} />
        <CardTypeProblem cell={cell} />
      </>
    ),
  });
  customElements.define('one-pod-cell', CellElement);
  const Picture = (): VNode => (
    <ChapterPicture chapter={chapter} run={useShownRun()} playback={playback} onOpenFile={openFile}>
      {runs.hasSides.value && (
        <SideSwitch
          showsEdited={runs.showsEdited.value}
          choose={(isEdited) => (runs.showsEdited.value = isEdited)}
        />
      )}
      <button
        type="button"
        class="tool"
        onClick={() => (playback.clock.isPlaying.value ? playback.select() : playback.play())}
      >
        {playback.clock.isPlaying.value ? 'Skip' : 'Replay'}
      </button>
    </ChapterPicture>
  );
  const Terminal = (): VNode => (
    <ChapterTerminal
      chapter={chapter}
      run={useShownRun()}
      playback={playback}
      onCommands={cell.origin.value.waitsForRun ? undefined : changeCommands}
    />
  );
  for (const [View, place] of [
    [Picture, part('#picture')],
    [Terminal, part('#log')],
  ] as const) {
    place.replaceChildren();
    render(<View />, place);
  }

  const [add, warmUp, crash] = ['add', 'warm-up', 'crash'].map((action) =>
    document.querySelector<HTMLButtonElement>(`[data-action="${action}"]`),
  );
  if (add) connectAddButton(add, runs.isAdded, () => playback.autoplay(0));
  warmUp?.addEventListener('click', async () => {
    if (outcome.peek()) return;
    await card.makeWarmUp();
    // The button can be at the bottom of the window, with the changed lines out of view.
    element.scrollIntoView({ block: 'start' });
  });
  effect(() => {
    warmUp?.setAttribute('aria-disabled', `${outcome.value !== undefined}`);
    warmUp?.replaceChildren(outcome.value ? '✓ Done' : 'Make this change');
  });
  crash?.addEventListener('click', () => {
    runs.isAdded.value = true;
    changeCommands((typed) => [...typed, ...CRASH_COMMANDS]);
  });
  for (const button of [add, warmUp, crash]) button?.removeAttribute('disabled');
  for (const type of ['click', 'keydown', 'input'])
    element.addEventListener(type, showOwnRun, { capture: true });
  addEventListener('projected', showOwnRun);

  announceRuns(runs.shown, outcome);
  followKeyboard();
  cell.runs.running.subscribe((running) => (part('#picture').ariaBusy = running ? 'true' : null));
  part('#picture').setAttribute('data-ready', '');
  if (readMarker().texts.includes(cell.source.key))
    void whileOpening(cell.loadSavedDraft().then(() => cell.runs.settled()));
  void waitUntilReading()
    .then(() => cell.loadSavedDraft())
    .then(() => warmProgram(cell));
}
