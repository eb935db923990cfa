/** Shows a goal: in a step's card, or with its hint or success message in an embed or on a workbench. */

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import type { Goal } from './close-up.ts';
import { findingOf, meetsGoal, type Scene } from './scene.ts';

interface Props {
  readonly goal: Goal<unknown> | undefined;
  readonly scene: Scene;
  /** A message to show instead of the hint. */
  readonly note?: string | undefined;
  /** Whether the reader has changed something since this goal appeared. */
  readonly isAttempt: boolean;
  /** Whether an earlier run met the goal. */
  readonly wasReached?: boolean | undefined;
  /**
   * Whether to check the goal. False if the picture is still animating or shows another run, or if the
   * program failed.
   */
  readonly isJudged: boolean;
  /** An optional button at the end of the row. */
  readonly children?: ComponentChildren;
}

export function GoalRow({
  goal,
  scene,
  note,
  isAttempt,
  wasReached,
  isJudged,
  children,
}: Props): ComponentChildren {
  const isMet = isJudged && meetsGoal(goal, scene);
  const isReached = isMet || wasReached;
  const hasHint = isJudged && isAttempt && !isReached && scene.facts !== undefined;
  const small = note ?? (hasHint ? goal?.hint?.(scene.facts) : undefined);
  return (
    <div
      class="close-up-goal"
      data-tone="good"
      data-met={isMet || undefined}
      data-reached={isReached || undefined}
    >
      <GoalIcon isReached={isReached} />
      <p aria-live="polite" aria-atomic="true">
        <span>{isMet ? 'Done:' : isReached ? 'Goal reached earlier:' : 'Goal:'}</span>{' '}
        {isMet ? findingOf(goal, scene) : goal?.text}{' '}
        {!isMet && goal?.idea && (
          <span>
            <TextWithCode of={goal.idea} />{' '}
          </span>
        )}
        {small && <small>{small}</small>}
      </p>
      {children}
    </div>
  );
}

const GoalIcon = ({ isReached }: { readonly isReached: boolean | undefined }): ComponentChildren => (
  <svg viewBox="0 0 32 32" aria-hidden="true">
    <circle cx="16" cy="16" r="15" />
    <path d={isReached ? 'm9.5 16.5 4.5 4.5 8.5-9.5' : 'M11 24V9h11l-3 4 3 4H11'} />
  </svg>
);

interface CardGoalProps {
  readonly goal: Goal<unknown>;
  /** Whether the card's current run meets the goal, and whether any run has. */
  readonly isMet?: boolean;
  readonly isReached?: boolean;
}

/** The goal at the top of a step's card. The card's result says how a run does on it. */
export const CardGoal = ({ goal, isMet, isReached }: CardGoalProps): ComponentChildren => (
  <div class="close-up-goal" data-tone="good" data-reached={isReached || undefined}>
    <GoalIcon isReached={isReached} />
    <p>
      <span>{isReached && !isMet ? 'Goal reached earlier:' : 'Goal:'}</span> {goal.text}{' '}
      <span>{goal.idea && <TextWithCode of={goal.idea} />}</span>
    </p>
  </div>
);

/**
 * Tracks whether the reader has edited the program since the goal appeared, which enables hints. Call
 * `startOver` when the goal changes.
 */
export function useAttempt(original: string, program: string): { isAttempt: boolean; startOver(): void } {
  const [untried, setUntried] = useState(original);
  return {
    isAttempt: program !== untried && program !== original,
    startOver: () => setUntried(program),
  };
}
