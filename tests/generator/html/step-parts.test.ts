import { expect, test } from 'vitest';
import { splitStepHtml } from '../../../src/generator/html/step-parts.ts';

const lesson = '<h2 id="try-it">Try it</h2><div class="step-ending">Answer</div>';
const question = '<h2 id="true-or-false">True or false?</h2><p>False.</p>';
const rest =
  '<h2 id="your-turn">Your turn: <code>ls</code></h2><p>Go.</p><h2 id="more">More</h2><p>Deeper</p>';
const exercise = { id: 'your-turn', title: 'Your turn: <code>ls</code>', body: '<p>Go.</p>' };

test.each([
  ['', [exercise]],
  [question, [{ id: 'true-or-false', title: 'True or false?', body: '<p>False.</p>' }, exercise]],
])('splitStepHtml folds the sections between “Try it” and More: %s', (between, folds) =>
  expect(splitStepHtml(lesson + between + rest)).toEqual({ lesson, folds, more: '<p>Deeper</p>' }),
);

test('splitStepHtml leaves the experiments and the program unfolded after an early ending', () => {
  const early =
    '<div class="step-ending">Answer</div><h2 id="what-if">What if?</h2><h2 id="try-it">Try it</h2>';
  expect(splitStepHtml(early + rest)).toMatchObject({ lesson: early, folds: [exercise] });
});
