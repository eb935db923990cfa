/** The files of a book with two steps, an exercise and two mysteries, and a mystery for an instructor's folder. */
import { readFileSync } from 'node:fs';
import type { Contents } from '../../../src/cli/workshop/class/contents.ts';

export const contents: Contents = {
  steps: [
    { number: 1, title: 'kubectl', chapter: 'The client' },
    { number: 2, title: 'kubeconfig', chapter: 'The client' },
  ],
  exercises: [{ cell: 'client/robot.ts', title: 'A robot', step: 2 }],
  goals: [
    { cell: 'goals/kubeconfig/1', title: 'Reach prod.', step: 2 },
    { cell: 'goals/score/2', title: 'Use four nodes.', step: 2 },
  ],
  questions: [{ cell: 'questions/1-client/typo', title: 'Who noticed?', step: 2 }],
  cards: [
    ...Array.from({ length: 25 }, (_, at) => ({
      cell: `card-${at}.ts`,
      title: `Card ${at}`,
      path: 'step/',
      ...(at === 1 && { task: 'client/robot.ts' }),
    })),
    { cell: 'workbench/score.ts', title: 'The contest', path: 'step/', task: 'goals/score/2' },
  ],
  mysteries: [
    { id: 'forbidden', title: 'Forbidden', difficulty: 'medium' },
    { id: 'no-answer', title: 'No answer', difficulty: 'easy' },
  ],
};

export const smallBook: Readonly<Record<string, string>> = {
  'index.html': 'first page',
  '404.html': 'no such page',
  'class/contents.json': JSON.stringify(contents),
};

/** For a class that has these exercises, and no mysteries. */
export const withExercises = (cells: readonly string[]) => ({
  contents: {
    ...contents,
    exercises: cells.map((cell) => ({ cell, title: 'Title', step: 1 })),
    mysteries: [],
  },
  mysteries: { all: [], problems: [] },
});

/** The first YAML block of a guide, without its indentation. */
export function exampleIn(guide: string): string {
  const text = readFileSync(new URL(`../../../${guide}`, import.meta.url), 'utf8');
  const [, indentation = '', block = ''] = /^( *)```yaml\r?\n(.*?)^ *```/ms.exec(text) ?? [];
  return block.replace(new RegExp(`^${indentation}`, 'gm'), '');
}
