/**
 * Shows a workbench's goals one at a time, starting with the one after the hardest that the reader has
 * reached.
 */
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { Goal } from '../../pictures/close-ups/close-up.ts';
import { GoalRow } from '../../pictures/close-ups/goal.tsx';
import { ToolButton } from '../../pictures/close-ups/menu.tsx';
import { meetsGoal, type Scene } from '../../pictures/close-ups/scene.ts';

interface Props {
  readonly goals: readonly Goal<unknown>[];
  readonly scene: Scene;
  readonly reached?: readonly boolean[] | undefined;
  readonly isAttempt: boolean;
  readonly isJudged: boolean;
}

export function Goals({ goals, scene, reached = [], isAttempt, isJudged }: Props): VNode {
  const last = goals.length - 1;
  const [opening] = useState(() => Math.min(last, reached.lastIndexOf(true) + 1));
  const [chosen, choose] = useState<number>();
  // Jump to the last goal if the run meets it, because that implies the easier ones.
  const index = chosen ?? (isJudged && meetsGoal(goals[last], scene) ? last : opening);
  const next = index < last ? index + 1 : 0;
  return (
    <GoalRow
      goal={goals[index]}
      scene={scene}
      isAttempt={isAttempt || chosen !== undefined}
      wasReached={reached[index]}
      isJudged={isJudged}
    >
      {last > 0 && <ToolButton label={next > 0 ? 'Next goal' : 'First goal'} press={() => choose(next)} />}
    </GoalRow>
  );
}
