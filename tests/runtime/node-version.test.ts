import { expect, test } from 'vitest';
import { findRequiredUpgrade } from '../../src/runtime/node-version.ts';

test.each([
  ['20.19.0', '22.18'],
  ['22.9.0', '22.18'],
  ['22.18.0', undefined],
  ['23.0.0', '23.6'],
  ['23.5.0', '23.6'],
  ['23.6.0', undefined],
  ['23.11.1', undefined],
  ['24.0.0', undefined],
])('findRequiredUpgrade(%s) returns %s', (version, upgrade) => {
  expect(findRequiredUpgrade(version)).toBe(upgrade);
});
