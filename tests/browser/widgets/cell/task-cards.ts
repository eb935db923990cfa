/** Opens a card with each kind of task in Node.js, as its page would. */

import { challenges } from '../../../../content/cells/small/challenges/texts.ts';
import { CHAPTER_CARD, ChapterCard } from '../../../../src/browser/pages/chapter/chapter-card.ts';
import { createChapterJudge } from '../../../../src/browser/pages/chapter/chapter-judge.ts';
import { startRuns } from '../../../../src/browser/pages/chapter/chapter-runs.ts';
import { PageModel } from '../../../../src/browser/pages/chapter/page-model.ts';
import { PUZZLE_CARD } from '../../../../src/browser/pages/first-day/puzzle-card.tsx';
import { PuzzleState } from '../../../../src/browser/pages/first-day/puzzle-state.ts';
import { ClusterCard } from '../../../../src/browser/pages/small/cluster-card.ts';
import { ClusterPage } from '../../../../src/browser/pages/small/cluster-page.ts';
import { WORKBENCH_CARD } from '../../../../src/browser/pages/workbench/connect-workbench.tsx';
import type { CloseUp } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import { CloseUpState } from '../../../../src/browser/pictures/close-ups/close-up-state.ts';
import { buildScene } from '../../../../src/browser/pictures/close-ups/scene.ts';
import { withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { closeUp as mutateCloseUp } from '../../../../src/browser/pictures/close-ups/workbench/mutate.tsx';
import type { PageStore } from '../../../../src/browser/state/run/page-store.ts';
import { connectCard } from '../../../../src/browser/widgets/cell/card-program.ts';
import { Cell } from '../../../../src/browser/widgets/cell/cell.ts';
import { createExerciseJudge } from '../../../../src/browser/widgets/cell/exercise-task.ts';
import { COURSE_CARD } from '../../../../src/browser/widgets/cell/plain-card.tsx';
import { runCell } from '../../../../src/browser/widgets/cell/run-cell.ts';
import { buildCardProgram } from '../../../../src/browser/widgets/cell/source.ts';
import { createGoalJudge } from '../../../../src/browser/widgets/close-up/goal-tasks.ts';
import { STEP_CARD } from '../../../../src/browser/widgets/close-up/step-card.tsx';
import { StepRuns } from '../../../../src/browser/widgets/close-up/step-runs.ts';
import { applyEdits } from '../../../../src/explain/chapters/files.ts';
import { challengeKey } from '../../../../src/explain/course.ts';
import { FIRST_DAY_KEY, puzzleKey } from '../../../../src/explain/first-day/puzzles.ts';
import { bookTextAfter } from '../../../../src/explain/first-day/repairs.ts';
import { chapterTaskKey } from '../../../../src/explain/progress-keys.ts';
import {
  type codeSolution,
  workbenchSolutions,
} from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { readCard } from '../../../../src/generator/programs/card-files.ts';
import { prerenderChapter } from '../../../../src/generator/programs/chapter-card.ts';
import { readProgramFile } from '../../../../src/generator/programs/program-file.ts';
import { SMALL_CHECK } from '../../../../src/generator/programs/small.ts';
import { closeUpOf } from '../../../../src/generator/stills/still-close-up.ts';
import { challengeSolution, prerenderCluster } from '../../../../src/generator/stills/still-cluster.ts';
import { fileIn, withFile } from '../../../../src/runtime/card-text.ts';
import { chapterNumbered, readBookFiles } from '../../../explain/chapters/run-edit.ts';
import { SECTIONS } from '../../pages/chapter/open-page.ts';
import { resultOf } from '../../state/run/built-sandbox.ts';

export interface TaskCard {
  readonly cell: Cell;
  /** The key of one of the card's tasks. */
  readonly key: string;
  /** The card's text with the book's answer to that task. */
  readonly solved: string;
  /** A TypeScript file that the task runs. Without a name, it's the card's first. */
  readonly file?: string;
  /** What the reader presses after an edit, if the task needs that. */
  check?(): void;
}

async function openChapter(store: PageStore): Promise<TaskCard> {
  const chapter = chapterNumbered(3);
  const { id, file, edits } = chapter.warmUp;
  const { source, log, without } = await prerenderChapter(chapter);
  const cell = new Cell(source, store, runCell, { kind: CHAPTER_CARD });
  const card = new ChapterCard(cell, chapter);
  const book = { chapter, files: readBookFiles(3), log, without, outcomes: { [id]: 'Solved.' } };
  const model = new PageModel({ ...book, sections: Object.values(SECTIONS) });
  cell.tasks.judgeWith(createChapterJudge(model, card, startRuns(model, card).cardRun));
  const solved = withFile(source.original, file, applyEdits(fileIn(source.original, file) ?? '', edits));
  return { cell, key: chapterTaskKey(id), solved, file };
}

export async function openStep(store: PageStore): Promise<TaskCard & { readonly runs: StepRuns }> {
  const closeUp = await closeUpOf('command-line');
  const source = readCard(closeUp.program);
  const { trace } = await resultOf(buildCardProgram(source, source.original));
  const cell = new Cell(source, store, runCell, { kind: STEP_CARD, step: 1 });
  const runs = new StepRuns(closeUp, cell, buildScene(closeUp, { events: trace, untraced: [] }), []);
  store.setClusterSource(runs);
  cell.tasks.judgeWith(createGoalJudge('command-line', cell, runs.card));
  const solved = withSettings(source.original, { flags: ['--labels app=shop'] }, closeUp.settings);
  return { cell, key: 'goals/command-line/1', solved, runs };
}

async function openWorkbench(store: PageStore): Promise<TaskCard> {
  const closeUp = mutateCloseUp as CloseUp;
  const source = readCard(closeUp.program);
  const { trace } = await resultOf(buildCardProgram(source, source.original));
  const cell = new Cell(source, store, runCell, { kind: WORKBENCH_CARD });
  const scene = buildScene(closeUp, { events: trace, untraced: [] });
  const state = new CloseUpState(closeUp, scene, connectCard(cell));
  cell.tasks.judgeWith(createGoalJudge('mutating-admission', cell, state));
  const solve = workbenchSolutions.mutate[0] as ReturnType<typeof codeSolution>;
  return { cell, key: 'goals/mutating-admission/2', solved: solve(source.original, closeUp.settings) };
}

export async function openPuzzle(
  store: PageStore,
  index = 0,
): Promise<TaskCard & { readonly state: PuzzleState }> {
  const cell = new Cell(readCard(FIRST_DAY_KEY), store, runCell, { kind: PUZZLE_CARD });
  const { original } = cell.source;
  const state = new PuzzleState(cell, index, bookTextAfter(original, index));
  return { cell, key: puzzleKey(state.puzzle), solved: bookTextAfter(original, index + 1), state };
}

async function openExercise(store: PageStore): Promise<TaskCard> {
  const key = 'small/update.ts';
  const cell = new Cell({ ...readCard(key), check: SMALL_CHECK }, store, runCell, { kind: COURSE_CARD });
  cell.tasks.judgeWith(createExerciseJudge(cell));
  return { cell, key, solved: readProgramFile(`content/cells/${key}`) };
}

async function openChallenge(store: PageStore): Promise<TaskCard> {
  const { source, log } = await prerenderCluster();
  const card = new ClusterCard((kind) => new Cell(source, store, runCell, { kind }));
  const [{ cell }, page] = [card, new ClusterPage(card, log)];
  const challenge = challenges[0] as (typeof challenges)[number];
  const { id, solutionFile: file } = challenge;
  const solved = withFile(source.original, file, challengeSolution(id));
  return { cell, key: challengeKey(id), solved, file, check: () => page.check(challenge) };
}

export const taskCards: Readonly<Record<string, (store: PageStore) => Promise<TaskCard>>> = {
  'a chapter’s task': openChapter,
  'a step’s goal': openStep,
  'a workbench’s goal': openWorkbench,
  'a puzzle': openPuzzle,
  'an exercise': openExercise,
  'a challenge': openChallenge,
};
