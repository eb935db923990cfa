/** Tests the verdict that's sent with a participant's code: a one-line result, such as "Reached goal 2." */
import { signal } from '@preact/signals';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { CloseUp } from '../../../src/browser/pictures/close-ups/close-up.ts';
import { closeUp } from '../../../src/browser/pictures/close-ups/workbench/mutate.tsx';
import { closeUp as score } from '../../../src/browser/pictures/close-ups/workbench/score.tsx';
import type { PageRun } from '../../../src/browser/state/run/run.ts';
import type { Cell } from '../../../src/browser/widgets/cell/cell.ts';
import { Extensions } from '../../../src/browser/widgets/cell/extensions.ts';
import { workbenchSolutions } from '../../../src/generator/content/workshop/goal-solutions.ts';
import { readCardText } from '../../../src/generator/programs/card-files.ts';
import {
  computeChapterVerdict,
  computeGoalVerdict,
  computeVerdict,
  sendWithVerdict,
} from '../../../src/workshop/participant/verdict.ts';
import { runText } from '../../content/run-cell.ts';
import { withScoreBody } from '../instructor/plugins.ts';

const step = 'mutating-admission';
const original = readCardText(closeUp.program);
const solve = workbenchSolutions.mutate[0];
const solved = typeof solve === 'function' ? solve(original, closeUp.settings) : '';
const task = `goals/${step}/2`;

async function verdictOn(text: string, outputs: PageRun['outputs'] = []) {
  return computeGoalVerdict(
    step,
    closeUp as CloseUp,
    { ...(await runText(text)), outputs } as unknown as PageRun,
  );
}

test('a correct, an incomplete, an unchanged and a broken webhook each get their own verdict', {
  tags: ['slow'],
}, async () => {
  expect(await verdictOn(solved)).toEqual({ task, verdict: 'Reached goal 2.' });
  expect(await verdictOn(solved.replace('...(spec.initContainers ?? []), ', ''))).toEqual({
    task,
    verdict: expect.stringMatching(/init/i),
  });
  expect(await verdictOn(original)).toEqual({ task: '', verdict: 'Not close to a goal yet.' });
  const error = {
    kind: 'error',
    error: { name: 'SyntaxError', message: 'Unexpected token', line: 3 },
  } as const;
  expect(await verdictOn('', [error])).toEqual({ task: '', verdict: 'Error: Unexpected token' });
});

test.for([
  [{ assigned: 'chapter-3-rush', purpose: 'help' }, 'chapter-3-rush', 'Not yet: chapter-3-rush'],
  [{ assigned: 'chapter-3', purpose: 'help' }, 'chapter-3-label', 'Not yet: chapter-3-label'],
  [{ assigned: 'chapter-4', purpose: 'help' }, 'chapter-3-label', 'Not yet: chapter-3-label'],
  [{ assigned: 'chapter-3', purpose: 'answer' }, 'chapter-3', 'Solved.'],
] as const)('after chapter 3’s warm-up, the verdict for %o is about %s', ([focus, id, verdict]) => {
  const state = {
    done: ['chapter-3'],
    open: ['chapter-3-label', 'chapter-3-rush'],
    isPending: false,
    describeProblem: (task: string) => `Not yet: \`${task}\``,
    brokenFile: undefined,
  };
  expect(computeChapterVerdict(state, focus)).toEqual({ task: `goals/${id}`, verdict });
});

test('plugins with the same problem get the same verdict', { tags: ['slow'] }, async () => {
  const verdicts = [];
  // The first rule meets the goal on no busy day, and the second on three.
  for (const rule of ["node.name <= 'node-4'", 'node.allocatable.milliCpu >= 6000']) {
    const text = withScoreBody(`return ${rule} ? 100 : 0;`);
    const run = { ...(await runText(text)), outputs: [] } as unknown as PageRun;
    verdicts.push(computeGoalVerdict('score', score as CloseUp, run));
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
    const [running, checks, ownRun] = [signal(true), signal([{ passed: false }]), signal<PageRun>()];
    const cell = {
      source: { key: 'small/update.ts' },
      runs: { running, checks },
      extensions: new Extensions(),
    } as unknown as Cell;
    const sent: string[] = [];
    void sendWithVerdict(
      computeVerdict(cell, 'code', ownRun),
      async ({ verdict }) => sent.push(verdict),
      () => isNewest,
    );
    await vi.advanceTimersByTimeAsync(seconds * 1000);
    ownRun.value = { status: 'done', outputs: [], cell: { code: 'code' } } as unknown as PageRun;
    await vi.advanceTimersByTimeAsync(1);
    [checks.value, running.value] = [[{ passed: true }], false];
    await vi.advanceTimersByTimeAsync(1);
    expect(sent).toEqual(wanted);
  },
);
