import { expect, test } from 'vitest';
import { withRecalledVotes } from '../../../src/workshop/presenter/recalled-votes.ts';

const poll = { cell: '', title: 'Which?', choices: ['Tea', '`java`', 'Milk'], votes: { 1: 0, 2: 1, 3: 1 } };

test('a slide that lists all of a poll’s choices gets their votes', () => {
  const markdown = '# Tea\n- A: ~~Tea~~\n- **B: `java`**\n- Milk\n- Water';
  expect(withRecalledVotes(markdown, [poll]).replaceAll('\u00a0', ' ')).toBe(
    '# Tea\n- A: ~~Tea~~ (1 vote)\n- **B: `java`** (2 votes)\n- Milk (0 votes)\n- Water',
  );
});

test('a slide that only lists some of the choices is unchanged', () => {
  expect(withRecalledVotes('- Tea\n- Milk', [poll])).toBe('- Tea\n- Milk');
});
