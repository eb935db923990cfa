import { expect, test } from 'vitest';
import { functionAtLine, listFunctions } from '../../../src/explain/chapters/functions.ts';

const CODE = `import { x } from './x.ts';

/** First. */
export function first() {
  if (
}

function helper() {}


// Second.
export async function second() {}`;

test('a function’s lines include its comment and the helpers below it, even if the code is half typed', () => {
  expect(listFunctions(CODE)).toEqual([
    { name: 'first', lines: [3, 9] },
    { name: 'second', lines: [11, 12] },
  ]);
});

test('a line belongs to the function around it, and an import belongs to none', () => {
  expect([1, 5, 11].map((line) => functionAtLine(CODE, line))).toEqual([undefined, 'first', 'second']);
});
