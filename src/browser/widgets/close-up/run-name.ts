/** Builds the label above a step's picture, such as "Your nginx", and its button or switch. */

import { bookRunName, whatIfName } from '../../base/words/run-names.ts';
import type { CloseUpState } from '../../pictures/close-ups/close-up-state.ts';
import { readSettings } from '../../pictures/close-ups/settings.ts';
import type { RunName } from '../../pictures/close-ups/step-top.tsx';
import { isForeign } from '../../state/saved-work/origin.ts';
import type { Cell } from '../cell/cell.ts';
import { changedLines, tabsOf } from '../cell/source.ts';
import type { StepRuns } from './step-runs.ts';

export function nameOfRun({ part, copy, card }: StepRuns, cell: Cell): RunName {
  const book = bookRunName(card.closeUp);
  if (!copy.value) {
    const name = card.label.value ?? nameOfCardsRun(cell, book, card);
    return { ...name, sides: buildSideSwitch(cell, card) };
  }
  const { state, button } = copy.value;
  const changed =
    state.label.value ??
    (state.program.value === state.original
      ? undefined
      : { text: 'Showing your settings.', action: { label: 'Reset', press: () => state.reset() } });
  if (changed)
    return button ? { ...changed, text: `${whatIfName(button)} ${changed.text}`, of: 'what-if' } : changed;
  if (part.value === '#ending' && card.program.value !== card.original)
    return { text: `${book}, without your changes in the card`, of: 'book' };
  const dropped = state.dropped?.value;
  const action = dropped
    ? { label: 'Undo reset', press: () => state.set(readSettings(dropped, card.closeUp.settings)) }
    : undefined;
  return button ? { text: whatIfName(button), of: 'what-if', action } : { text: book, of: 'book', action };
}

function nameOfCardsRun(cell: Cell, book: string, { program, hasRun, isOld }: CloseUpState): RunName {
  const { original } = cell.source;
  const [origin, drawn] = [cell.origin.value, program.value];
  if (drawn !== original && isOld.value)
    return { text: 'Showing an earlier run. Press Run to see the card’s.' };
  if (drawn !== original) return { text: isForeign(origin) ? 'Showing the code in the card.' : '' };
  if (isOld.value) return { text: `${book}. Press Run to see the card’s program.` };
  if (hasRun.value && cell.runs.seed.value !== undefined)
    return { text: `${book}, with seed ${cell.runs.seed.value}` };
  return { text: book, of: 'book' };
}

function buildSideSwitch({ state, store, origin }: Cell, card: CloseUpState): RunName['sides'] {
  const showsEdited = !card.showsOriginal.value;
  if (showsEdited && (card.program.value === card.original || origin.value.waitsForRun)) return undefined;
  const showOriginal = async (): Promise<void> => {
    // The store can only compare its current run, which may be another card's.
    if (!store.runOf(state)?.cell?.original) await card.run();
    if (await store.compare()) store.side.value = 'without';
  };
  return { showsEdited, choose: (isEdited) => (isEdited ? (store.side.value = 'yours') : showOriginal()) };
}

/**
 * Returns a diff of the lines that the current what-if changes. Returns undefined except in projector mode.
 */
export function formatWhatIfDiff({ isProjected, copy }: StepRuns, { source }: Cell): string | undefined {
  if (!isProjected.value || !copy.value?.button) return undefined;
  const [book, changed] = [tabsOf(source, source.original), tabsOf(source, copy.value.state.program.value)];
  return Object.entries(changed)
    .flatMap(([file, after]) => {
      const before = book[file] ?? '';
      const only = (sign: string, one: string, other: string): string[] =>
        changedLines(other, one).map((line) => `${sign} ${one.split('\n')[line - 1]}`);
      const lines = [...only('−', before, after), ...only('+', after, before)];
      return lines.length > 0 ? [file, ...lines] : [];
    })
    .join('\n');
}
