/** One of a close-up's goals, with a hint or a finding. On a step it's in the card, and in an embed above the picture. */

import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { Goal } from './close-up.ts';
import { findingOf, meetsGoal, type Scene } from './scene.ts';

interface Props {
  readonly goal: Goal<unknown> | undefined;
  readonly scene: Scene;
  /** Takes the place of a hint. */
  readonly note?: string | undefined;
  /** The reader has changed something since this goal appeared. */
  readonly isAttempt: boolean;
  /** In an earlier run. */
  readonly wasReached?: boolean | undefined;
  /** False while the picture is still on its way to the result, or shows something else, and if the program has failed. */
  readonly isJudged: boolean;
  /** A button. */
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
  const hasHint = isJudged && isAttempt && !isMet && scene.facts !== undefined;
  const small = note ?? (hasHint ? goal?.hint?.(scene.facts) : undefined);
  return (
    <div
      class="close-up-goal"
      data-tone="good"
      data-met={isMet || undefined}
      data-reached={isReached || undefined}
    >
      <svg viewBox="0 0 32 32" aria-hidden="true">
        <circle cx="16" cy="16" r="15" />
        <path d={isReached ? 'm9.5 16.5 4.5 4.5 8.5-9.5' : 'M11 24V9h11l-3 4 3 4H11'} />
      </svg>
      <p role="status">
        <span>{isMet ? 'Done:' : isReached ? 'Goal reached earlier:' : 'Goal:'}</span>{' '}
        {isMet ? findingOf(goal, scene) : goal?.text} {!isMet && goal?.idea && <span>{goal.idea} </span>}
        {small && <small>{small}</small>}
      </p>
      {children}
    </div>
  );
}

/** A goal gets no hint until the reader has changed something for it. Call `startOver` when another goal appears. */
export function useAttempt(
  original: string,
  program: string,
): { isAttempt: boolean; startOver(text?: string): void } {
  const [untried, setUntried] = useState(original);
  return {
    isAttempt: program !== untried && program !== original,
    startOver: (text = program) => setUntried(text),
  };
}
