import { describe, expect, test } from 'vitest';
import { mergeLessonWork } from '../../../../src/browser/pages/links/lesson-work.ts';
import { withoutBusyDay } from '../../../../src/browser/pages/workbench/files/one-file-program.ts';
import { type Settings, withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { owningCardOf } from '../../../../src/browser/state/saved-work/owning-card.ts';
import { readWorkFile } from '../../../../src/browser/state/saved-work/work-file.ts';
import { readCardText } from '../../../../src/build/book/card-files.ts';
import { lessonKey, type Workbench, workbenches, workbenchKey } from '../../../../src/explain/workbenches.ts';
import { fileIn, withFile } from '../../../../src/runtime/card-text.ts';
import { runText } from '../../../content/run-cell.ts';
import { closeUpOf, recordedProgram, releases } from '../../../released/recordings.ts';

async function open(name: Workbench['name']) {
  const workbench = workbenches.find((each) => each.name === name) as Workbench;
  const keys = [lessonKey(workbench), workbenchKey(workbench)];
  const [book = '', original = ''] = keys.map(readCardText);
  const [lesson, own] = await Promise.all(keys.map(closeUpOf));
  const set = (settings: Settings, text = book): string =>
    withSettings(text, settings, { ...lesson?.settings, ...own?.settings });
  const bring = (lesson: string, current = original): string => {
    const work = mergeLessonWork(workbench, { original, places: own?.settings }, { lesson, current });
    return typeof work === 'string' ? work : work.text;
  };
  return { book, original, set, bring };
}

const runOneDay = (text: string) => runText(text.replace('compareSchedulers({', '$& days: 1,'));

test.each([
  ['score', { taintWeight: 1 }],
  ['filter', { isCordoned: true, disk: 'ssd', cpu: '1500m' }],
  ['mutate', { automount: false, disabled: ['ServiceAccount'] }],
  ['validate', { sendsRisky: true, level: 'baseline' }],
] as const)(
  '%s: controls that set up the lesson, and its program, bring nothing along',
  async (name, settings) => {
    const { original, set, bring } = await open(name);
    for (const current of [original, `const mine = 1;\n${original}`])
      expect(bring(`// My note.\n${set(settings)}`, current)).toBe('nothing new');
  },
);

test('the file comes byte for byte, and the workbench keeps its other files', async () => {
  const { original, set, bring } = await open('score');
  const file = '\uFEFF// Half typed $& \r\n//# file=cluster.yaml\nexport const plugin = {\t\n\n';
  const lesson = withFile(set({ taintWeight: 1 }), 'plugin.ts', file);
  const current = ['figures.ts', 'cluster.yaml', 'scheduler.yaml'].reduce(
    (text, name) => withFile(text, name, 'mine'),
    original,
  );
  const brought = bring(lesson, current);
  expect(fileIn(brought, 'plugin.ts')).toBe(file);
  expect(brought).toBe(withFile(current, 'plugin.ts', file));
  expect(bring(lesson, brought)).toBe('nothing new');
});

test('a workbench in one file gives way to the whole card, and its YAML stays', async () => {
  const { original, set, bring } = await open('score');
  const older = recordedProgram('workbench/score.ts', releases[4]).replace('cpu: 8', 'cpu: 16');
  expect(bring(set({ yourWeight: 4 }), older)).toBe(
    set({ yourWeight: 4 }, original).replace('cpu: 8', 'cpu: 16'),
  );
});

test('a lesson in one file keeps all of its code, gets the reader’s figures, and can be downloaded', async () => {
  const { original, bring } = await open('score');
  const helpers =
    'enum Points { All = 100 }\nconst table = new Map();\nfill();\nconst comparison = (name) => table.get(name) ?? 0;';
  const lesson =
    `${recordedProgram('steps/score.ts', releases[4])}\nfunction fill() { table.set('node-2', Points.All); }`
      .replace('// Your plugin', `${helpers}\n$&`)
      .replace('return 0;', 'return comparison(node.name);');
  const brought = bring(
    lesson,
    withFile(original, 'figures.ts', 'export const figures = { mine: () => 1 };'),
  );
  const { error, readerErrors, events, shown } = await runOneDay(brought);
  expect([error, readerErrors]).toEqual([undefined, []]);
  expect(events.find(({ kind }) => kind === 'comparison.day')?.data).toMatchObject({
    with: { hasPluginActed: true },
  });
  expect(shown.join()).toMatch(/\bmine\b/);
  expect(await runText(withoutBusyDay(fileIn(brought) ?? ''))).toMatchObject({ error: undefined, shown: [] });
});

test('a webhook comes without the lesson’s obstacles, and the workbench keeps its request', async () => {
  const { original, set, bring } = await open('mutate');
  const edit = (text: string): string => text.replace("team: 'web'", "team: 'shop'");
  const current = set({ user: 'jane' }, original);
  expect(
    bring(edit(set({ automount: false, disabled: ['ServiceAccount'] })), set({ hasWebhook: false }, current)),
  ).toBe(edit(current));
});

test('a policy comes without the risky Pod', async () => {
  const { original, set, bring } = await open('validate');
  expect(bring(set({ readsInit: true, sendsRisky: true }))).toBe(set({ readsInit: true }, original));
});

test('a validating webhook comes along', async () => {
  const { book, original, set, bring } = await open('validate');
  const hook = `{ name: 'a.example.com', rules: [{ operations: ['*'], resources: ['services'] }], review }`;
  const lesson = book.replace(
    'const cluster = new Cluster()',
    `const review = () => ({ allowed: false });\nconst cluster = new Cluster({ admission: { validating: [${hook}] } })`,
  );
  const { shown } = await runText(bring(lesson, set({ level: 'baseline' }, original)));
  expect(shown.join()).toContain('a.example.com');
  expect(shown.join()).toContain('PodSecurity "baseline');
});

test('a program in one file with a missing brace stays behind', async () => {
  const { bring } = await open('filter');
  const book = recordedProgram('steps/filter.ts', releases[4]);
  expect(bring(book.replace('return undefined;', 'if (pod) {'))).toBe('unreadable');
});

test('a cluster.yaml that older work changed in the lesson comes along, unless the workbench has its own', async () => {
  const { original, bring } = await open('filter');
  const lesson = recordedProgram('steps/filter.ts', releases[3]).replace('cpu: 8', 'cpu: 16');
  expect(fileIn(bring(lesson), 'cluster.yaml')).toContain('cpu: 16');
  expect(fileIn(bring(lesson, original.replace('cpu: 8', 'cpu: 32')), 'cluster.yaml')).toContain('cpu: 32');
});

describe.each(releases)('from release $name', ({ workFile }) => {
  test.each(workbenches)('an edited $name runs on the workbench', { tags: ['slow'] }, async (workbench) => {
    const { bring } = await open(workbench.name);
    const key = lessonKey(workbench);
    const { text = '' } =
      readWorkFile(workFile).revisions.find(
        ({ cell, text }) => cell === key && owningCardOf(cell, text) === key,
      ) ?? {};
    const edited = text.replace(/(?:return|100 :) 0;|return undefined;|team: 'web'|No privileged/, (found) =>
      found.replace(
        /\b0|undefined|web|No/,
        (old) => ({ 0: '7 - 0', undefined: 'void 7', web: '7', No: '7' })[old] ?? '',
      ),
    );
    const brought = bring(edited);
    expect(brought).toMatch(/7 - 0|void 7|team: '7'|7 privileged/);
    const ruleFile = /file=(?:plugin|webhook)/;
    if (workbench.name !== 'validate') expect(ruleFile.test(brought)).toBe(ruleFile.test(text));
    const { error, readerErrors, events } = await runOneDay(brought);
    expect([error, readerErrors]).toEqual([undefined, []]);
    expect(JSON.stringify(events)).toMatch(/comparison.ended|has-sidecar|"app":"ml"/);
  });
});
