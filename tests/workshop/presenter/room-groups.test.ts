import { expect, test } from 'vitest';
import { groupParticipants } from '../../../src/workshop/presenter/room-groups.ts';
import type { Participant } from '../../../src/workshop/protocol/participant.ts';
import type { ParticipantActivity } from '../../../src/workshop/protocol/room.ts';
import type { Submission } from '../../../src/workshop/protocol/shared-code.ts';

test('participants who asked for help come first, grouped by verdict, and the rest are grouped by activity', () => {
  const activities: ParticipantActivity[] = [
    'done',
    'trying',
    'error',
    'trying',
    'offline',
    'not-started',
    'error',
  ];
  const people = activities.map((activity, number) => ({ number, activity }));
  const participants = people.map(({ number }) => ({ number, name: `P${number}` }) as Participant);
  const sent = ['Right.', 'Rare.', 'Common.', 'Common.'].map(
    (verdict, participant) => ({ participant, verdict }) as Submission,
  );
  const { askedForHelp, others } = groupParticipants(people, participants, sent);
  const groups = [...askedForHelp, ...others].map((group) => [
    'verdict' in group ? group.verdict : group.activity,
    ...group.people.map(({ name }) => name),
  ]);
  expect(groups).toEqual([
    ['Common.', 'P2', 'P3'],
    ['Rare.', 'P1'],
    ['error', 'P6'],
    ['not-started', 'P5'],
    ['offline', 'P4'],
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

test.for<[ParticipantActivity, string]>([
  ['trying', 'The code has changed since they asked.'],
  ['error', 'The code has changed since they asked, and it has an error.'],
])('a request for help loses its old error after an edit: %s', ([activity, verdict]) => {
  const { askedForHelp } = groupParticipants(
    [{ number: 1, activity, hasEdited: true }],
    [{ number: 1, name: 'Ada' } as Participant],
    [{ participant: 1, verdict: 'Error: Oops.', purpose: 'help' } as Submission],
  );
  expect(askedForHelp).toMatchObject([{ verdict }]);
});

test('a request for help with a puzzle names that puzzle', () => {
  const { askedForHelp } = groupParticipants(
    [{ number: 1, activity: 'not-started' }],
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
