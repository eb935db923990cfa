import { describe, expect, test } from 'vitest';
import { lessonWork } from '../../../../src/browser/pages/links/lesson-work.ts';
import { type Settings, withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { homeOf } from '../../../../src/browser/state/saved-work/home.ts';
import { readCardText } from '../../../../src/build/book/card-files.ts';
import { lessonKey, type Workbench, workbenches, workbenchKey } from '../../../../src/explain/workbenches.ts';
import { fileIn } from '../../../../src/runtime/card-text.ts';
import { closeUpOf, recordedProgram, releases } from '../../../released/recordings.ts';

async function open(name: Workbench['name']) {
  const workbench = workbenches.find((each) => each.name === name) as Workbench;
  const { settings: places = {} } = await closeUpOf(workbench.step);
  const book = readCardText(lessonKey(workbench));
  const set = (settings: Settings, text = book): string => withSettings(text, settings, places);
  const original = set({ busyDay: true });
  const bring = (lesson: string, current = original) =>
    lessonWork(workbench, { lesson, current, original }, places);
  return { book, original, places, set, bring };
}

test.each([
  ['score', { taintWeight: 1, yourWeight: 4 }],
  ['filter', { isCordoned: true, disk: 'ssd', cpu: '1500m' }],
  ['mutate', { automount: false, disabled: ['ServiceAccount'] }],
  ['validate', { sendsRisky: true, level: 'baseline' }],
] as const)(
  '%s: controls that set up the lesson, and comments, bring nothing along',
  async (name, settings) => {
    const { set, bring } = await open(name);
    expect(bring(`// My note.\n${set(settings)}`)).toBeUndefined();
  },
);

test('a function comes with its helpers and its weight, and the workbench keeps its cluster', async () => {
  const { original, set, bring } = await open('score');
  const edit = (text: string): string => `const points = 7;\n${text.replace('return 0;', 'return points;')}`;
  const current = original.replace('cpu: 8', 'cpu: 16');
  expect(bring(edit(set({ yourWeight: 4, taintWeight: 1 })), current)).toEqual({
    text: edit(set({ yourWeight: 4 }, current)),
    files: ['score.ts'],
    replacesWork: false,
  });
});

test('a favorite is a changed function, and it replaces the workbench’s only once', async () => {
  const { original, set, bring } = await open('score');
  const [lesson, text] = [set({ favorite: 'node-2' }), set({ favorite: 'node-2' }, original)];
  expect(bring(lesson, original.replace('return 0;', 'return 1;'))).toEqual({
    text,
    files: ['score.ts'],
    replacesWork: true,
  });
  expect(bring(lesson, text)).toBeUndefined();
});

test('a webhook comes without the lesson’s obstacles, and the workbench keeps its request', async () => {
  const { original, set, bring } = await open('mutate');
  const edit = (text: string): string => text.replace("team: 'web'", "team: 'shop'");
  const current = set({ user: 'jane' }, original);
  expect(bring(edit(set({ automount: false, disabled: ['ServiceAccount'] })), current)).toEqual({
    text: edit(current),
    files: ['mutating-admission.ts'],
    replacesWork: false,
  });
});

test('a policy comes without the risky Pod', async () => {
  const { original, set, bring } = await open('validate');
  const lesson = set({ readsInit: true, sendsRisky: true });
  const text = set({ readsInit: true }, original);
  expect(bring(lesson)).toEqual({ text, files: ['policy.yaml'], replacesWork: false });
  expect(bring(lesson, original.replace('[Deny]', '[Warn]'))).toMatchObject({ text, replacesWork: true });
});

test('a cluster.yaml that was edited with Busy day off comes along', async () => {
  const { book, original, bring } = await open('filter');
  const edit = (text: string): string => text.replace('cpu: 8', 'cpu: 16');
  expect(bring(edit(book))).toEqual({ text: edit(original), files: ['cluster.yaml'], replacesWork: false });
});

test('a program without its last line brings only its function', async () => {
  const { book, original, bring } = await open('score');
  const edit = (text: string): string => text.replace('return 0;', 'return 1;');
  expect(bring(edit(book).replace('await onePod();', ''))?.text).toBe(edit(original));
});

describe.each(releases)('release $name', (release) => {
  test.each(workbenches)('an edited $name arrives with Busy day on', async (workbench) => {
    const { bring } = await open(workbench.name);
    const key = lessonKey(workbench);
    const { text = '' } = bring(`const mine = 1;\n${recordedProgram(key, release)}`) ?? {};
    expect(fileIn(text)).toContain('const mine = 1;');
    expect(homeOf(key, text)).toBe(workbenchKey(workbench));
  });
});
