/** Judges an exercise by its checks, which explain.ts runs. */
import { load } from '../../base/loading/load.ts';
import type { TaskJudge } from './card-tasks.ts';
import type { Cell } from './cell.ts';

export function createExerciseJudge(cell: Cell): TaskJudge {
  const { key } = cell.source;
  return {
    keys: [key],
    judge(result) {
      if (!result?.checks) return undefined;
      const failed = result.checks.find(({ passed }) => !passed);
      if (!failed) return [{ key, state: 'done', sentence: 'Solved.' }];
      const isClose = result.checks.some(({ passed }) => passed);
      return [{ key, state: isClose ? 'near miss' : 'trying', sentence: failed.words }];
    },
    // The checks have loaded that module by now.
    saveMark: (_key, text) =>
      void load('the output', () => import('./edited-result.ts')).then(({ saveSolved }) =>
        saveSolved(cell, text),
      ),
  };
}
