/** What the Score and Filter workbenches say about 30 days, and which day they draw. */
import { signal } from '@preact/signals';
import { afterEach, expect, test, vi } from 'vitest';
import { withReport } from '../../../../src/browser/pages/workbench/days/with-report.ts';
import { goodScene, SLOW_DAYS_MS } from '../../../../src/browser/pages/workbench/good-scene.ts';
import { busyDayIn } from '../../../../src/browser/pages/workbench/words.ts';
import { BUSY_DAY, type CloseUp, VIEW } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import { type Scene, sceneOf } from '../../../../src/browser/pictures/close-ups/scene.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/workbench/score.tsx';
import { host } from '../../../../src/engine/sim/host.ts';
import { withFile } from '../../../../src/runtime/card-text.ts';
import { programOf, runText } from '../../pictures/close-ups/play.ts';

const PACK = 'score: (_, node) => Math.round((100 * node.requested.milliCpu) / node.allocatable.milliCpu)';

async function resultOf(method: string, { figures = '', days = 30, view = '', metadata = '' } = {}) {
  const plugin = `import { Status } from '#engine';\nexport const plugin = { name: 'Yours', ${method} };`;
  const program = programOf(closeUp)
    .replace('  figures,', `figures: { ${figures} }, days: ${days},`)
    .replace('name: node-1', `$&\n  ${metadata}`);
  const run = await runText(withFile(program, 'plugin.ts', plugin));
  const scene = sceneOf(withReport(closeUp as CloseUp), run, view ? BUSY_DAY + VIEW + view : undefined);
  const { day, report = expect.unreachable() } = busyDayIn(scene);
  const sentences = report.lines.map(({ phrases }) =>
    phrases.map((phrase) => (typeof phrase === 'string' ? phrase : phrase.words)).join(''),
  );
  return { ...report, sentences, number: day?.number };
}

afterEach(() => {
  host.dateReadAt = undefined;
  vi.useRealTimers();
});

test('packing gets an outcome, a gain and a harm, each with a day that shows it', async () => {
  const result = await resultOf(PACK);
  expect(result).toMatchObject({
    headline: 'Your plugin fits all Pods on 25 of 30 days, up from 14.',
    sentences: [
      'An average day costs $19.23 instead of $31, and uses 4.6 nodes instead of 6.',
      'But db or ml ends up in one zone on 5 days, up from 0. That could be chance.',
    ],
    number: 4,
  });
  expect((await resultOf(PACK, { view: `${result.lines[1]?.day} cpu` })).caption[1]).toContain(
    'is in one zone',
  );
  expect(await resultOf(PACK, { view: '0 memory' })).toMatchObject({ number: 4, picked: 0 });
});

test('an unchanged figure of the reader’s comes before a gain', async () => {
  const { headline, sentences } = await resultOf(PACK, { figures: 'nodes: (all) => all.length', days: 10 });
  expect(headline).toBe('“nodes” didn’t change.');
  expect(sentences[0]).toMatch(/^An average day costs/);
});

test('if no figure changed, that comes before a lesser effect', async () => {
  const { headline, sentences } = await resultOf(
    "score: (pod, { name }) => (name === 'node-2' && pod.metadata.name < 'web-3' && pod.metadata.name > 'w' ? 100 : 0)",
  );
  expect(headline).toMatch(/doesn’t help more|could be chance|no figure clearly changed/);
  expect(sentences[0]).toMatch(/^All Pods fit on .* rises? from/);
});

test('a filter that refuses every Pod gets no credit for empty nodes, and its reason is quoted', async () => {
  const { headline, sentences, caption } = await resultOf("filter: () => Status.unschedulable('no way')", {
    days: 10,
  });
  expect(headline).toBe('Your plugin fits all Pods on 0 of 10 days, down from 4.');
  expect(sentences.join()).not.toContain('average');
  expect(caption.join()).toMatch(/biggest loss.*no way/);
});

test('a rule without an effect hears which date it got, and that no Pod restarts', async () => {
  host.dateReadAt = 0;
  const { caveats } = await resultOf('score: () => 0', {
    days: 1,
    metadata: 'creationTimestamp: "2027-01-01T00:00:00Z"',
  });
  expect(caveats).toEqual([
    expect.stringMatching(/got Monday, November 23, 2026, at 21:24 UTC.*one node is in the future/),
    expect.stringContaining('None restarts'),
  ]);
});

test('a failed run keeps the last good scene, and so do a quick run’s first days', () => {
  vi.useFakeTimers();
  const sceneWith = (day: object): Scene => ({ subjects: [], facts: { day } });
  const first = sceneWith({});
  const state = { scene: signal(first), isFillingIn: signal(false) };
  const drawn = goodScene(state, () => false);
  state.scene.value = sceneWith({ error: 'NaN' });
  expect(drawn.value).toBe(first);
  state.isFillingIn.value = true;
  state.scene.value = sceneWith({});
  expect(drawn.value).toBe(first);
  vi.advanceTimersByTime(SLOW_DAYS_MS);
  expect(drawn.value).toBe(state.scene.value);
});

test('a run that fails before its first answer shows the last table without an error', () => {
  const sceneWith = (rows: object[]): Scene => ({ subjects: [], facts: { table: { rows } } });
  const first = sceneWith([{ title: 'Pod plain' }]);
  const state = { scene: signal(first), isFillingIn: signal(false) };
  const drawn = goodScene(state, () => true);
  state.scene.value = sceneWith([{ title: 'Pod that the hook failed on' }]);
  expect(drawn.value).toBe(state.scene.value);
  state.scene.value = sceneWith([]);
  expect(drawn.value).toBe(first);
});
