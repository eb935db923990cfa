/** A minimal book for the class server's tests, with two steps and a few tasks of each kind. */

import { readFileSync } from 'node:fs';
import { toMysteryTask } from '../../../src/workshop/agenda/mystery-task.ts';
import type { ClassContents, ClassPlan } from '../../../src/workshop/protocol/contents.ts';
import type { InstructorMystery } from '../../../src/workshop/server/mystery-folder.ts';
import type { RowCatalog } from '../../../src/workshop/server/row-lookup.ts';

export const contents: ClassContents = {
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

export const emptyPlan: ClassPlan = {
  ...contents,
  choice: { hiddenSteps: [], hiddenMysteries: [] },
  own: [],
  customVotes: [],
  assigned: {},
  problems: [],
};

const task = {
  text: 'Do it.',
  path: 'step/',
  hints: [{ text: 'A hint.', code: 'run();' }, { text: 'A hidden hint.' }],
  answer: [],
};

export const catalog: RowCatalog = {
  steps: [
    {
      id: 'kubectl',
      number: 1,
      title: 'kubectl',
      path: 'step/',
      stops: [{ id: 'typed', name: 'Typed', notes: 'A note.' }],
      whatIfs: [],
    },
  ],
  questions: [
    {
      id: 'typo',
      key: 'questions/1-client/typo',
      title: 'Who noticed?',
      path: 'questions/',
      commands: [{ command: 'kubectl get pdos', output: 'error' }],
      choices: ['etcd', 'kubectl', 'The kubelet'].map((says) => ({
        says,
        because: `Because of ${says}.`,
        isRight: says === 'kubectl',
      })),
      proof: [],
    },
  ],
  tasks: [
    { ...task, id: 'client/robot', key: 'client/robot.ts', cell: 'client/robot.ts', title: 'A robot' },
    { ...task, id: 'contest', cell: 'workbench/score.ts', title: 'The contest' },
  ],
};

export const smallBook: Readonly<Record<string, string>> = {
  'index.html': 'first page',
  '404.html': 'no such page',
  'class/contents.json': JSON.stringify(contents),
  'class/catalog.json': JSON.stringify(catalog),
};

/** Returns `ClassRequests` options for a class with these exercises and no mysteries. */
export const withExercises = (cells: readonly string[]) => ({
  contents: {
    ...contents,
    exercises: cells.map((cell) => ({ cell, title: 'Title', step: 1 })),
    mysteries: [],
  },
  mysteries: { all: [], problems: [] },
});

/** Returns the example mystery in a docs page, unindented: the first YAML block that contains `story:`. */
export function readExampleMystery(guide: string): string {
  const text = readFileSync(new URL(`../../../${guide}`, import.meta.url), 'utf8');
  const [, indentation = '', block = ''] =
    [...text.matchAll(/^( *)```yaml\r?\n(.*?)^ *```/gms)].find(([all]) => all.includes('story:')) ?? [];
  return block.replace(new RegExp(`^${indentation}`, 'gm'), '');
}

export const ownMystery = (id: string, text = ''): InstructorMystery => ({
  id,
  title: id,
  difficulty: 'easy',
  version: text,
  text,
  task: toMysteryTask(id, { title: id, story: 'It’s down.', hints: [], causes: [] }),
});
