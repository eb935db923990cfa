/**
 * Checks that every export, page and program of an earlier release still exists. No command or snapshot
 * update removes an entry from a release's list.
 */
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { currentEntries, releasedEntries, releasedLists } from '../../scripts/released.ts';

const current = currentEntries();

test.each([
  ['export', 'export it from packages/simulator/src/index.ts again'],
  ['value', 'export it from packages/simulator/src/index.ts again, and not only as a type'],
  [
    'page',
    'keep the page; for a source file, add a line to src/generator/content/reference/moved-sources.ts',
  ],
  ['program', 'keep it on a page, or add it to content/cells/retired.yaml'],
])('every released %s still exists', (kind, advice) => {
  const released = releasedEntries().filter((entry) => entry.startsWith(`${kind} `));
  expect(released).not.toEqual([]);
  expect(
    released.filter((entry) => !current.has(entry)),
    advice,
  ).toEqual([]);
});

test('no release’s list of exports, pages and programs was edited or deleted', () => {
  const digests = Object.entries(releasedLists()).map(([name, text]) => [
    name,
    createHash('sha256').update(text.replaceAll('\r\n', '\n')).digest('hex').slice(0, 16),
  ]);
  expect(Object.fromEntries(digests), 'add a line for a new release, but never change one').toEqual({
    'b396dbc.txt': '927ccabfeac131ae',
    '9a6b3e88.txt': 'd4bb2e295c91fa62',
    '8d309067.txt': '6dfcaed2583a65f1',
    'ec37a16e.txt': '35a263ef76a5b940',
    '3221cb0f.txt': '1156f7f17e1e6fc3',
    '43a60b4a.txt': 'b7eba2e9b8771cf9',
    '01fe6871.txt': '9b20b4f768eda956',
    'b203642b.txt': '9086ccf40d199472',
    '5c7b100b.txt': '1d0b7ee8c689d13d',
    '8f469b73.txt': 'f428cd46065247cf',
    'f580c93a.txt': '31541c1c904ad9fe',
    '990543a0.txt': '029a56e1b7eaefa7',
    'c78be430.txt': '5b2eb3d7a301411b',
    '3dcb6a8f.txt': '6d4ca782a5f68d57',
    'd914606e.txt': '631a9558e1add52e',
    '97a88263.txt': 'f8cfb875799fc462',
    '8dcd4cb2.txt': 'b929f47fba13d04a',
    '00191c5a.txt': 'c019ff35832d64b8',
    'b1d8e353.txt': '600b39deaf9ae7d9',
  });
});
