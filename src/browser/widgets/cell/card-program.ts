/** Lets a picture draw a card's runs, and its controls edit the card's draft. */
import { batch } from '@preact/signals';
import type { PicturedProgram } from '../../pictures/close-ups/program-runs.ts';
import type { Cell } from './cell.ts';

export function connectCard(cell: Cell): PicturedProgram {
  const { state, store, runs } = cell;
  const run = async (timeoutMs?: number): Promise<void> => {
    await cell.run({ purpose: 'control', timeoutMs });
    await runs.settled();
  };
  return {
    state,
    store,
    waitsForRun: () => cell.origin.value.waitsForRun,
    isTyped: () => runs.purpose.value === 'typing',
    run,
    async edit(change, isReset) {
      await cell.whenOpen();
      // The run starts in the same batch, so it takes the place of the one that follows typing.
      await batch(() => {
        const text = change(cell.text.peek());
        if (isReset) cell.replace('reset', text);
        else if (text !== cell.text.peek()) {
          cell.openChangedFile(text);
          cell.write(text);
        }
        return run();
      });
    },
  };
}
