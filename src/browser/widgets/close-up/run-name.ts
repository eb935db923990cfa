/** Names the run that a step's picture shows, and picks the way back from it. The run that the text describes needs no name. */
import type { Label } from '../../pictures/close-ups/close-up-state.ts';
import type { StepRuns } from '../../pictures/close-ups/step-runs.ts';
import type { Cell } from '../cell/cell.ts';
import { isForeign } from '../cell/origin.ts';
import { changedLines, tabsOf } from '../cell/source.ts';

export function nameOfRun(runs: StepRuns, cell: Cell): Label | undefined {
  const [part, state, whatIf] = [runs.part.value, runs.state.value, runs.whatIf.value];
  if (state.label.value) return state.label.value;
  if (part === 'card') return nameOfCardsRun(cell, state.program.value, state.hasRun.value);
  if (part === '#ending' && runs.card.program.value !== runs.card.original)
    return { words: 'Showing the book’s run. Yours is in the card.' };

  const base = whatIf ? `“${whatIf.button}”` : 'the text’s run';
  if (state.program.value !== state.original)
    return {
      words: `Showing ${base}, with your settings.`,
      action: { label: 'Reset', press: () => runs.reset() },
    };
  if (runs.canUndoReset.value)
    return { words: `Showing ${base}.`, action: { label: 'Undo reset', press: () => runs.undoReset() } };
  return whatIf && { words: `Showing ${base}.` };
}

function nameOfCardsRun(cell: Cell, drawn: string, hasRun: boolean): Label | undefined {
  const { original } = cell.source;
  const label = cell.resetLabel;
  const action =
    label && !isForeign(cell.origin.value) ? { label, press: () => void cell.reset() } : undefined;
  if (drawn === original && cell.text.value !== original && cell.origin.value.waitsForRun)
    return { words: 'Showing the book’s run. Press Run to see the card’s.' };
  if (drawn === original && hasRun && cell.seed.value !== undefined)
    return { words: `Showing the book’s program with seed ${cell.seed.value}.`, action };
  if (drawn === original) return action ? { words: 'Showing the book’s program.', action } : undefined;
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
