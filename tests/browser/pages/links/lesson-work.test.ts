import { describe, expect, test } from 'vitest';
import { mergeLessonWork } from '../../../../src/browser/pages/links/lesson-work.ts';
import { withoutBusyDay } from '../../../../src/browser/pages/workbench/files/one-file-program.ts';
import { type Settings, withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { owningCardOf } from '../../../../src/browser/state/saved-work/owning-card.ts';
import { readWorkFile } from '../../../../src/browser/state/saved-work/work-file.ts';
import { lessonKey, type Workbench, workbenches, workbenchKey } from '../../../../src/explain/workbenches.ts';
import { readCardText } from '../../../../src/generator/programs/card-files.ts';
import { fileIn, withFile } from '../../../../src/runtime/card-text.ts';
import { runText } from '../../../content/run-cell.ts';
import { closeUpOf, recordedProgram, releases } from '../../../released/recordings.ts';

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

const runOneDay = (text: string) => runText(text.replace('compareSchedulers({', '$& days: 1,'));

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

test('merging upgrades an old single-file workbench to the current program, and keeps its YAML', async () => {
  const { original, set, merge } = await open('score');
  const older = recordedProgram('workbench/score.ts', releases[4]).replace('cpu: 8', 'cpu: 16');
  expect(merge(set({ yourWeight: 4 }), older)).toBe(
    set({ yourWeight: 4 }, original).replace('cpu: 8', 'cpu: 16'),
  );
});

test('a single-file lesson still runs after a merge, both with the reader’s figures.ts and as a download', async () => {
  const { original, merge } = await open('score');
  const helpers =
    'enum Points { All = 100 }\nconst table = new Map();\nfill();\nconst comparison = (name) => table.get(name) ?? 0;';
  const lesson =
    `${recordedProgram('steps/score.ts', releases[4])}\nfunction fill() { table.set('node-2', Points.All); }`
      .replace('// Your plugin', `${helpers}\n$&`)
      .replace('return 0;', 'return comparison(node.name);');
  const merged = merge(lesson, withFile(original, 'figures.ts', 'export const figures = { mine: () => 1 };'));
  const { error, readerErrors, events, shown } = await runOneDay(merged);
  expect([error, readerErrors]).toEqual([undefined, []]);
  expect(events.find(({ kind }) => kind === 'comparison.day')?.data).toMatchObject({
    with: { hasPluginActed: true },
  });
  expect(shown.join()).toMatch(/\bmine\b/);
  expect(await runText(withoutBusyDay(fileIn(merged) ?? ''))).toMatchObject({ error: undefined, shown: [] });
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

test('a validating webhook in the lesson’s program is merged', async () => {
  const { book, original, set, merge } = await open('validate');
  const hook = `{ name: 'a.example.com', rules: [{ operations: ['*'], resources: ['services'] }], review }`;
  const lesson = book.replace(
    'const cluster = new Cluster({',
    `const review = () => ({ allowed: false });\nconst cluster = new Cluster({ admission: { validating: [${hook}] },`,
  );
  const { shown } = await runText(merge(lesson, set({ level: 'baseline' }, original)));
  expect(shown.join()).toContain('a.example.com');
  expect(shown.join()).toContain('PodSecurity "baseline');
});

test('a single-file lesson with a missing brace is reported as unreadable', async () => {
  const { merge } = await open('filter');
  const book = recordedProgram('steps/filter.ts', releases[4]);
  expect(merge(book.replace('return undefined;', 'if (pod) {'))).toBe('unreadable');
});

test('an old lesson’s edited cluster.yaml is merged, unless the workbench’s is edited too', async () => {
  const { original, merge } = await open('filter');
  const lesson = recordedProgram('steps/filter.ts', releases[3]).replace('cpu: 8', 'cpu: 16');
  expect(fileIn(merge(lesson), 'cluster.yaml')).toContain('cpu: 16');
  expect(fileIn(merge(lesson, original.replace('cpu: 8', 'cpu: 32')), 'cluster.yaml')).toContain('cpu: 32');
});

describe.each(releases)('lessons saved by release $name', ({ workFile }) => {
  test.each(workbenches)(
    'an edited $name lesson runs after it’s merged into the workbench',
    { tags: ['slow'] },
    async (workbench) => {
      const { merge } = await open(workbench.name);
      const key = lessonKey(workbench);
      const { text = '' } =
        readWorkFile(workFile).revisions.find(
          ({ cell, text }) => cell === key && owningCardOf(cell, text) === key,
        ) ?? {};
      const edited = text.replace(
        /(?:return|100 :) 0;|return undefined;|team: 'web'|No privileged/,
        (match) =>
          match.replace(
            /\b0|undefined|web|No/,
            (old) => ({ 0: '7 - 0', undefined: 'void 7', web: '7', No: '7' })[old] ?? '',
          ),
      );
      const merged = merge(edited);
      expect(merged).toMatch(/7 - 0|void 7|team: '7'|7 privileged/);
      const ruleFile = /file=(?:plugin|webhook)/;
      if (workbench.name !== 'validate') expect(ruleFile.test(merged)).toBe(ruleFile.test(text));
      const { error, readerErrors, events } = await runOneDay(merged);
      expect([error, readerErrors]).toEqual([undefined, []]);
      expect(JSON.stringify(events)).toMatch(/comparison.ended|has-sidecar|"app":"ml"/);
    },
  );
});
