/** Runs a workbench's files, and returns the verdict that a class would get. */

import type { CloseUp } from '../../../src/browser/pictures/close-ups/close-up.ts';
import { buildScene } from '../../../src/browser/pictures/close-ups/scene.ts';
import { judgeGoals } from '../../../src/browser/widgets/close-up/goal-tasks.ts';
import type { TaskVerdict } from '../../../src/explain/exercise/task-verdict.ts';
import { chooseVerdict } from '../../../src/workshop/participant/verdict.ts';
import { runText } from '../../content/run-cell.ts';

export async function judgeText(
  step: string,
  closeUp: CloseUp,
  text: string,
): Promise<TaskVerdict | undefined> {
  const scene = buildScene(closeUp, await runText(text), undefined, undefined, true);
  return chooseVerdict(judgeGoals(step, closeUp, scene));
}
