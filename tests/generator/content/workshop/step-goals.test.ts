import { expect, test } from 'vitest';
import { solutions } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { scoreAnswers } from '../../../../src/generator/content/workshop/scheduler-answers.ts';
import { goalsOf } from '../../../../src/generator/content/workshop/step-goals.ts';

// This only checks that the solutions exist. every-close-up.test.ts runs them.
test('the solutions page has code for every goal', { tags: ['slow'] }, async () => {
  for (const step of Object.keys(solutions))
    for (const { key, changes } of await goalsOf(step)) expect(changes[0]?.code, key).toMatch(/\S/);
  const goals = await goalsOf('score');
  expect(goals.map(({ key }) => key)).toEqual(['goals/score/1', 'goals/score/3', 'goals/score/2']);
  expect(goals[2]?.changes).toMatchObject([{ file: 'plugin.ts', code: scoreAnswers[0] }]);
});
