/** Adapts a card to the `StepProgram` interface, through which a picture's controls edit and run its code. */

import { computed } from '@preact/signals';
import type { StepProgram } from '../../pictures/close-ups/close-up-state.ts';
import type { Cell } from '../cell/cell.ts';

/**
 * @param engineWarmedUp resolves when the warm-up run has ended. Runs wait for it, so that they don't compete
 * for the CPU.
 */
export function createStepProgram(cell: Cell, engineWarmedUp: Promise<void>): StepProgram {
  return {
    original: cell.source.original,
    waitingText: computed(() => (cell.origin.value.waitsForRun ? cell.text.value : undefined)),
    isRunning: computed(() => cell.runs.running.value !== undefined),
    failedText: computed(() => {
      const { code, outputs = [], run } = cell.runs.result.value ?? {};
      const hasError = outputs.some((output) => output.kind === 'error' && !output.error.failure);
      return hasError && run !== undefined && !cell.runs.running.value ? code : undefined;
    }),
    async change(change, reason) {
      await cell.whenOpen();
      const text = change(cell.text.peek());
      if (text !== cell.text.peek()) cell[reason === 'reset' ? 'write' : 'change'](text, reason);
      cell.runs.cancelRerun();
    },
    async run(timeoutMs) {
      await engineWarmedUp;
      await cell.run({ purpose: 'control', timeoutMs });
    },
  };
}
