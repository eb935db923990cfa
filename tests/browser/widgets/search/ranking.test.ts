import { expect, test } from 'vitest';
import { normalizedName } from '../../../../src/browser/widgets/search/ranking.ts';
import { glossary } from '../../../../src/generator/content/glossary.ts';
import { bookSteps } from '../../../../src/generator/content/steps.ts';

test.each([
  ['requests vs. limits', 'What’s the difference between a limit and a request?'],
  ['Pods', 'what is a pod'],
  ['x509: certificate', 'X509 certificate'],
])('"%s" and "%s" normalize to the same name', (one, other) => {
  expect(normalizedName(one)).toBe(normalizedName(other));
});

test('normalizing keeps significant words such as “not”', () => {
  expect(normalizedName('node not ready')).not.toBe(normalizedName('node ready'));
});

test('no step title, search phrase or glossary term normalizes to an empty name', () => {
  const phrases = [
    ...bookSteps().flatMap(({ title, searches }) => [title, ...searches]),
    ...glossary().flatMap(({ word, forms }) => [word, ...forms]),
  ];
  expect(phrases.filter((phrase) => normalizedName(phrase) === '')).toEqual([]);
});

test.each([
  ['Where did the rest of the Pod come from?', 1],
  ['Why can’t you run nginx twice?', 4],
  ['What was created?', 11],
  ['Who told the scheduler?', 12],
  ['Why node-1?', 14],
  ['How does the node get your Pod?', 15],
  ['What does the kubelet do with a new Pod?', 16],
])('the released title “%s” is a search phrase of step %i, and of no other', (title, number) => {
  const steps = bookSteps().filter(({ searches }) =>
    searches.some((phrase) => normalizedName(phrase) === normalizedName(title)),
  );
  expect(steps.map((step) => step.number)).toEqual([number]);
});
