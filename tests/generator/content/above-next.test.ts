import { expect, test } from 'vitest';
import { measureAboveNext } from '../../../src/generator/content/above-next.ts';
import { type BookStep, stepNumbered } from '../../../src/generator/content/steps.ts';

const intro =
  '---\nnumber: 1\n---\n\nIt <Claim id="a">runs `kubectl get`.</Claim>\n\n```text\nno prose\n```\n\n';
const tryIt = '## Try it\n\n<Cell file="a.ts">\nChange it.\n</Cell>\n\n';
const ending = '<Ending of="a" />\n\n';

test.each([
  [intro + ending + tryIt, { words: 8, hasProgram: false }],
  [intro + tryIt + ending, { words: 10, hasProgram: true }],
])(
  'measureAboveNext counts the paragraphs down to the ending, and the ending itself: %#',
  (text, expected) => {
    const step = {
      ...stepNumbered(1),
      question: 'Why?',
      answer: 'Because.',
      afterward: 'Go on.',
    } as BookStep;
    expect(measureAboveNext({ ...step, text: `${text}## More\n\nOptional text.` })).toEqual(expected);
  },
);
