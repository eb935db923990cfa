import { expect, test } from 'vitest';
import { checkEnding, checkHeadings } from '../../../../src/generator/content/checks/step-headings.ts';

test('checkHeadings accepts headings in the right order, with or without the optional ones', () => {
  const text = 'Text.\n\n## Try it\n\n## True or false?\n\n## Your turn: Keep them together\n\n## More\n';
  expect(checkHeadings('score.mdx', text)).toEqual([]);
  expect(checkHeadings('score.mdx', '## Try it\n\n## Your turn: Gather\n')).toEqual([]);
});

test('checkHeadings reports headings that are missing, unknown or out of order', () => {
  expect(checkHeadings('score.mdx', '## More\n\n## Try it\n\n## Beliefs\n')).toEqual([
    'score.mdx:3: "Try it" doesn\'t belong here; a step has the headings Try it, True or false?, Your turn, More, in this order',
    'score.mdx:5: "Beliefs" doesn\'t belong here; a step has the headings Try it, True or false?, Your turn, More, in this order',
    'score.mdx: add "## Your turn"',
  ]);
});

test.each([
  ['<Ending of="a" />\n## Try it\n## Your turn', 0],
  ['## Try it\n<Ending of="a" />\n## Your turn', 0],
  ['## Try it\n## Your turn', 1],
  ['## Try it\n## Your turn\n<Ending of="a" />', 1],
  ['<Ending of="a" />\n## Try it\n<Ending of="a" />\n## Your turn', 1],
])('checkEnding wants one ending above the exercise: %j', (text, mistakes) => {
  expect(checkEnding('a.mdx', text)).toHaveLength(mistakes);
});
