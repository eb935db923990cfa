/** Prepares the tasks of a step's card: the one that it opens with, and the goals' hints and answers. */
import { CardGoal } from '../../browser/pictures/close-ups/goal.tsx';
import type { GoalHelp } from '../../browser/widgets/close-up/step-tasks.ts';
import { goalsOf } from '../content/workshop/step-goals.ts';
import { renderHtml } from './render-html.ts';
import { closeUpOf } from './still-close-up.ts';

interface StillTasks {
  /** `warm-up`, or a goal's ID, such as `goals/score/1`. */
  readonly firstTask: string;
  /** The first task's row. It's empty for the warm-up, whose text is in the page. */
  readonly goalHtml: string;
  /** The help for each goal, in order. */
  readonly help: readonly GoalHelp[];
}

/** `first` is the position of the goal that the card opens with, counted from 1, and `hint` is for that goal. */
export async function prerenderTasks(step: string, first?: number, hint?: string): Promise<StillTasks> {
  const { goals } = await closeUpOf(step);
  const answers = (await goalsOf(step)).slice(0, goals.length);
  const help = answers.map(({ solved }, index) => ({ hint: index + 1 === first ? hint : undefined, solved }));
  if (first === undefined) return { firstTask: 'warm-up', goalHtml: '', help };
  const [goal, answer] = [goals[first - 1], answers[first - 1]];
  if (!goal || !answer || !hint) throw new Error(`content/steps/${step}.mdx: the card's goal needs a hint.`);
  const goalHtml = renderHtml(CardGoal, { goal });
  return { firstTask: answer.key, goalHtml, help };
}
