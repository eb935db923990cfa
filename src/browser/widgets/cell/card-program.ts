/** Lets a picture draw a card's runs, and its controls edit the card's draft. */
import { batch, effect, untracked } from '@preact/signals';
import {
  createProgramModel,
  type PicturedProgram,
  type ProgramModel,
  watchStore,
} from '../../pictures/close-ups/program-runs.ts';
import type { Cell } from './cell.ts';

export function connectCard(
  cell: Cell,
  model: ProgramModel = createProgramModel(cell.source.key, cell.source.original),
): PicturedProgram {
  const { store, runs } = cell;
  effect(() => {
    const draft = { text: cell.text.value, waitsForRun: cell.origin.value.waitsForRun };
    const isTyped = runs.purpose.value === 'typing';
    untracked(() => model.dispatch({ type: 'drafted', ...draft, isTyped }));
  });
  watchStore(model, store, runs.isBusy);
  const run = async (timeoutMs?: number): Promise<void> => {
    await cell.run({ purpose: 'control', timeoutMs });
    await runs.settled();
  };
  return {
    ...model,
    store,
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
