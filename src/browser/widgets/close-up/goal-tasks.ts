/** Judges a close-up's goals, and a step's suggested change, called the warm-up, by the picture's facts. */

import { goalKey } from '../../../explain/progress-keys.ts';
import { NOT_JUDGED, tickedRulesOf } from '../../../explain/step-rules.ts';
import { type TaskStatus, WARM_UP } from '../../../explain/task-status.ts';
import { isWorkbench } from '../../../explain/workbenches.ts';
import type { CloseUp } from '../../pictures/close-ups/close-up.ts';
import type { CloseUpState } from '../../pictures/close-ups/close-up-state.ts';
import { findingOf, meetsGoal, type Scene } from '../../pictures/close-ups/scene.ts';
import { outcomeOf } from '../../state/run/outcome.ts';
import { noteSolved, noteWarmUp } from '../../state/saved-work/note-progress.ts';
import type { TaskJudge } from '../cell/card-tasks.ts';
import type { Cell } from '../cell/cell.ts';

const NOT_CLOSE = 'Not close to a goal yet.';

/** Returns each goal's key, such as `goals/score/1`. `name` is the step's. */
export const goalKeysOf = (name: string, { goals }: CloseUp): string[] =>
  goals.map(({ number }, index) => goalKey(name, number ?? index + 1));

export function judgeGoals(name: string, closeUp: CloseUp, scene: Scene): TaskStatus[] {
  return goalKeysOf(name, closeUp).map((key, index) => {
    const goal = closeUp.goals[index];
    if (meetsGoal(goal, scene)) return { key, state: 'done', sentence: findingOf(goal, scene) ?? '' };
    const hint = scene.facts === undefined ? undefined : goal?.hint?.(scene.facts);
    return { key, state: hint ? 'near miss' : 'trying', sentence: hint ?? NOT_CLOSE };
  });
}

export function createGoalJudge(name: string, { step, source }: Cell, card: CloseUpState): TaskJudge {
  const { closeUp } = card;
  const isStepLesson = !isWorkbench(source.key);
  const keys = [...goalKeysOf(name, closeUp), WARM_UP];
  return {
    keys,
    judge(result) {
      if (!result || card.isPending.value || outcomeOf(result).kind === 'failed') return undefined;
      if (card.label.value?.isElsewhere) return undefined;
      const scene = card.judgedScene.value;
      const isTicked = tickedRulesOf(source.key, result.code).length > 0;
      if (!scene)
        return keys.map((key) => ({ key, state: 'trying', sentence: isTicked ? NOT_JUDGED : NOT_CLOSE }));
      const { facts } = scene;
      const isWarm = isStepLesson && facts !== undefined && closeUp.isWarmUpDone?.(facts);
      return [
        ...judgeGoals(name, closeUp, scene),
        { key: WARM_UP, state: isWarm ? 'done' : 'trying', sentence: '' },
      ];
    },
    saveMark: (key) => (key === WARM_UP ? noteWarmUp(step) : noteSolved(key, step)),
  };
}
