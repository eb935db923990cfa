/** The row above a close-up: one of its goals, with a hint or a finding. It also says if the picture shows another run. */
import type { ComponentChildren } from 'preact';
import type { Goal } from './close-up.ts';
import type { Label } from './close-up-state.ts';
import { findingOf, meetsGoal, type Scene } from './scene.ts';

interface Props {
  readonly goal: Goal<unknown> | undefined;
  readonly scene: Scene;
  readonly label?: Label | undefined;
  /** False while the picture is still on its way to the result. */
  readonly isJudged: boolean;
  /** Runs the picture's program again. */
  readonly run: (() => void) | undefined;
  /** Undefined at the last goal. */
  readonly next: (() => void) | undefined;
}

export function GoalRow({ goal, scene, label, isJudged, run, next }: Props): ComponentChildren {
  const counts = isJudged && !label?.isElsewhere && scene.facts !== undefined;
  const isMet = counts && meetsGoal(goal, scene);
  const note = label?.words ?? (counts && !isMet ? goal?.hint?.(scene.facts) : undefined);
  const [action, press] = label?.isElsewhere ? ['Back to the step', run] : ['Next goal', isMet && next];
  return (
    <div class="close-up-goal" data-tone="good" data-met={isMet || undefined}>
      <svg viewBox="0 0 32 32" aria-hidden="true">
        <circle cx="16" cy="16" r="15" />
        <path d={isMet ? 'm9.5 16.5 4.5 4.5 8.5-9.5' : 'M11 24V9h11l-3 4 3 4H11'} />
      </svg>
      <p role="status">
        <span>{isMet ? 'Done:' : 'Goal:'}</span> {isMet ? findingOf(goal, scene) : goal?.text}{' '}
        {note && <small>{note}</small>}
      </p>
      {press && (
        <button
          type="button"
          class="tool"
          onClick={({ currentTarget }) => {
            // The button goes away, and would take the focus with it.
            currentTarget.closest('figure')?.focus({ preventScroll: true });
            press();
          }}
        >
          {action}
        </button>
      )}
    </div>
  );
}
