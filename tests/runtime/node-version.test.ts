import { expect, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { checkNodeVersion, MIN_NODE_VERSION } from '../../src/runtime/node-version.ts';

test.each([
  ['24.18.1', 'one-pod needs Node.js 26 or later, but this is 24.18.1.'],
  ['26.0.0', undefined],
  ['100.1.0', undefined],
])('checkNodeVersion with %s returns %s', (version, message) => {
  expect(checkNodeVersion('one-pod', version)).toBe(message);
});

test('package.json asks for the same Node.js', () => {
  expect(manifest.engines.node).toBe(`>=${MIN_NODE_VERSION}`);
});
