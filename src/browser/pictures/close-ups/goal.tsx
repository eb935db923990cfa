/** The row above a close-up: one of its goals, with a hint or a finding. It also says if the picture shows another run. */

import type { ComponentChildren } from 'preact';
import type { Goal } from './close-up.ts';
import type { Label } from './close-up-state.ts';
import { findingOf, meetsGoal, type Scene } from './scene.ts';
import type { Whose } from './text-run.ts';

interface Props {
  /** Undefined until the text has explained its idea. */
  readonly goal: Goal<unknown> | undefined;
  readonly scene: Scene;
  readonly label?: Label | undefined;
  readonly whose?: Whose | undefined;
  /** The reader has changed something since this goal appeared. */
  readonly isAttempt: boolean;
  /** In this run or an earlier one. */
  readonly wasReached: boolean;
  /** False while the picture is still on its way to the result. */
  readonly isJudged: boolean;
  /** Runs the picture's program again. */
  readonly run: (() => void) | undefined;
  /** Undefined at the last goal. */
  readonly next: (() => void) | undefined;
}

export function GoalRow({
  goal,
  scene,
  label,
  whose,
  isAttempt,
  wasReached,
  isJudged,
  run,
  next,
}: Props): ComponentChildren {
  const counts = isJudged && !label?.isElsewhere && scene.facts !== undefined;
  const isMet = counts && meetsGoal(goal, scene);
  // The check mark waits for a picture that's still on its way to the goal.
  const isReached = isMet || (goal !== undefined && wasReached && (isJudged || !meetsGoal(goal, scene)));
  const note = label?.words ?? (counts && isAttempt && !isMet ? goal?.hint?.(scene.facts) : undefined);
  const [action, press] = label?.longer
    ? [`Give it ${label.longer.ms / 1000} s`, label.longer.run]
    : label?.isElsewhere
      ? ['Back to the step', run]
      : ['Next goal', isReached && next];
  return (
    <div
      class="close-up-goal"
      data-tone="good"
      data-met={isMet || undefined}
      data-reached={isReached || undefined}
    >
      {goal && (
        <svg viewBox="0 0 32 32" aria-hidden="true">
          <circle cx="16" cy="16" r="15" />
          <path d={isReached ? 'm9.5 16.5 4.5 4.5 8.5-9.5' : 'M11 24V9h11l-3 4 3 4H11'} />
        </svg>
      )}
      <div>
        <p role="status">
          {goal && (
            <>
              <span>{isMet ? 'Done:' : isReached ? 'Goal reached earlier:' : 'Goal:'}</span>{' '}
              {isMet ? findingOf(goal, scene) : goal.text}{' '}
            </>
          )}
          {note && <small>{note}</small>}
        </p>
        {!label && (
          <div class="close-up-whose">
            {whose ? whose.words : !goal && 'This is the run that the text describes.'}{' '}
            {whose && (
              <button type="button" onClick={keepingFocus(whose.press)}>
                {whose.action}
              </button>
            )}
          </div>
        )}
      </div>
      {press && (
        <button type="button" class="tool" onClick={keepingFocus(press)}>
          {action}
        </button>
      )}
    </div>
  );
}

/** These buttons go away when they're pressed, and would take the focus with them. */
const keepingFocus =
  (press: () => void) =>
  ({ currentTarget }: { readonly currentTarget: HTMLElement }): void => {
    currentTarget.closest('figure')?.focus({ preventScroll: true });
    press();
  };
