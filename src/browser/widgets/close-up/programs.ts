/** A card as the program of a picture, whose controls edit its text. */
import type { StepProgram } from '../../pictures/close-ups/close-up-state.ts';
import { differsOnlyInSettings } from '../../pictures/close-ups/settings.ts';
import type { Cell } from '../cell/cell.ts';

/** @param warm resolves when a run no longer has to compete with the one that warms the engine */
export function programOf(cell: Cell, warm: Promise<void>): StepProgram {
  return {
    original: cell.source.original,
    async change(change, reason, shown) {
      await cell.keep();
      // Code from a link only runs when the reader presses Run, so until then a control starts from the picture's program.
      const isUnseen =
        cell.origin.peek().waitsForRun && !differsOnlyInSettings(cell.text.peek(), shown, cell.places);
      const text = change(isUnseen ? shown : cell.text.peek());
      // That replaces a saved text, so the card offers Undo.
      const why =
        isUnseen && reason !== 'reset' && cell.origin.peek().kind === 'outside' ? 'restored' : reason;
      if (text !== cell.text.peek()) await cell[reason === 'reset' ? 'write' : 'change'](text, why);
      if (text === cell.text.peek()) cell.draft.allowRuns();
      cell.runs.cancelRerun();
    },
    run: (timeoutMs) => warm.then(() => cell.run({ trigger: 'control', timeoutMs })),
  };
}
