import { expect, test } from 'vitest';
import { withOriginMarks } from '../../../../../src/browser/state/saved-work/migration/origin-marks.ts';
import type { RevisionReason } from '../../../../../src/browser/state/saved-work/revision.ts';

test.each([
  ['typed a, solution b, undone a', false],
  ['typed a, typed b, restored a', false],
  ['typed a, restored handout, typed b', true],
  ['link a, typed b, solution c', true],
  ['link a, reset book, typed b', false],
  ['link a, typed b, reset book, undone b', true],
  ['link a, reset book, typed b, restored a', true],
  ['link a, reset book, typed a', true],
  ['typed a imported, typed b', true],
  ['typed a imported, reset book imported, typed b, typed book, typed c', false],
  ['reset a imported, restored a', true],
])('after the history “%s”, the card’s text counts as someone else’s: %s', (changes, expected) => {
  const history = changes.split(', ').map((change, at) => {
    const [reason, text = '', imported] = change.split(' ');
    const revision = { cell: 'a.ts', tab: '', began: at, at, reason: reason as RevisionReason, text };
    return imported ? { ...revision, isFromOutside: true as const } : revision;
  });
  expect(withOriginMarks(history).at(-1)?.waitsForRun).toBe(expected);
});
