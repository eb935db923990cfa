import { expect, test } from 'vitest';
import { shortPodName } from '../../../src/browser/pictures/fleet/pod-name.ts';

test.each([
  ['sample-8579849b58-8qfjf', 240, 'sample-8579849b58-8qfjf'],
  ['sample-8579849b58-8qfjf', 110, 'sample…8qfjf'],
  ['sample-8579849b58-8qfjf', 40, '8qfjf'],
  ['database-12', 40, '12'],
  ['web-server', 40, 'web…'],
  ['nginx', 40, 'nginx'],
])('shortPodName fits %s into %d px as %s', (name, width, short) => {
  expect(shortPodName(name, width)).toBe(short);
});
