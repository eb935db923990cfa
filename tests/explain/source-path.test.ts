import { expect, test } from 'vitest';
import { sourcePath } from '../../src/explain/source-path.ts';

test.each([
  ['', undefined, 'source/'],
  ['scheduler/plugins', undefined, 'source/scheduler/plugins/'],
  ['scheduler/plugins/', undefined, 'source/scheduler/plugins/'],
  ['index.ts', undefined, 'source/#index.ts'],
  ['trace/steps.ts', 27, 'source/trace/#steps.ts:L27'],
  ['host/globals.d.ts', 3, 'source/host/#globals.d.ts:L3'],
])('sourcePath(%j, %j) is %s', (path, line, address) => {
  expect(sourcePath(path, line)).toBe(address);
});
