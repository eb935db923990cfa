import { expect, test } from 'vitest';
import { describeChangedLines } from '../../../src/explain/change/changed-lines.ts';

test.each([
  ['a\nb\nc', ''],
  ['a\r\n  x\r\nc', 'In run.ts, changed line 2: x'],
  ['a', 'In run.ts, removed lines 2 to 3.'],
  ['x\na\nb\nc\nc\ny\nz', 'In run.ts, added line 1: x\nadded lines 5 to 7.'],
  ['a\nb\nc\n//# file=pod.yaml\nkind: Pod', 'In pod.yaml, added line 1: kind: Pod'],
])('describeChangedLines describes the edit to %j as %j', (after, description) => {
  expect(describeChangedLines('a\nb\nc', after, 'run.ts')).toBe(description);
});
