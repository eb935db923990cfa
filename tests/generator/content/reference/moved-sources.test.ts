import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { movedSources } from '../../../../src/generator/content/reference/moved-sources.ts';

const engine = 'packages/simulator/src';
const moved = movedSources(engine);

test('every redirect for a moved source file points to an existing file', () => {
  expect(moved.filter(({ to }) => !existsSync(join(engine, to)))).toEqual([]);
});

test('no redirect shadows an existing file', () => {
  expect(moved.filter(({ from }) => existsSync(join(engine, from)))).toEqual([]);
});

test('a moved folder gets a redirect for each of its files', () => {
  expect(moved).toContainEqual({ from: 'trace/state/history.ts', to: 'history/history.ts' });
});
