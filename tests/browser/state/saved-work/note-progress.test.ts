/** Tests how solved goals and questions are recorded. */
import { afterEach, expect, test, vi } from 'vitest';
import { readMarker } from '../../../../src/browser/state/saved-work/marker.ts';
import { noteSolved } from '../../../../src/browser/state/saved-work/note-progress.ts';
import { goalKey, kindOfKey, questionKey } from '../../../../src/explain/progress-keys.ts';

const PAGE_WORK = '../../../../src/browser/state/saved-work/page-work.ts';
const [goal, question] = [goalKey('score', 1), questionKey('scheduler', 'ties')];

afterEach(() => {
  vi.unstubAllGlobals();
  vi.doUnmock(PAGE_WORK);
});

test('goals and questions don’t count as exercises', () => {
  expect([goal, question].map(kindOfKey)).toEqual(['goal', 'question']);
});

test('solved goals and questions are stored together, each only once', async () => {
  const [items, saveProgress] = [new Map<string, string>(), vi.fn()];
  vi.doMock(PAGE_WORK, () => ({ pageWork: () => ({ saveProgress }) }));
  vi.stubGlobal('localStorage', { getItem: items.get.bind(items), setItem: items.set.bind(items) });
  vi.stubGlobal('document', {});
  vi.stubGlobal('addEventListener', () => {});
  const savedKeys = (): string[] => saveProgress.mock.calls.map(([{ solved }]) => solved[0].cell);
  // `vi.dynamicImportSettled` would also wait for the imports of other test files in this worker.
  noteSolved(goal, 14);
  await expect.poll(savedKeys).toEqual([goal]);
  noteSolved(goal, 14);
  noteSolved(question, 0);
  await expect.poll(savedKeys).toEqual([goal, question]);
  expect(readMarker().solved).toEqual({ [goal]: 14, [question]: 0 });
});

test('progress and warm-ups that an earlier release saved are read unchanged', () => {
  const saved = { texts: ['a.ts'], solved: { 'a.ts': 3 }, read: [1, 2], latest: 3, warmUps: [2] };
  const items = new Map([['one-pod.kept', JSON.stringify(saved)]]);
  vi.stubGlobal('localStorage', { getItem: items.get.bind(items) });
  expect(readMarker()).toEqual(saved);
});
