/** Tests the verdict that's sent with a participant's code: a one-line result, such as "Solved." */

import { expect, onTestFinished, test, vi } from 'vitest';
import type { CloseUp } from '../../../src/browser/pictures/close-ups/close-up.ts';
import { closeUp } from '../../../src/browser/pictures/close-ups/workbench/mutate.tsx';
import { closeUp as score } from '../../../src/browser/pictures/close-ups/workbench/score.tsx';
import type { TaskVerdict } from '../../../src/explain/exercise/task-verdict.ts';
import type { TaskStatus } from '../../../src/explain/task-status.ts';
import { workbenchSolutions } from '../../../src/generator/content/workshop/goal-solutions.ts';
import { readCardText } from '../../../src/generator/programs/card-files.ts';
import { chooseVerdict, sendWithVerdict } from '../../../src/workshop/participant/verdict.ts';
import { withScoreBody } from '../instructor/plugins.ts';
import { judgeText } from './judge-text.ts';

const step = 'mutating-admission';
const original = readCardText(closeUp.program);
const solve = workbenchSolutions.mutate[0];
const solved = typeof solve === 'function' ? solve(original, closeUp.settings) : '';
const task = `goals/${step}/2`;

const verdictOn = (text: string) => judgeText(step, closeUp as CloseUp, text);

test('a correct, an incomplete and an unchanged webhook each get their own verdict', {
  tags: ['slow'],
}, async () => {
  expect(await verdictOn(solved)).toEqual({ task, verdict: 'Solved.' });
  expect(await verdictOn(solved.replace('...(spec.initContainers ?? []), ', ''))).toEqual({
    task,
    verdict: expect.stringMatching(/init/i),
  });
  expect(await verdictOn(original)).toEqual({ task, verdict: 'Not close to a goal yet.' });
});

test.for([
  ['rush', 'help', 'rush', 'Not yet: rush'],
  ['warm', 'help', 'label', 'Not yet: label'],
  ['other', 'help', 'label', 'Not yet: label'],
  ['warm', 'answer', 'warm', 'Solved.'],
] as const)(
  'after one task, while the room is at %s, a verdict for %s is about %s',
  ([assigned, purpose, task, verdict]) => {
    const statuses: TaskStatus[] = [
      { key: 'warm', state: 'done', sentence: 'Well done.' },
      ...['label', 'rush'].map((key) => ({ key, state: 'trying' as const, sentence: `Not yet: \`${key}\`` })),
    ];
    expect(chooseVerdict(statuses, { preferred: [assigned], purpose })).toEqual({ task, verdict });
  },
);

test('plugins with the same problem get the same verdict', { tags: ['slow'] }, async () => {
  const verdicts = [];
  // The first rule meets the goal on no busy day, and the second on three.
  for (const rule of ["node.name <= 'node-4'", 'node.allocatable.milliCpu >= 6000']) {
    const text = withScoreBody(`return ${rule} ? 100 : 0;`);
    verdicts.push(await judgeText('score', score as CloseUp, text));
  }
  const same = { task: 'goals/score/2', verdict: 'On a busy day, there’s no node for 1 Pod.' };
  expect(verdicts).toEqual([same, same]);
});

test.for([
  [2, true, ['Solved.']],
  [15, true, ['The program was still running when it was sent.', 'Solved.']],
  [15, false, ['The program was still running when it was sent.']],
] as const)(
  'code sent %i s before its run ends gets the final verdict only if it’s the newest (newest: %s)',
  async ([seconds, isNewest, wanted]) => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const judged = new Promise<TaskVerdict>((resolve) =>
      setTimeout(resolve, seconds * 1000, { task: '', verdict: 'Solved.' }),
    );
    const sent: string[] = [];
    void sendWithVerdict(
      judged,
      async ({ verdict }) => sent.push(verdict),
      () => isNewest,
    );
    await vi.advanceTimersByTimeAsync(seconds * 1000);
    await vi.advanceTimersByTimeAsync(1);
    expect(sent).toEqual(wanted);
  },
);
