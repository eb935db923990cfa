import { strFromU8, unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { zipForRealCluster } from '../../../../src/browser/pages/chapter/bring/download-files.ts';
import { Draft } from '../../../../src/browser/state/saved-work/draft.ts';
import { FROM_OUTSIDE } from '../../../../src/browser/state/saved-work/origin.ts';
import { CHAPTERS_KEY } from '../../../../src/explain/chapters/key.ts';
import { withFile } from '../../../../src/runtime/card-text.ts';
import { bookFile, scheduler } from '../../../explain/bring/chapter-files.ts';

test('the download for a real cluster leaves out someone else’s code until the reader has run it', async () => {
  const draft = new Draft({ key: CHAPTERS_KEY, original: '' });
  await draft.load({ tab: 'test', history: async () => [], saveRevision: async () => {} });
  const read = (name: string): string =>
    strFromU8(unzipSync(zipForRealCluster(draft).zip)[`real-cluster/${name}`] as Uint8Array).trimEnd();
  draft.write(withFile('', 'scheduler.ts', scheduler('1')));
  draft.replace('handout', withFile('', 'scheduler.ts', scheduler('2')), FROM_OUTSIDE);
  expect([read('admission.ts'), read('scheduler.ts')]).toEqual([bookFile('admission.ts'), scheduler('1')]);
  expect(zipForRealCluster(draft).message).toContain('left out');
  draft.allowRuns();
  expect(read('scheduler.ts')).toBe(scheduler('2'));
});
