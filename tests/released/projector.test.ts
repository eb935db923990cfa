/** Checks the projector URLs of release c78be430: for steps, workbenches, and the links on `/workshop/`. */
import { expect, test } from 'vitest';
import { GET } from '../../src/pages/cells.json.ts';
import { readFixture } from './recordings.ts';

test('each released #projector URL names a program that still exists', async () => {
  // If a program has moved to another page, the projector looks it up here.
  const pages: Record<string, string> = await GET().json();
  const addresses = readFixture('c78be430/projector.list').trim().split('\n');
  expect(addresses.filter((address) => !Object.hasOwn(pages, address.replace(/.*#projector\//, '')))).toEqual(
    [],
  );
});
