/** Draws a chapter's picture and terminal from the page's model. */
import { computed, type ReadonlySignal, signal } from '@preact/signals';
import { render, type VNode } from 'preact';
import type { ChapterFile } from '../../../explain/chapters/chapters.ts';
import { announce } from '../../base/dom/announce.ts';
import { narrow } from '../../base/dom/narrow.ts';
import { SideSwitch } from '../../base/dom/side-switch.tsx';
import { useDelayedFlag } from '../../base/dom/use-delayed-flag.ts';
import { loadForAction } from '../../base/loading/load.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import { RuntimeStatus } from '../../widgets/cluster/runtime-status.tsx';
import { loadExplainer } from './card-run.ts';
import { ChapterPicture } from './chapter-picture.tsx';
import type { ChapterPlayback } from './chapter-playback.ts';
import { ChapterTerminal } from './chapter-terminal.tsx';
import { readGuessResult } from './choose-run.ts';
import type { PageModel } from './page-model.ts';
import { recordedPodOf } from './page-state.ts';
import type { PicturedRun } from './pictured-run.ts';
import type { TextCommands } from './text-commands.ts';

const SLOW_RUN_MS = 400;

interface Actions {
  openFile(file: ChapterFile): void;
  changeCommands(change: (typed: string[]) => string[]): void;
}

export function drawChapter(
  model: PageModel,
  cell: Cell,
  playback: ChapterPlayback,
  inText: TextCommands,
  actions: Actions,
): void {
  const { chapter } = model.book;
  const isNarrow = signal(narrow.matches);
  narrow.addEventListener('change', () => (isNarrow.value = narrow.matches));
  const { answers } = inText;
  const recordedPod = computed(() =>
    isNarrow.value || answers.value.at(-1)?.printed.includes('\n')
      ? undefined
      : recordedPodOf(model.state.value, playback.current.value),
  );
  computed(() => answers.value.at(-1)?.printed).subscribe((output) => output && announce(output));
  const [hasClock, showsEdited, finished, cardLog] = [
    model.select((state) => state.picked.hasClock),
    model.select((state) => state.showsEdited),
    model.select((state) => state.runs),
    model.select((state) => state.runs.card.own.log),
  ];

  const openFullCluster = async (command: string): Promise<void> =>
    (await loadForAction('the full cluster', loadExplainer))?.openFullCluster(
      cell,
      finished.peek().card.own,
      command,
    );

  /** Offers the compact run next to the full cluster's, or else the book's run, if the reader's differs from it. */
  const Sides = (): VNode | false => {
    const [{ kind, full, isCompactSide }, { card, guess }] = [model.shown.value, finished.value];
    const choose = (showsEdited: boolean): void => model.dispatch({ type: 'chose a side', showsEdited });
    if (full || isCompactSide)
      return (
        <SideSwitch label="On the full cluster" otherLabel="Compact" showsEdited={!!full} choose={choose} />
      );
    // Chapter 5's last passage shows the card's run, too, but can't switch to the book's.
    const file = kind === 'card' && !model.section.value.stop ? card.differingFile : undefined;
    const isGuessOff =
      kind === 'guess' && (!showsEdited.value || readGuessResult(model.book, guess)?.agrees === false);
    return (
      (file !== undefined || isGuessOff) && (
        <SideSwitch
          label={file && file !== chapter.file ? `Edited ${file}` : 'Edited'}
          showsEdited={showsEdited.value}
          choose={choose}
        />
      )
    );
  };
  const Picture = (): VNode => (
    <ChapterPicture
      {...{ chapter, playback }}
      run={useRunOrPlaceholder(cell, model.shown)}
      recordedPod={recordedPod.value}
      onOpenFile={actions.openFile}
    >
      <Sides />
      {model.shown.value.failure && (
        <button type="button" class="plain-button" onClick={() => cell.store.service.retry()}>
          Try again
        </button>
      )}
    </ChapterPicture>
  );
  const Terminal = (): VNode => (
    <>
      <ChapterTerminal
        {...{ chapter, playback }}
        run={useRunOrPlaceholder(cell, model.shown)}
        cardLog={model.commandTarget.value === 'card' ? cardLog.value : model.shown.value.log}
        answers={answers.value}
        onRead={(lines) => inText.type(lines, playback.isLed.peek() ? undefined : playback.current.peek())}
        hasClock={hasClock.value}
        onOpenFullCluster={(command) => void openFullCluster(command)}
        recordedPod={recordedPod.value}
        onChoosePod={(pod) => model.dispatch({ type: 'picked', picked: { pod } })}
        onCommands={cell.origin.value.waitsForRun ? undefined : actions.changeCommands}
      />
      <RuntimeStatus cell={cell} run={model.shown.value} />
    </>
  );
  for (const [View, id] of [
    [Picture, 'picture'],
    [Terminal, 'log'],
  ] as const) {
    const place = document.getElementById(id) as HTMLElement;
    place.replaceChildren();
    render(<View />, place);
  }
}

/** Returns the pictured run. It's marked as outdated if the next one takes a while, as on a slow connection. */
function useRunOrPlaceholder({ runs }: Cell, shown: ReadonlySignal<PicturedRun>): PicturedRun {
  const isSlow = useDelayedFlag(runs.running.value !== undefined, SLOW_RUN_MS);
  return isSlow && shown.value.kind === 'card'
    ? { ...shown.value, isOld: true, isStarting: true }
    : shown.value;
}
