/** Tests the draft that the five chapters share. */
import { expect, test } from 'vitest';
import { Draft, type DraftStorage } from '../../../../src/browser/state/saved-work/draft.ts';
import { FROM_LINK } from '../../../../src/browser/state/saved-work/origin.ts';
import type { Revision } from '../../../../src/browser/state/saved-work/revision.ts';
import { joinFiles } from '../../../../src/runtime/card-text.ts';

const files = (first: string, second: string): string =>
  joinFiles({ first, others: { 'admission.ts': second } });
const source = { key: 'cluster/run.ts', original: files('run', 'admit'), unusedFiles: [] };

/** Saves an edit of the first file, and returns the storage of a second browser tab. */
async function saveEdit(): Promise<DraftStorage> {
  const revisions: Revision[] = [];
  const storage: DraftStorage = {
    tab: 'first',
    history: async () => revisions,
    saveRevision: async (revision) => void revisions.push(revision),
  };
  const draft = new Draft(source);
  await draft.load(storage);
  draft.write(files('my run', 'admit'));
  return { ...storage, tab: 'second' };
}

test('an edited link only replaces the saved draft when the reader asks', async () => {
  const draft = new Draft(source);
  await draft.load(await saveEdit());
  draft.show(files('their run', 'admit'), FROM_LINK);
  draft.allowRuns();
  draft.write(files('their run', 'my admit'));
  expect(draft.savedText).toBe(files('my run', 'admit'));
  draft.saveShown();
  expect(draft.savedText).toBe(files('their run', 'my admit'));
  expect(draft.origin.value.kind).toBe('outside');
});
