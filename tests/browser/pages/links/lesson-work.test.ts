import { expect, test } from 'vitest';
import { mergeLessonWork } from '../../../../src/browser/pages/links/lesson-work.ts';
import { type Settings, withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { lessonKey, type Workbench, workbenches, workbenchKey } from '../../../../src/explain/workbenches.ts';
import { readCardText } from '../../../../src/generator/programs/card-files.ts';
import { fileIn, withFile } from '../../../../src/runtime/card-text.ts';
import { asSingleFile } from '../../../content/single-file.ts';
import { closeUpOf } from '../../../released/recordings.ts';

/** Loads a workbench and its lesson. `merge` imports a lesson's text into the workbench's text. */
async function open(name: Workbench['name']) {
  const workbench = workbenches.find((each) => each.name === name) as Workbench;
  const keys = [lessonKey(workbench), workbenchKey(workbench)];
  const [book = '', original = ''] = keys.map(readCardText);
  const [lesson, workbenchCloseUp] = await Promise.all(keys.map(closeUpOf));
  const set = (settings: Settings, text = book): string =>
    withSettings(text, settings, { ...lesson?.settings, ...workbenchCloseUp?.settings });
  const merge = (lesson: string, current = original): string => {
    const work = mergeLessonWork(
      workbench,
      { original, places: workbenchCloseUp?.settings },
      { lesson, current },
    );
    return typeof work === 'string' ? work : work.text;
  };
  return { book, original, set, merge };
}

test.each([
  ['score', { taintWeight: 1 }],
  ['filter', { isCordoned: true, disk: 'ssd', cpu: '1500m' }],
  ['mutate', { automount: false, disabled: ['ServiceAccount'] }],
  ['validate', { sendsRisky: true, level: 'baseline' }],
] as const)(
  '%s: edits to the lesson’s setup controls or main program aren’t merged',
  async (name, settings) => {
    const { original, set, merge } = await open(name);
    for (const current of [original, `const mine = 1;\n${original}`])
      expect(merge(`// My note.\n${set(settings)}`, current)).toBe('nothing new');
  },
);

test('the lesson’s plugin.ts is copied byte for byte, and the workbench keeps its other files', async () => {
  const { original, set, merge } = await open('score');
  const file = '\uFEFF// Half typed $& \r\n//# file=cluster.yaml\nexport const plugin = {\t\n\n';
  const lesson = withFile(set({ taintWeight: 1 }), 'plugin.ts', file);
  const current = ['figures.ts', 'cluster.yaml', 'scheduler.yaml'].reduce(
    (text, name) => withFile(text, name, 'mine'),
    original,
  );
  const merged = merge(lesson, current);
  expect(fileIn(merged, 'plugin.ts')).toBe(file);
  expect(merged).toBe(withFile(current, 'plugin.ts', file));
  expect(merge(lesson, merged)).toBe('nothing new');
});

test('merging a webhook ignores the lesson’s settings, and keeps the workbench’s user setting', async () => {
  const { original, set, merge } = await open('mutate');
  const edit = (text: string): string => text.replace("team: 'web'", "team: 'shop'");
  const current = set({ user: 'jane' }, original);
  expect(
    merge(edit(set({ automount: false, disabled: ['ServiceAccount'] })), set({ hasWebhook: false }, current)),
  ).toBe(edit(current));
});

test('a policy is merged without the lesson’s sendsRisky setting', async () => {
  const { original, set, merge } = await open('validate');
  expect(merge(set({ readsInit: true, sendsRisky: true }))).toBe(set({ readsInit: true }, original));
});

test('a validating webhook in the lesson’s program stays there, and an edited policy still comes along', async () => {
  const { book, original, set, merge } = await open('validate');
  const lesson = book.replace('new Cluster({', '$& admission: { validating: [mine] },');
  expect(merge(lesson)).toBe('in the program');
  expect(merge(set({ readsInit: true }, lesson))).toBe(set({ readsInit: true }, original));
});

test.each(['filter', 'score', 'mutate'] as const)(
  '%s: a rule in the lesson’s program stays there',
  async (name) => {
    const { book, merge } = await open(name);
    expect(merge(asSingleFile(book))).toBe('in the program');
    expect(
      merge(withFile(book, undefined, `${fileIn(book)}\nconst mine = { filter: () => undefined };`)),
    ).toBe('in the program');
  },
);
