/** The verdict that a submission carries, for the busy days of steps 7 and 14. */
import { expect, test } from 'vitest';
import type { CloseUp } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/workbench/mutate.tsx';
import { closeUp as score } from '../../../../src/browser/pictures/close-ups/workbench/score.tsx';
import type { PageRun } from '../../../../src/browser/state/run/run.ts';
import { goalVerdict } from '../../../../src/browser/widgets/class/verdict.ts';
import { readCardText } from '../../../../src/build/book/card-files.ts';
import { workbenchSolutions } from '../../../../src/build/book/goal-solutions.ts';
import { runText } from '../../../content/run-cell.ts';
import { scoring } from '../../pages/class/plugins.ts';

const step = 'mutating-admission';
const original = readCardText(closeUp.program);
const solve = workbenchSolutions.mutate[0];
const solved = typeof solve === 'function' ? solve(original, closeUp.settings) : '';
const task = `goals/${step}/2`;

async function verdictOn(text: string, outputs: PageRun['outputs'] = []) {
  return goalVerdict(step, closeUp as CloseUp, { ...(await runText(text)), outputs } as unknown as PageRun);
}

test('a webhook that misses init containers differs from one that never started', {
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

test('plugins with the same problem get the same verdict', { tags: ['slow'] }, async () => {
  const verdicts = [];
  // The first has no good day, and the second has three.
  for (const rule of ["node.name <= 'node-4'", 'node.allocatable.milliCpu >= 6000']) {
    const text = scoring(`return ${rule} ? 100 : 0;`);
    const run = { ...(await runText(text)), outputs: [] } as unknown as PageRun;
    verdicts.push(goalVerdict('score', score as CloseUp, run));
  }
  const same = { task: 'goals/score/2', verdict: 'On a busy day, there’s no node for 1 Pod.' };
  expect(verdicts).toEqual([same, same]);
});
