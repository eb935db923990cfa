import { expect, test } from 'vitest';
import { mirroredOrigin } from '../../../../src/browser/state/saved-work/file-origins.ts';
import { FROM_OUTSIDE, OWN } from '../../../../src/browser/state/saved-work/origin.ts';
import type { Revision } from '../../../../src/browser/state/saved-work/revision.ts';

test('if two revisions have the same text, mirroredOrigin returns the first one’s origin', () => {
  const unmarked: Revision = {
    cell: 'lab/cluster.ts',
    began: 0,
    at: 0,
    tab: 'a',
    reason: 'typed',
    text: '// code',
  };
  const marked: Revision = { ...unmarked, isFromOutside: true };
  expect(mirroredOrigin([marked, unmarked], '// code')).toBe(FROM_OUTSIDE);
  expect(mirroredOrigin([unmarked, marked], '// code')).toBe(OWN);
});
