import { expect, test } from 'vitest';
import { checkHeadings } from '../../../src/build/book/step-headings.ts';

test('a step with its headings in order has no mistake, with or without those that may be left out', () => {
  const text = 'Text.\n\n## Try it\n\n## True or false?\n\n## Your turn: Keep them together\n\n## More\n';
  expect(checkHeadings('score.mdx', text)).toEqual([]);
  expect(checkHeadings('score.mdx', '## Try it\n\n## Your turn: Gather\n')).toEqual([]);
});

test('a heading that is missing, unknown or out of order is named with its line', () => {
  expect(checkHeadings('score.mdx', '## More\n\n## Try it\n\n## Beliefs\n')).toEqual([
    'score.mdx:3: "Try it" doesn\'t belong here; a step has the headings Try it, True or false?, Your turn, More, in this order',
    'score.mdx:5: "Beliefs" doesn\'t belong here; a step has the headings Try it, True or false?, Your turn, More, in this order',
    'score.mdx: add "## Your turn"',
  ]);
});
