import { expect, test } from 'vitest';
import { chooseAnswer } from '../../../src/workshop/instructor/choose-answer.ts';
import type { ParticipantActivity } from '../../../src/workshop/protocol/room.ts';
import type { Submission } from '../../../src/workshop/protocol/shared-code.ts';

const answers = [
  { id: 'chapter-3', key: 'goals/chapter-3', cell: 'cluster/scheduler.ts' },
  { id: 'chapter-3-rush', key: 'goals/chapter-3-rush', cell: 'cluster/scheduler.ts' },
  { id: 'goals/bind/1', key: 'goals/bind/1', cell: 'steps/bind.ts' },
  { id: 'goals/bind/2', key: 'goals/bind/2', cell: 'steps/bind.ts' },
  { id: 'goals/score/2', key: 'goals/score/2', cell: 'workbench/score.ts' },
  { id: 'contest', cell: 'workbench/score.ts' },
].map((answer) => ({ ...answer, title: '', text: '' }));

test.for<[task: string, assigned: string, ParticipantActivity, wanted: string]>([
  ['goals/chapter-3-rush', 'chapter-3', 'trying', 'chapter-3-rush'],
  ['goals/bind/2', 'goals/bind/1', 'trying', 'goals/bind/1'],
  ['goals/bind/2', 'goals/bind/1', 'done', 'goals/bind/2'],
  ['goals/bind/2', 'chapter-3', 'trying', 'goals/bind/2'],
  ['goals/score/2', 'contest', 'done', 'contest'],
])(
  'code for %s, during %s, from someone who is %s, gets the answer to %s',
  ([task, id, activity, wanted]) => {
    const submission = {
      participant: 1,
      task,
      cell: answers.find(({ key }) => key === task)?.cell,
    } as Submission;
    const room = { moment: { kind: 'task', id }, people: [{ number: 1, activity }], votes: [] } as const;
    expect(chooseAnswer(answers, submission, room)?.id).toBe(wanted);
  },
);
