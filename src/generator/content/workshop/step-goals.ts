/** Each step's goals with their answers, for the class view and the solutions page. */
import { basename } from 'node:path';
import { loadCloseUpOf } from '../../../browser/pictures/close-ups/load-close-up.ts';
import { withSettings } from '../../../browser/pictures/close-ups/settings.ts';
import { goalKey } from '../../../explain/progress-keys.ts';
import { workbenchAfter, workbenchKey } from '../../../explain/workbenches.ts';
import { isRule, isYaml, programOfText } from '../../../runtime/card-text.ts';
import type { AnswerFile } from '../../../workshop/agenda/catalog.ts';
import { readCardText } from '../../programs/card-files.ts';
import { buildAnswerFile, changedParagraphs } from './answer-file.ts';
import { type Solution, solutions, workbenchSolutions } from './goal-solutions.ts';

export interface StepGoal {
  /** The key under which the reader's progress is saved. */
  readonly key: string;
  /** The program that the reader changes to reach the goal, such as `steps/score.ts`. */
  readonly program: string;
  readonly text: string;
  /** A hint about where to start. */
  readonly idea: string | undefined;
  /** The parts of the card's files that the answer changes. */
  readonly changes: readonly AnswerFile[];
  /** The card's whole text, with the answer. */
  readonly solved: string;
}

/** Returns a step's goals, followed by its workbench's. `step` is a name, such as `score`. */
export async function goalsOf(step: string): Promise<StepGoal[]> {
  const lesson = `steps/${step}.ts`;
  const workbench = workbenchAfter(lesson);
  return [
    ...(await goalsIn(step, lesson, solutions[step])),
    ...(workbench ? await goalsIn(step, workbenchKey(workbench), workbenchSolutions[workbench.name]) : []),
  ];
}

async function goalsIn(
  step: string,
  program: string,
  answers: readonly (Solution | undefined)[] = [],
): Promise<StepGoal[]> {
  const closeUp = await loadCloseUpOf(program);
  if (!closeUp) return [];
  const { settings, goals } = closeUp;
  const original = readCardText(program);
  const before = programOfText(original, basename(program)).files;
  return goals.map(({ text, idea, number }, index) => {
    const solution = answers[index] ?? {};
    const solved =
      typeof solution === 'function'
        ? solution(original, settings)
        : withSettings(original, solution, settings);
    const changes = Object.entries(programOfText(solved, basename(program)).files)
      .filter(([file, code]) => code !== before[file])
      .map(([file, code]) => {
        const shown = isYaml(file) || isRule(file) ? code : changedParagraphs(before[file] ?? '', code);
        return buildAnswerFile(file, shown, before[file]);
      });
    return { key: goalKey(step, number ?? index + 1), program, text, idea, changes, solved };
  });
}
