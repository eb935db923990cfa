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

const [exercise, authored, outputChange] = [['Solved.'], ['Authored.'], ['Two lines differ.']];
const picture = { sentence: ['Drawn.'], without: ['The book’s caption.'], captions: ['Drawn.'] };
const comparison = { sentence: ['With.'], without: ['Without.'], failedCommand: [' A command fails.'] };
const [hint, consequence, admissionAdvice] = ['A hint.', 'It stays Pending.', 'Use has().'];

test.each<[string, FeedbackFacts, Partial<RunFeedback>]>([
  ['says nothing without facts', {}, { sentence: [], without: [], advice: undefined, isAnswered: false }],
  ['puts an exercise first', { exercise, authored, picture, comparison }, { sentence: exercise }],
  ['prefers the author to the picture', { authored, picture }, { sentence: authored, isAnswered: true }],
  ['prefers the picture to a comparison', { picture, comparison }, { ...picture, isAnswered: true }],
  [
    'adds a failed command to a picture’s open sentence',
    { picture: { ...picture, isOpen: true }, comparison },
    { sentence: ['Drawn.', ' A command fails.'] },
  ],
  [
    'prefers a comparison to the output’s change',
    { comparison, outputChange },
    { sentence: ['With.'], without: ['Without.'], isCompared: true, isAnswered: false },
  ],
  ['falls back on the output’s change', { outputChange }, { sentence: outputChange, isCompared: false }],
  [
    'describes the original with the comparison if the picture doesn’t',
    { authored, picture: { sentence: ['It crashes.'] }, comparison },
    { without: ['Without.'] },
  ],
  [
    'shows a placeholder for a pending comparison',
    { comparison: 'pending', outputChange },
    { sentence: ['Comparing with the run without your change…'], isPending: true, isCompared: false },
  ],
  [
    'shows an answer while the comparison is pending',
    { comparison: 'pending', picture },
    { sentence: ['Drawn.'], isPending: true },
  ],
  [
    'reports a failed comparison',
    { comparison: 'failed', outputChange },
    { sentence: [expect.stringContaining("Couldn't compare")], isPending: false },
  ],
  ['puts a hint before other advice', { hint, consequence, admissionAdvice, picture }, { advice: hint }],
  ['says what Kubernetes did after an error', { consequence, admissionAdvice }, { advice: consequence }],
  ['leaves that to the picture', { consequence, admissionAdvice, picture }, { advice: undefined }],
  [
    'shows advice on admission next to the picture',
    { admissionAdvice, picture },
    { advice: admissionAdvice },
  ],
])('chooseFeedback %s', (_, facts, expected) => {
  expect(chooseFeedback(facts)).toMatchObject(expected);
});

test('a card’s result only has the facts about its own run, whenever they arrive', () => {
  const store = new PageStore(new Runtimes(async () => ''));
  const { runs } = new Cell({ key: 'card.ts', original: '' }, store, async () => {});
  runs.showResult({ run: 1, code: '', outputs: [] });
  runs.addFacts(1, { hint });
  const first = runs.result.value;
  runs.addFacts(2, { picture });
  expect(runs.result.value).toBe(first);
  runs.showResult({ run: 2, code: '', outputs: [] });
  runs.addFacts(1, { comparison });
  runs.addFacts(2, { authored });
  expect(runs.result.value).toEqual({ run: 2, code: '', outputs: [], picture, authored });
});
