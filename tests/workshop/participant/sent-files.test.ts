/** Tests which of a card's files a participant submits, and which ones the instructor's page fills in. */
import { expect, test } from 'vitest';
import { type Files, joinFiles } from '../../../src/runtime/card-text.ts';
import { CONTEST_CELL } from '../../../src/workshop/participant/contest.ts';
import { addMissingYamlFiles, selectFilesToSend } from '../../../src/workshop/participant/sent-files.ts';

const card = (others: Files, first = 'code'): string => joinFiles({ first, others });
const kB = (count: number): string => 'x'.repeat(1_000 * count);

test('cluster.yaml is omitted from a contest submission, but not from other submissions', () => {
  const text = card({ 'cluster.yaml': 'mine', 'scheduler.yaml': 'weights' });
  expect(selectFilesToSend(CONTEST_CELL, text)).toEqual({
    text: card({ 'scheduler.yaml': 'weights' }),
    tooLarge: [],
  });
  expect(selectFilesToSend('steps/filter.ts', text)).toEqual({ text, tooLarge: [] });
});

test('the largest YAML files are omitted until the submission fits the size limit', () => {
  const others = { 'a.yaml': kB(30), 'cluster.yaml': kB(900), 'b.yaml': kB(40), 'policy.yaml': 'rule' };
  expect(selectFilesToSend('steps/filter.ts', card(others))).toEqual({
    text: card({ 'a.yaml': kB(30), 'policy.yaml': 'rule' }),
    tooLarge: ['cluster.yaml', 'b.yaml'],
  });
});

test('the instructor’s YAML files are only added where the submission lacks them', () => {
  const own = card({ 'cluster.yaml': 'handed out', 'scheduler.yaml': 'theirs' }, 'their code');
  expect(addMissingYamlFiles(card({ 'scheduler.yaml': 'sent' }), own)).toBe(
    card({ 'cluster.yaml': 'handed out', 'scheduler.yaml': 'sent' }),
  );
});
