/** Connects a puzzle's page (components/Puzzle.astro) to its card's runs. */

import { computed, effect, signal } from '@preact/signals';
import { cutToOpening } from '../../../explain/first-day/opening-commands.ts';
import type { Progress } from '../../../explain/first-day/progress.ts';
import { puzzleKey, puzzles } from '../../../explain/first-day/puzzles.ts';
import { announce } from '../../base/dom/announce.ts';
import { load } from '../../base/loading/load.ts';
import { APPROVED } from '../../state/run/run.ts';
import { readMarker } from '../../state/saved-work/marker.ts';
import { notePuzzleOpened } from '../../state/saved-work/note-progress.ts';
import { noteUsedSolution } from '../../state/saved-work/used-solutions.ts';
import type { CellElement } from '../../widgets/cell/cell-element.tsx';
import { loadEditedResult } from '../../widgets/cell/explain.ts';
import { buildCardProgram } from '../../widgets/cell/source.ts';
import { showOutcome } from '../../widgets/player/show-outcome.tsx';
import type { TerminalElement } from '../../widgets/terminal/terminal-element.tsx';
import { connectPictureButtons } from './open-picture.ts';
import { CLUSTER, livePuzzle } from './puzzle-card.tsx';
import { PuzzleState } from './puzzle-state.ts';
import { PuzzleVerdict, spokenTextOf } from './puzzle-views.tsx';

export async function connectPuzzle(): Promise<void> {
  await Promise.all(
    ['one-pod-cell', 'one-pod-column', 'one-pod-terminal'].map((name) => customElements.whenDefined(name)),
  );
  const find = (selector: string) => document.querySelector(selector) as HTMLElement;
  const { cell } = find('one-pod-cell') as CellElement;
  const section = find('#puzzle');
  const bookStart = cell.source.staticText ?? '';
  const state = new PuzzleState(cell, Number(section.dataset['index']), bookStart);
  notePuzzleOpened(state.puzzle.id);

  const verdict = <PuzzleVerdict state={state} explanation={find('.explanation').innerHTML} />;
  livePuzzle.value = { verdict, start: state.start };
  cell.store.setClusterSource({
    async firstRun() {
      await cell.whenOpen();
      // A command mustn't run someone else's code before the reader has pressed Run.
      const text = cell.origin.peek().waitsForRun ? bookStart : cell.text.peek();
      const program = buildCardProgram(cell.source, text);
      return { program, purpose: 'page', origin: APPROVED, ...CLUSTER };
    },
    canRestore: async () => false,
  });

  warnAfterReset(state);
  connectPictureButtons(section, state);
  find('.hint .hint').addEventListener('toggle', () => noteUsedSolution(puzzleKey(state.puzzle)));
  // Orca's arrow keys don't leave a hint's button, so they can't reach its text.
  for (const hint of section.querySelectorAll<HTMLDetailsElement>('.hint'))
    hint.addEventListener('toggle', () => hint.open && announce(spokenTextOf(hint.querySelector('div'))));
  const hasOpenedHint = signal(false);
  find('.hint').addEventListener('toggle', () => (hasOpenedHint.value = true));
  // Until the reader has looked for the fault, the track and the map would find it for them.
  const showsFault = computed(() => hasOpenedHint.value || !!cell.store.answer.value || state.isSolved.value);
  effect(() => showProgress(section, state.progress.value, showsFault.value));
  showOutcome(find('#run-map .player-place'), cell.store, (run) =>
    showsFault.value ? run : cutToOpening(run),
  );
  state.isSolved.subscribe((isSolved) => {
    section.toggleAttribute('data-solved', isSolved);
    find('.afterward').toggleAttribute('open', isSolved);
    // The day's replay comes before the page after the last puzzle.
    const isLast = state.index === puzzles.length - 1;
    find('#puzzle > .onward a').classList.toggle('main-button', isSolved && !isLast);
    find('.bar [rel="next"]').classList.toggle('earned', isSolved && !isLast);
  });

  void (find('one-pod-terminal') as TerminalElement).load().then(({ log }) => state.showPreview(log));
  await state.opened;
  // A permalink's code and moment wait for Run.
  if (!/^#v\d+\./.test(location.hash)) await cell.run({ purpose: 'page' });
  // That module docks the result, so that the verdict stays in view.
  await load('the output', loadEditedResult);
}

/** Says that Reset has taken more than this puzzle's repair, until the reader edits a replaced file. */
function warnAfterReset({ cell, index, progress }: PuzzleState): void {
  const message = 'Reset has also removed your repairs for later puzzles. You can undo that, next to Run.';
  const hasLaterRepairs = (): boolean =>
    (progress.value?.passed ?? 0) > index + 1 ||
    puzzles.slice(index + 1).some((later) => puzzleKey(later) in readMarker().solved);
  const wasReset = computed(
    () => cell.draft.replacement?.name === 'reset' && !cell.draft.replacement.isEditedSince,
  );
  wasReset.subscribe((isReset) =>
    cell.notices.show('reset', isReset && hasLaterRepairs() ? { tone: 'warning', message } : undefined),
  );
}

/** Fills in the stations. A broken file leaves them as they were. */
function showProgress(section: HTMLElement, progress: Progress | undefined, showsFault: boolean): void {
  const stations = section.querySelector('.stations') as HTMLElement;
  stations.toggleAttribute('data-outdated', !progress || !!progress.mistake);
  if (!progress || progress.mistake) return;
  const { passed, nearMiss } = progress;
  // Once the Pod is stored, its status alone doesn't say where it's stuck.
  const isProven =
    showsFault || !!nearMiss || passed <= puzzles.findIndex(({ station }) => station === 'Stored');
  for (const [at, link] of stations.querySelectorAll('a').entries()) {
    const here = nearMiss ? 'not quite' : 'stuck';
    const state = at < passed ? 'passed' : at === passed && isProven ? here : 'not reached';
    link.ariaLabel = `${link.textContent}: ${state}`;
    link.firstElementChild?.setAttribute('data-state', state);
  }
}
