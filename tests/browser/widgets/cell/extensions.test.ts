/** Tests `Extensions`, through which several parts of a page add hooks to one card. */
import { expect, test } from 'vitest';
import { Extensions } from '../../../../src/browser/widgets/cell/extensions.ts';

test('extensions with different hooks are all used', () => {
  const extensions = new Extensions();
  extensions.add({ pauseMs: 1 });
  extensions.add({ graceMs: 2 });
  expect([extensions.get('pauseMs'), extensions.get('graceMs')]).toEqual([1, 2]);
});

test('a second extension with the same hook is refused, and changes nothing', () => {
  const extensions = new Extensions();
  extensions.add({ pauseMs: 1 });
  expect(() => extensions.add({ graceMs: 2, pauseMs: 3 })).toThrow('already has an extension with pauseMs');
  expect([extensions.get('pauseMs'), extensions.get('graceMs')]).toEqual([1, undefined]);
});
