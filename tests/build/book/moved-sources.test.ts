import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { movedSources } from '../../../src/build/book/moved-sources.ts';

const engine = 'src/engine';
const moved = movedSources(engine);

test('an old link leads to a file that is there', () => {
  expect(moved.filter(({ to }) => !existsSync(join(engine, to)))).toEqual([]);
});

test('an old link is not the address of another file', () => {
  expect(moved.filter(({ from }) => existsSync(join(engine, from)))).toEqual([]);
});

test('the files of a folder have moved with it', () => {
  expect(moved).toContainEqual({ from: 'trace/state/history.ts', to: 'history/history.ts' });
});
