/** Tests which sentence and which advice a card shows, and that facts stay with their run. */

import { expect, test } from 'vitest';
import { PageStore } from '../../../src/browser/state/run/page-store.ts';
import { Runtimes } from '../../../src/browser/state/run/runtimes.ts';
import { Cell } from '../../../src/browser/widgets/cell/cell.ts';
import {
  chooseFeedback,
  type FeedbackFacts,
  type RunFeedback,
} from '../../../src/explain/change/run-feedback.ts';
import { stubEmptyWork } from '../../browser/state/saved-work/fake-browser.ts';

const [exercise, authored, outputChange] = [['Solved.'], ['Authored.'], ['Two lines differ.']];
const verdict = { text: 'nginx is rejected.', notes: ['A note.'] };
const comparison = { sentence: ['With.'], without: ['Without.'] };
const [done, nearMiss] = [true, false].map((isDone) => ({ isDone, message: 'A message.' }));
const [hint, consequence, admissionAdvice] = ['A hint.', 'It stays Pending.', 'Use has().'];

test.each<[string, FeedbackFacts, Partial<RunFeedback>]>([
  ['says nothing without facts', {}, { sentence: [], without: [], notes: [], advice: undefined }],
  ['puts an exercise first', { exercise, authored, comparison, isFileRefused: true }, { sentence: exercise }],
  [
    'says nothing but the finding when a goal is done',
    { task: done, authored, verdict, admissionAdvice, isFileRefused: true },
    { sentence: [{ mark: '✓ Done.' }, ' ', 'A message.'], notes: [], advice: undefined },
  ],
  [
    'says what the warm-up did when it’s done',
    { task: { isDone: true, message: undefined }, authored, verdict },
    { sentence: [{ mark: '✓ Done.' }, ' ', 'Authored.'] },
  ],
  [
    'prefers a near miss to the verdict',
    { task: nearMiss, authored, verdict },
    { sentence: [{ mark: 'Not yet.' }, ' ', 'A message.'] },
  ],
  [
    'leaves a refused file to its marked line',
    { task: nearMiss, verdict, isFileRefused: true },
    { sentence: [] },
  ],
  ['prefers the author to the verdict', { authored, verdict }, { sentence: authored }],
  [
    'prefers the verdict to a comparison, which still describes the original',
    { verdict, comparison },
    { sentence: [verdict.text], notes: verdict.notes, without: ['Without.'] },
  ],
  [
    'falls back on a comparison if the verdict only has notes',
    { verdict: { ...verdict, text: undefined }, comparison, outputChange },
    { sentence: ['With.'], notes: verdict.notes, isCompared: true },
  ],
  ['falls back on the output’s change', { outputChange }, { sentence: outputChange, isCompared: false }],
  [
    'shows a placeholder for a pending verdict',
    { verdict: 'pending', comparison },
    { sentence: ['Checking how your Pod ends up…'], isPending: true },
  ],
  [
    'shows a placeholder for a pending comparison',
    { comparison: 'pending', outputChange },
    { sentence: ['Comparing with the run without your change…'], isPending: true, isCompared: false },
  ],
  [
    'reports a failed comparison',
    { comparison: 'failed', outputChange },
    { sentence: [expect.stringContaining("Couldn't compare")], isPending: false },
  ],
  ['puts a hint before other advice', { hint, consequence, admissionAdvice, verdict }, { advice: hint }],
  ['says what Kubernetes did after an error', { consequence, admissionAdvice }, { advice: consequence }],
  ['leaves that to the verdict', { consequence, admissionAdvice, verdict }, { advice: undefined }],
  [
    'shows advice on admission next to the verdict',
    { admissionAdvice, verdict },
    { advice: admissionAdvice },
  ],
])('chooseFeedback %s', (_, facts, expected) => {
  expect(chooseFeedback(facts)).toMatchObject(expected);
});

test('a card’s result only has the facts about its own run, whenever they arrive', () => {
  const store = new PageStore(new Runtimes(async () => ''));
  stubEmptyWork();
  const { state } = new Cell({ key: 'card.ts', original: '' }, store, async () => {});
  state.showResult({ run: 1, code: '', outputs: [] });
  state.addFacts(1, { hint });
  const first = state.result.value;
  state.addFacts(2, { outputChange });
  expect(state.result.value).toBe(first);
  state.showResult({ run: 2, code: '', outputs: [] });
  state.addFacts(1, { comparison });
  state.addFacts(2, { authored });
  expect(state.result.value).toEqual({ run: 2, code: '', outputs: [], authored });
});
