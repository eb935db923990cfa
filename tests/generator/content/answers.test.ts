/** Tests the one-line `answer` in each step's frontmatter, which the epilogue lists. */
import { expect, test } from 'vitest';
import { bookSteps, stepFrontmatter } from '../../../src/generator/content/steps.ts';

test('no two steps have the same `answer` in their frontmatter', () => {
  expect(new Set(bookSteps().map(({ answer }) => answer)).size).toBe(bookSteps().length);
});

test('a step is rejected if its answer is missing, or longer than a line', () => {
  const step = { number: 1, question: 'Why?', contents: 'Why?', moment: { kind: 'etcd.put' } };
  const accepts = (answer?: string): boolean => stepFrontmatter.safeParse({ ...step, answer }).success;
  expect(accepts('It scored highest.')).toBe(true);
  expect(accepts()).toBe(false);
  expect(accepts('It scored highest.'.repeat(5))).toBe(false);
});
