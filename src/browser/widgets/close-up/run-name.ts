/** Names the run that a step's picture shows, and picks the way back from it. */
import type { Label } from '../../pictures/close-ups/close-up-state.ts';
import { ENDING } from '../../pictures/close-ups/shown-run.ts';
import type { StepRuns } from '../../pictures/close-ups/step-runs.ts';
import { BOOK_RUN } from '../../pictures/close-ups/step-top.tsx';
import type { Cell } from '../cell/cell.ts';
import { isForeign } from '../cell/origin.ts';
import { changedLines, fileNameOf, tabsOf } from '../cell/source.ts';

export function nameOfRun(runs: StepRuns, cell: Cell): Label {
  const [{ part, isUnrelated }, state, whatIf] = [runs.shown.value, runs.state.value, runs.whatIf.value];
  if (isUnrelated) return { words: 'The picture isn’t about this part of the page.' };
  if (state.label.value) return state.label.value;
  const isChanged = state.program.value !== state.original;
  if (part.kind === 'more')
    return { words: `Showing ${isChanged ? 'your edited ' : ''}${fileNameOf(part.key)}.` };
  if (part.kind === 'card') return nameOfCardsRun(cell, state.program.value, state.hasRun.value);
  if (part.key === ENDING.key && runs.card.program.value !== runs.card.original)
    return { words: 'Showing the book’s run. Yours is in the card.' };

  const base = whatIf ? `“${whatIf.button}”` : 'the text’s run';
  if (isChanged)
    return {
      words: `Showing ${base}, with your settings.`,
      action: { label: 'Reset', press: () => void runs.reset() },
    };
  const action = runs.isDropped.value
    ? { label: 'Undo reset', press: () => void runs.undoReset() }
    : undefined;
  return whatIf || action ? { words: `Showing ${base}.`, action } : BOOK_RUN;
}

function nameOfCardsRun(cell: Cell, drawn: string, hasRun: boolean): Label {
  const { original } = cell.source;
  const label = cell.resetLabel;
  const action =
    label && !isForeign(cell.origin.value) ? { label, press: () => void cell.reset() } : undefined;
  if (drawn === original && cell.text.value !== original && cell.origin.value.waitsForRun)
    return { words: 'Showing the book’s run. Press Run to see the card’s.' };
  if (drawn === original && hasRun && cell.seed.value !== undefined)
    return { words: `Showing the book’s program with seed ${cell.seed.value}.`, action };
  if (drawn === original) return action ? { words: 'Showing the book’s program.', action } : BOOK_RUN;
  return {
    words: isForeign(cell.origin.value) ? 'Showing the code in the card.' : 'Showing your changes.',
    action,
  };
}

/** The lines that differ between the book's files and this text, as in a diff. */
export function changesIn({ source }: Cell, text: string): string {
  const [book, changed] = [tabsOf(source, source.original), tabsOf(source, text)];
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
