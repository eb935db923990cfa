/** Checks that each example program on the errors page prints the error that it illustrates. */
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fewThenSlow } from '@one-pod/simulator/internal/tests/soak.ts';
import { expect, test } from 'vitest';
import { parseErrorGroups } from '../../src/generator/content/error-groups.ts';
import { runCell } from './run-cell.ts';

const text = readFileSync(join(resolve(import.meta.dirname, '../..'), 'content/pages/errors.mdx'), 'utf8');
const errors = parseErrorGroups(text).flatMap((group) => group.errors);

test('parseErrorGroups finds every error on the page', () => {
  expect(errors.length).toBeGreaterThan(10);
  expect(errors).toHaveLength(text.split('</ErrorMessage>').length - 1);
});

const withProgram = errors.flatMap(({ message, program }) => (program ? [{ message, program }] : []));

for (const [some, options] of fewThenSlow(withProgram, 3))
  test.each(some)('$program shows $message', options, async ({ message, program }) => {
    const { shown, error } = await runCell(program);
    expect(error).toBeUndefined();
    expect(shown.join('\n')).toContain(message);
  });
