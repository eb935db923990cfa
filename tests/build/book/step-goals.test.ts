import { expect, test } from 'vitest';
import { solutions } from '../../../src/build/book/goal-solutions.ts';
import { scoreAnswers } from '../../../src/build/book/scheduler-answers.ts';
import { goalsOf } from '../../../src/build/book/step-goals.ts';

// every-close-up.test.ts runs the answers.
test('the solutions page has code for every goal', { tags: ['slow'] }, async () => {
  for (const step of Object.keys(solutions))
    for (const { key, changes } of await goalsOf(step)) expect(changes[0]?.code, key).toMatch(/\S/);
  expect((await goalsOf('score'))[1]?.changes).toEqual([
    { file: 'score.ts', code: `${scoreAnswers[0]}\n\n// …\n\nawait busyDay();` },
  ]);
});
