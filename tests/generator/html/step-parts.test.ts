import { expect, test } from 'vitest';
import { splitStepHtml } from '../../../src/generator/html/step-parts.ts';

const lesson = '<h2 id="try-it">Try it</h2><div class="step-ending">Answer</div>';
const rest = '<h2 id="your-turn">Your turn</h2><h2 id="more">More</h2>';

test.each(['', '<h2 id="true-or-false">True or false?</h2><p>False.</p>'])(
  'splitStepHtml splits after the step’s ending and before its exercise: %s',
  (between) => expect(splitStepHtml(lesson + between + rest)).toEqual({ lesson, between, rest }),
);

test('splitStepHtml treats all of a step without an ending as the lesson', () => {
  expect(splitStepHtml(rest)).toEqual({ lesson: rest, between: '', rest: '' });
});
