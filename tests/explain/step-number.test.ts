import { expect, test } from 'vitest';
import { type StepName, stepNumber } from '../../src/explain/step-number.ts';
import { bookSteps } from '../../src/generator/content/steps.ts';

test('each of Part 2’s steps has its page’s number', () => {
  const steps = bookSteps().slice(0, 23);
  expect(steps.map(({ name }) => stepNumber(name as StepName))).toEqual(steps.map(({ number }) => number));
});
