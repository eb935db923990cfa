import { expect, test } from 'vitest';
import type { TaskState } from '../../../src/explain/task-status.ts';
import { type Marks, readActivity } from '../../../src/workshop/participant/task-activity.ts';

type Task = readonly [key: string | undefined, cell: string];

const puzzle = (id: string): Task => [`goals/first-day-${id}`, `first-day/intranet.ts@${id}`];
const [connect, forbidden, denied] = [puzzle('connect'), puzzle('forbidden'), puzzle('denied')];

function report([key, cell]: Task, [openKey = '', openCell]: Task, state: TaskState, marks?: Partial<Marks>) {
  const link = { title: '', path: '', cell, ...(key && { key }) };
  const card = {
    key: openCell,
    statuses: [{ key: openKey, state, sentence: 'It quotes their file.' }],
    isEdited: false,
  };
  return readActivity(link, card, { solved: [], usedSolutions: [], ...marks });
}

test.for<TaskState>(['not started', 'trying', 'has an error', 'near miss'])(
  'a page reports the state "%s", and nothing else',
  (state) => {
    const goal: Task = ['goals/score/1', 'steps/score.ts'];
    for (const task of [connect, goal]) expect(report(task, task, state)).toEqual({ activity: state });
  },
);

test('someone on an earlier puzzle’s page reports that puzzle’s state, until it’s done', () => {
  expect(report(forbidden, connect, 'has an error', { usedSolutions: ['goals/first-day-connect'] })).toEqual({
    activity: 'has an error',
    earlierTask: 'first-day-connect',
  });
  expect(report(forbidden, connect, 'done', { solved: ['goals/first-day-connect'] })).toEqual({
    activity: 'not started',
  });
  expect(report(connect, forbidden, 'near miss')).toEqual({});
});

test('on the right page, someone is behind until they’ve solved the earlier puzzles, or applied their repairs', () => {
  const solved = ['goals/first-day-connect'];
  expect(report(denied, denied, 'trying', { solved }).earlierTask).toBe('first-day-forbidden');
  for (const marks of [
    { solved, usedSolutions: ['goals/first-day-forbidden'] },
    { solved: ['goals/first-day-forbidden'] },
  ])
    expect(report(denied, denied, 'trying', marks)).toEqual({ activity: 'trying' });
});

test('of an earlier chapter’s states, only an error counts for the task', () => {
  const admission: Task = ['goals/chapter-2', 'cluster/admission.ts'];
  const scheduler: Task = ['goals/chapter-3', 'cluster/scheduler.ts'];
  expect(report(scheduler, admission, 'has an error').activity).toBe('has an error');
  expect(report(scheduler, admission, 'near miss').activity).toBe('not started');
  expect(report(admission, scheduler, 'has an error')).toEqual({});
});

test('the contest has no near miss, because the card’s goals aren’t its task', () => {
  const card = 'workbench/score.ts';
  expect(report([undefined, card], ['goals/score/2', card], 'near miss').activity).toBe('trying');
});

test.for<[TaskState, TaskState, isEdited: boolean, TaskState]>([
  ['done', 'near miss', false, 'not started'],
  ['done', 'trying', false, 'not started'],
  ['near miss', 'near miss', false, 'not started'],
  ['done', 'near miss', true, 'near miss'],
  ['has an error', 'has an error', false, 'has an error'],
])(
  'if a card’s first task is "%s" and its next "%s", and an edit is %s, the next is reported as "%s"',
  ([first, next, isEdited, activity]) => {
    const link = { title: '', path: '', cell: 'cluster/scheduler.ts', key: 'goals/chapter-3-rush' };
    const statuses = [
      { key: 'goals/chapter-3', state: first, sentence: '' },
      { key: link.key, state: next, sentence: '' },
    ];
    const marks = { solved: [], usedSolutions: [] };
    expect(readActivity(link, { key: link.cell, statuses, isEdited }, marks)).toEqual({ activity });
  },
);
