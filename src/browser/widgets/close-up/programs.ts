/** A card as the program of a picture, whose controls edit its text. */

import { computed } from '@preact/signals';
import type { StepProgram } from '../../pictures/close-ups/close-up-state.ts';
import type { Cell } from '../cell/cell.ts';

/** @param warm resolves when a run no longer has to compete with the one that warms the engine */
export function programOf(cell: Cell, warm: Promise<void>): StepProgram {
  return {
    original: cell.source.original,
    waitingText: computed(() => (cell.origin.value.waitsForRun ? cell.text.value : undefined)),
    async change(change, reason) {
      await cell.keep();
      const text = change(cell.text.peek());
      if (text !== cell.text.peek()) await cell[reason === 'reset' ? 'write' : 'change'](text, reason);
      cell.runs.cancelRerun();
    },
    run: (timeoutMs) => warm.then(() => cell.run({ trigger: 'control', timeoutMs })),
  };
}
