/** Tests the columns and the summary of the instructor's table of results. */
import { expect, test } from 'vitest';
import {
  buildColumnGroups,
  describeResults,
  filterStillInClass,
  groupByVerdict,
} from '../../../src/workshop/instructor/results.ts';
import type { ClassPlan } from '../../../src/workshop/protocol/contents.ts';
import { contents, ownMystery } from '../server/small-book.ts';

const plan: ClassPlan = {
  ...contents,
  own: ['shop', 'later'].map((id) => ownMystery(id)),
  choice: { hiddenSteps: [2], hiddenMysteries: ['later'] },
  customVotes: [
    { cell: 'questions/custom/a', title: 'Which?', choices: ['x', 'y'], right: 0, votes: { 1: 0 } },
  ],
  assigned: {},
  problems: [],
};
const ada = {
  number: 1,
  name: 'Ada',
  joined: 0,
  solved: ['client/robot.ts', 'gate/forbidden.ts', 'mysteries/deleted'].map((cell) => ({ cell, at: 0 })),
  usedSolutions: ['mysteries/no-answer'],
};
const titles = (participants: (typeof ada)[], assigned: string[] = []) =>
  buildColumnGroups(plan, participants, assigned).map(({ title, columns }) => [
    title,
    ...columns.map((each) => each.title),
  ]);

test('an empty results table only has columns for the instructor’s visible mysteries (debugging exercises)', () => {
  expect(titles([])).toEqual([['Your mysteries', 'shop']]);
});

test('every result has a column, even if its step is hidden or its file was deleted', () => {
  expect(titles([ada])).toEqual([
    ['Step 2', 'A robot'],
    ['Mysteries', 'Forbidden', 'No answer'],
    ['Your mysteries', 'shop'],
    ['Removed', 'deleted'],
  ]);
  expect(describeResults(plan, [ada])).toBe('1 participant, 1 exercise and 2 mysteries solved');
});

test('a custom quiz has a column, and counts as a question', () => {
  const voter = { ...ada, solved: [{ cell: 'questions/custom/a', at: 0 }] };
  expect(titles([voter])).toContainEqual(['Your questions', 'Which?']);
  expect(describeResults(plan, [voter])).toBe('1 participant, 1 question solved');
});

test('the book’s questions have a short heading, and an instructor’s own have their title', () => {
  const customVotes = ['a', 'b'].map((id) => ({
    cell: `questions/custom/${id}`,
    title: 'Which?',
    choices: [],
    votes: {},
  }));
  const questions = [1, 2].map((chapter) => ({
    cell: `questions/chapter-${chapter}`,
    title: 'Why?',
    step: 0,
    chapter,
  }));
  const voter = { ...ada, solved: [], usedSolutions: ['questions/chapter-2', 'questions/custom/b'] };
  const groups = buildColumnGroups({ ...plan, own: [], questions, customVotes }, [voter], []);
  expect(groups).toMatchObject([
    { title: 'Chapter 2', columns: [{ heading: 'Question', title: 'Why?' }] },
    { title: 'Your questions', columns: [{ title: 'Which?' }] },
  ]);
  expect(groups[1]?.columns[0]?.heading).toBeUndefined();
});

test('an assigned task gets a column without a result, under the same heading as the others', () => {
  const people = [{ ...ada, solved: [], usedSolutions: ['goals/kubeconfig/1'] }];
  expect(titles(people, ['client/robot.ts', ''])).toEqual([
    ['Step 2', 'Reach prod.', 'A robot'],
    ['Your mysteries', 'shop'],
  ]);
  const assigned = { 'client/robot.ts': '', 'gate/forbidden.ts': '' };
  expect(buildColumnGroups({ ...plan, own: [], assigned }, [], [])).toMatchObject([
    { columns: [{ title: 'A robot' }] },
    { columns: [{ title: 'Forbidden' }] },
  ]);
  expect(titles([ada], ['client/robot.ts'])).toEqual(titles([ada]));
});

test('submissions are grouped by verdict, with the largest unsolved group first', () => {
  const sent = ['Solved.', 'Solved.', 'Solved.', 'Typo', 'No limit', 'No limit'].map((verdict, id) => {
    return { id, participant: id, name: `${id}`, cell: '', at: 0, task: 'client/robot.ts', verdict };
  });
  const people = [0, 1, 2, 4].map((number) => ({ ...ada, number }));
  expect(
    groupByVerdict(sent, people).map(({ verdict, isSolved, submissions }) => [
      verdict,
      isSolved,
      submissions.length,
    ]),
  ).toEqual([
    ['No limit', false, 2],
    ['Typo', false, 1],
    ['Solved.', true, 3],
  ]);
});

test('solved goals and questions get columns, and are counted in the summary', () => {
  const solved = [...contents.goals.slice(0, 1), ...contents.questions].map(({ cell }) => ({ cell, at: 0 }));
  const people = [{ ...ada, solved, usedSolutions: [] }];
  expect(titles(people)).toEqual([
    ['Step 2', 'Reach prod.'],
    ['The client', 'Who noticed?'],
    ['Your mysteries', 'shop'],
  ]);
  expect(describeResults(plan, people)).toBe('1 participant, 1 goal and 1 question solved');
});

test('the contest has one column for the bills, and none for the workbench’s goals', () => {
  const expected = [
    ['The contest', 'Bill'],
    ['Your mysteries', 'shop'],
  ];
  expect(titles([], ['goals/score/2'])).toEqual(expected);
  expect(titles([{ ...ada, solved: [], usedSolutions: ['goals/score/2', 'goals/score/3'] }])).toEqual(
    expected,
  );
});

test('the finale doesn’t show someone who has left, even if a newcomer has their number', () => {
  const entries = [1, 2, 3].map((id) => ({
    id,
    participant: id,
    name: '',
    cell: '',
    at: 5,
    task: '',
    verdict: '',
  }));
  const people = [
    { ...ada, name: '' },
    { ...ada, number: 3, joined: 9 },
  ];
  expect(filterStillInClass(entries, people)).toMatchObject([{ id: 1, name: 'Participant 1' }]);
});

test('a task outside the steps and chapters has a column in its own group', () => {
  const goals = ['Your first day', 'The sequel'].map((group) => ({
    cell: group,
    title: 'Why?',
    step: 0,
    group,
  }));
  const groups = buildColumnGroups({ ...plan, own: [], goals }, [], ['Your first day', 'The sequel']);
  expect(groups).toMatchObject(goals.map(({ group, cell }) => ({ title: group, columns: [{ cell }] })));
});
