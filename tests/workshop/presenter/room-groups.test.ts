import { expect, test } from 'vitest';
import type { AgendaRow } from '../../../src/workshop/agenda/agenda.ts';
import {
  describeProgress,
  findUnfinished,
  groupParticipants,
} from '../../../src/workshop/presenter/room-groups.ts';
import type { Participant } from '../../../src/workshop/protocol/participant.ts';
import type { ParticipantActivity } from '../../../src/workshop/protocol/room.ts';
import type { Submission } from '../../../src/workshop/protocol/shared-code.ts';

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
    (verdict, participant) => ({ participant, verdict }) as Submission,
  );
  const { askedForHelp, others } = groupParticipants(people, participants, sent);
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
    const { askedForHelp } = groupParticipants(
      [{ number: 1, activity: 'done' }],
      [{ number: 1, name: 'Ada' } as Participant],
      sent.map((each) => ({ participant: 1, verdict: '', ...each }) as Submission),
    );
    expect(askedForHelp.length > 0).toBe(needsHelp);
  },
);

test('a request for help loses its old error after an edit', () => {
  const { askedForHelp } = groupParticipants(
    [{ number: 1, activity: 'trying', hasEdited: true }],
    [{ number: 1, name: 'Ada' } as Participant],
    [{ participant: 1, verdict: 'Error: Oops.', purpose: 'help' } as Submission],
  );
  expect(askedForHelp).toMatchObject([{ verdict: 'The code has changed since they asked.' }]);
});

test('a request for help with a puzzle names that puzzle', () => {
  const { askedForHelp } = groupParticipants(
    [{ number: 1, activity: 'not started' }],
    [{ number: 1, name: 'Ada' } as Participant],
    [
      {
        participant: 1,
        cell: 'day.ts@a',
        task: 'goals/a',
        verdict: 'Solved.',
        purpose: 'help',
      } as Submission,
    ],
    [{ cell: 'goals/a', title: 'Puzzle 1: Why?', step: 0 }],
  );
  expect(askedForHelp).toMatchObject([{ verdict: 'Puzzle 1: Why? Solved.' }]);
});

test('after a task, the presenter knows who didn’t finish it', () => {
  const task = (key?: string) => ({ kind: 'task', task: { key } });
  const rows = [{}, task('first'), {}, task('second'), {}, task(), {}] as AgendaRow[];
  const participants = [['first'], ['first', 'second'], []].map(
    (cells, index) => ({ number: index + 1, solved: cells.map((cell) => ({ cell, at: 0 })) }) as never,
  );
  const unfinishedAt = (at: number) => findUnfinished(rows, rows[at] as AgendaRow, participants);
  expect([0, 2, 4, 6].map(unfinishedAt)).toEqual([[], [3], [1, 3], []]);
});
