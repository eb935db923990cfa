import { expect, test } from 'vitest';
import type { AgendaRow } from '../../../src/workshop/agenda/agenda.ts';
import type { CatalogTask } from '../../../src/workshop/agenda/catalog.ts';
import type { ClassState } from '../../../src/workshop/instructor/instructor.ts';
import {
  describeProgress,
  findUnfinished,
  groupParticipants,
  selectSubmissions,
} from '../../../src/workshop/presenter/room-groups.ts';
import { createInitialState, type ShowState } from '../../../src/workshop/presenter/show-state.ts';
import type { Participant } from '../../../src/workshop/protocol/participant.ts';
import type { ParticipantActivity } from '../../../src/workshop/protocol/room.ts';
import type { Submission } from '../../../src/workshop/protocol/shared-code.ts';
import { emptyPlan } from '../server/small-book.ts';

const plan = { ...emptyPlan, goals: [{ cell: 'goals/a', title: 'Puzzle 1: Why?', step: 0 }] };
const task = { cell: 'card-1.ts' } as CatalogTask;

const withAda = (sent: Partial<Submission>[], solved: Participant['solved'] = []): ClassState => ({
  participants: [{ number: 1, name: 'Ada', joined: 0, solved, usedSolutions: [] }],
  submissions: sent.map(
    (each, id) => ({ id, at: 5, participant: 1, cell: task.cell, verdict: '', ...each }) as Submission,
  ),
  plan,
});

test('requests for help come first, then the people who are stuck, and each list starts with the longest wait', () => {
  const states: [ParticipantActivity, seconds?: number, earlierTitle?: string][] = [
    ['done'],
    ['trying', 20],
    ['has an error', 30],
    ['trying', 90],
    ['offline', 900],
    ['not started', 400],
    ['has an error', 15],
    ['near miss', 130],
    ['has an error', 250],
    ['trying', 200, 'Puzzle 1: Why?'],
    ['trying', 500],
  ];
  const people = states.map(([activity, seconds, earlierTitle], number) => ({
    number,
    activity,
    earlierTitle,
    ...(seconds && { seconds }),
  }));
  const participants = people.map(({ number }) => ({ number, name: `P${number}` }) as Participant);
  const sent = ['Right.', 'Rare.', 'Common.', 'Common.'].map(
    (verdict, participant) => ({ participant, verdict, cell: task.cell }) as Submission,
  );
  const { askedForHelp, others } = groupParticipants(people, { participants, submissions: sent, plan }, task);
  const groups = [...askedForHelp, ...others].map((group) => [
    'verdict' in group ? group.verdict : group.kind,
    ...group.people.map((person) => `${person.name} ${describeProgress(person, 'kind' in group)}`.trim()),
  ]);
  expect(groups).toEqual([
    ['Common.', 'P3 trying, 1 min', 'P2 has an error, 30 s'],
    ['Rare.', 'P1 trying, 20 s'],
    [
      'stuck',
      'P8 has an error, 4 min',
      'P9 still on Puzzle 1, trying, 3 min',
      'P7 near miss, 2 min',
      'P6 has an error, 10 s',
    ],
    ['not started', 'P5 6 min'],
    ['trying', 'P10 8 min'],
    ['offline', 'P4 15 min'],
    ['done', 'P0'],
  ]);
});

test.for<[string, Partial<Submission>[], boolean]>([
  ['asks after entering the contest', [{ purpose: 'answer' }, { purpose: 'help' }], true],
  ['asked before solving the task', [{ purpose: 'help', isOutdated: true }], false],
  ['was helped', [{ purpose: 'help', isHandled: true }], false],
  ['offers an answer', [{ purpose: 'answer' }], false],
])(
  'a participant who is done is only listed as needing help if their request isn’t outdated: %s',
  ([, sent, needsHelp]) => {
    const { askedForHelp } = groupParticipants([{ number: 1, activity: 'done' }], withAda(sent), task);
    expect(askedForHelp.length > 0).toBe(needsHelp);
  },
);

test.for([
  ['card-1.ts', '', 'The code has changed since they asked.'],
  ['day.ts@a', 'goals/a', 'Puzzle 1: Why? Oops.'],
  ['workbench/score.ts', '', 'Asked in “The contest”. Oops.'],
  ['mysteries/no-answer', 'mysteries/no-answer', 'Asked in “No answer”. Oops.'],
] as const)(
  'after an edit of the current task, a request for help with %s has its own topic',
  ([cell, key, verdict]) => {
    const state = withAda([{ cell, task: key, verdict: 'Oops.', purpose: 'help' }]);
    const { askedForHelp } = groupParticipants(
      [{ number: 1, activity: 'trying', hasEdited: true }],
      state,
      task,
    );
    expect(askedForHelp).toMatchObject([{ verdict }]);
  },
);

test('a request for help is listed in every row, until its author solves a later puzzle', () => {
  const tasks = ['a', 'b', 'c'].map((key) => ({ key, cell: `day.ts@${key}` }) as CatalogTask);
  const isListed = (current: CatalogTask | undefined, solved: Participant['solved'] = []): boolean => {
    const state = withAda([{ cell: 'day.ts@b', purpose: 'help' }, { purpose: 'answer' }], solved);
    const submissions = selectSubmissions(state, tasks, current);
    return groupParticipants([], { ...state, submissions }, current).askedForHelp.length > 0;
  };
  for (const current of [undefined, task, ...tasks]) expect(isListed(current)).toBe(true);
  expect(isListed(undefined, [{ cell: 'a', at: 9 }])).toBe(true);
  expect(isListed(undefined, [{ cell: 'c', at: 1 }])).toBe(true);
  expect(isListed(undefined, [{ cell: 'c', at: 9 }])).toBe(false);
});

test('after a task, the presenter names it and those who didn’t finish it, and passes over skipped tasks', () => {
  const rowOf = (id: string) => ({ kind: 'task', key: id, title: id, task: { id, key: id } });
  const contest = { kind: 'task', task: { id: 'contest' } };
  const rows = [{}, rowOf('first'), {}, rowOf('second'), {}, rowOf('third'), {}, contest, {}] as AgendaRow[];
  const participants = [['first'], ['first', 'second'], []].map(
    (cells, index) => ({ number: index + 1, solved: cells.map((cell) => ({ cell, at: 0 })) }) as never,
  );
  const unfinishedAt = (at: number, given: string[], progress: ShowState['progress'] = {}) =>
    findUnfinished(
      { agenda: { rows }, row: rows[at] as AgendaRow, state: { ...createInitialState(''), progress } },
      { participants, plan: { ...plan, assigned: Object.fromEntries(given.map((key) => [key, ''])) } },
    );
  const all = ['first', 'second', 'third', 'contest'];
  const [first, second] = [
    { title: 'first', numbers: [3] },
    { title: 'second', numbers: [1, 3] },
  ];
  expect([0, 2, 4, 8].map((at) => unfinishedAt(at, all))).toEqual([undefined, first, second, undefined]);
  expect(unfinishedAt(8, ['first'])).toEqual(first);
  const brief = { lastSlide: 'task', spentMs: 2_000 };
  expect(unfinishedAt(6, all, { second: brief, third: brief })).toEqual(second);
  expect(unfinishedAt(6, all, { third: { ...brief, spentMs: 60_000 } })?.numbers).toEqual([1, 2, 3]);
});
