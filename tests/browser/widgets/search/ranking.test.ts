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
