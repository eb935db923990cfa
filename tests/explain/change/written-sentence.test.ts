/** Tests that the prewritten sentence for a suggested change or an exercise only appears if it's true. */
import { expect, test } from 'vitest';
import {
  describeExerciseResult,
  describeSuggestedChange,
} from '../../../src/explain/change/written-sentence.ts';

const outcome = { words: 'nginx goes to **node-3**.', evidence: ['+ nginx … node-3', '- node-1'] };
const suggested = "run({ node: 'node-3' }); // Why not?";
const output = 'nginx   Running   node-3';

test('describeSuggestedChange recognizes the suggested edit regardless of spacing, quotes and comments', () => {
  for (const code of [suggested, 'run({node:"node-3"});\n'])
    expect(describeSuggestedChange(outcome, suggested, { code, output })).toEqual([
      'With your change, ',
      'nginx goes to ',
      { mark: 'node-3' },
      '.',
    ]);
});

test.each([
  ['another program', { code: "run({ node: 'node-3 ' });", output }],
  ['more than the change', { code: `${suggested}\nstop();`, output }],
  ['output without the evidence', { code: suggested, output: 'nginx Pending\nnode-3' }],
  ['output against the evidence', { code: suggested, output: `${output}\nweb node-1` }],
])('a run with %s gets no prewritten sentence', (_name, ran) => {
  expect(describeSuggestedChange(outcome, suggested, ran)).toBeUndefined();
});

test('describeExerciseResult only says “Solved” if every check passed', () => {
  const first = { passed: true, words: 'Fine.', outcome: 'it **works**.' };
  expect(describeExerciseResult([first])).toEqual(['Solved: ', 'it ', { mark: 'works' }, '.']);
  expect(describeExerciseResult([first, { passed: false, words: 'web is Pending. Find out why.' }])).toEqual([
    'Not solved yet. ',
    'web is Pending.',
  ]);
});
