import { describe, expect, test } from 'vitest';
import { lessonWork } from '../../../../src/browser/pages/links/lesson-work.ts';
import { type Settings, withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { homeOf } from '../../../../src/browser/state/saved-work/home.ts';
import { readWorkFile } from '../../../../src/browser/state/saved-work/work-file.ts';
import { readCardText } from '../../../../src/build/book/card-files.ts';
import { lessonKey, type Workbench, workbenches, workbenchKey } from '../../../../src/explain/workbenches.ts';
import { fileIn } from '../../../../src/runtime/card-text.ts';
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
    const work = lessonWork(workbench, { lesson, current, original }, own?.settings);
    return typeof work === 'string' ? work : work.text;
  };
  return { book, original, set, bring };
}

const runOneDay = (text: string) => runText(text.replace('  figures,', '$& days: 1,'));

test.each([
  ['score', { taintWeight: 1 }],
  ['filter', { isCordoned: true, disk: 'ssd', cpu: '1500m' }],
  ['mutate', { automount: false, disabled: ['ServiceAccount'] }],
  ['validate', { sendsRisky: true, level: 'baseline' }],
] as const)(
  '%s: controls that set up the lesson, and comments, bring nothing along',
  async (name, settings) => {
    const { original, set, bring } = await open(name);
    for (const current of [original, `const mine = 1;\n${original}`])
      expect(bring(`// My note.\n${set(settings)}`, current)).toBe('nothing new');
  },
);

test('a function comes with its weight, and the workbench keeps its cluster and figures', async () => {
  const { original, set, bring } = await open('score');
  const own = { yourWeight: 4, favorite: 'node-2' };
  const current = original.replace('cpu: 8', 'cpu: 16').replace('figures = {}', 'figures = { a: () => 1 }');
  const lesson = set({ ...own, taintWeight: 1 });
  expect(bring(lesson, current)).toBe(set(own, current));
  expect(bring(lesson, set(own, current))).toBe('nothing new');
});

test('helpers, imports and other functions come along, wherever they are', async () => {
  const { book, bring } = await open('score');
  const lesson = `import * as engine from '#engine';\n${book}
function half(points: number) { return points / 2; }`
    .replace('  display,', '$& parseDuration as duration,')
    .replace('// Your plugin', "const points = new Map<string, number>();\npoints.set('node-2', 1000);\n$&")
    .replace(
      'return 0;',
      `return duration('1s') && engine.Status && Number(\`\${half(points.get(node.name) ?? 0)}\`);`,
    )
    .replace('score }', 'score, normalizeScore(all) { for (const each of all) each.score /= 5; } }');
  const { error, readerErrors, events } = await runOneDay(bring(lesson));
  expect([error, readerErrors]).toEqual([undefined, []]);
  expect(events.find(({ kind }) => kind === 'comparison.day')?.data).toMatchObject({
    with: { hasPluginActed: true },
  });
  expect(bring(lesson)).not.toMatch(/taint|nginx --image/);
});

test('a webhook comes without the lesson’s obstacles, and the workbench keeps its request', async () => {
  const { original, set, bring } = await open('mutate');
  const edit = (text: string): string => text.replace("team: 'web'", "team: 'shop'");
  const current = set({ user: 'jane' }, original);
  expect(bring(edit(set({ automount: false, disabled: ['ServiceAccount'] })), current)).toBe(edit(current));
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
  expect((await runText(bring(lesson))).shown.join()).toContain('a.example.com');
  expect(bring(lesson, set({ level: 'baseline' }, original))).toContain("podSecurity: 'baseline'");
});

test('a program with a missing brace stays behind', async () => {
  const { book, bring } = await open('filter');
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
      readWorkFile(workFile).revisions.find(({ cell, text }) => cell === key && homeOf(cell, text) === key) ??
      {};
    const edited = text.replace(/return 0;|return undefined;|team: 'web'|No privileged/, (found) =>
      found.replace(
        /0|undefined|web|No/,
        (old) => ({ 0: '7 - 0', undefined: 'void 7', web: '7', No: '7' })[old] ?? '',
      ),
    );
    const brought = bring(edited);
    expect(brought).toMatch(/7 - 0|void 7|team: '7'|7 privileged/);
    const { error, readerErrors, events } = await runOneDay(brought);
    expect([error, readerErrors]).toEqual([undefined, []]);
    expect(JSON.stringify(events)).toMatch(/comparison.ended|has-sidecar/);
  });
});
