// @module-tag slow
/**
 * Tests the report of the Score and Filter workbenches, which compare the scheduler with and without the
 * reader's plugin over 30 "days" (rounds of scheduling), and draw one of those days.
 */

import { host } from '@one-pod/simulator/sim/host.ts';
import { signal } from '@preact/signals';
import { afterEach, expect, test, vi } from 'vitest';
import { withReport } from '../../../../src/browser/pages/workbench/days/with-report.ts';
import { SLOW_DAYS_MS, trackLastGoodScene } from '../../../../src/browser/pages/workbench/good-scene.ts';
import { workbenchFactsOf } from '../../../../src/browser/pages/workbench/workbench-facts.ts';
import {
  BUSY_DAY,
  type CloseUp,
  VIEW_SEPARATOR,
} from '../../../../src/browser/pictures/close-ups/close-up.ts';
import { buildScene, type Scene } from '../../../../src/browser/pictures/close-ups/scene.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/workbench/score.tsx';
import { withFile } from '../../../../src/runtime/card-text.ts';
import { programOf, runText } from '../../pictures/close-ups/play.ts';

const PACK = 'score: (_, node) => Math.round((100 * node.requested.milliCpu) / node.allocatable.milliCpu)';

async function runPlugin(
  method: string,
  { figures = '', days = 30, view = '', metadata = '', label = '', cluster = '' } = {},
) {
  const plugin = `import { Status } from '#engine';\nexport const plugin = { name: 'Yours', ${method} };`;
  const program = programOf(closeUp)
    .replace('  figures,', `figures: { ${figures} }, days: ${days},`)
    .replace(/price: "[24]"/g, `$&\n    ${label}`)
    .replace('name: node-1', `$&\n  ${metadata}`);
  const run = await runText(
    withFile(cluster ? withFile(program, 'cluster.yaml', cluster) : program, 'plugin.ts', plugin),
  );
  const scene = buildScene(
    withReport(closeUp as CloseUp),
    run,
    view ? BUSY_DAY + VIEW_SEPARATOR + view : undefined,
  );
  const { day, report = expect.unreachable() } = workbenchFactsOf(scene);
  const sentences = report.lines.map(({ phrases }) =>
    phrases.map((phrase) => (typeof phrase === 'string' ? phrase : phrase.words)).join(''),
  );
  return { ...report, sentences, number: day?.number, day };
}

afterEach(() => {
  host.dateReadAt = undefined;
  vi.useRealTimers();
});

test('the report on a bin-packing plugin has a headline, a benefit and a drawback, with example days', async () => {
  const result = await runPlugin(PACK);
  expect(result).toMatchObject({
    headline: 'Your plugin fits all Pods on 25 of 30 days, up from 14.',
    sentences: [
      'An average day costs $19.23 instead of $31, and uses 4.6 nodes instead of 6. Three more metrics changed.',
      'But db or ml ends up in one zone on 5 days, up from 0. That could be chance.',
    ],
    number: 4,
  });
  expect((await runPlugin(PACK, { view: `${result.lines[1]?.day} cpu` })).caption[1]).toContain(
    'is in one zone',
  );
  expect(await runPlugin(PACK, { view: '0 memory' })).toMatchObject({ number: 4, picked: 0 });
});

test('a custom metric gets the headline even if it didn’t change', async () => {
  const { headline, sentences } = await runPlugin(PACK, { figures: 'nodes: (all) => all.length', days: 10 });
  expect(headline).toBe('“nodes” didn’t change.');
  expect(sentences[0]).toMatch(/^An average day costs/);
});

test('if no main metric changed, the headline says so, and minor effects follow', async () => {
  const { headline, sentences } = await runPlugin(
    "score: (pod, { name }) => (name === 'node-2' && pod.metadata.name < 'web-3' && pod.metadata.name > 'w' ? 100 : 0)",
  );
  expect(headline).toMatch(/doesn’t help more|could be chance/);
  expect(sentences.join(' ')).toMatch(/^All Pods fit on .* rises? from/);
});

test('a filter that refuses every Pod gets no credit for empty nodes, and its reason is quoted', async () => {
  const { headline, sentences, caption } = await runPlugin("filter: () => Status.unschedulable('no way')", {
    days: 10,
  });
  expect(headline).toBe('Your plugin fits all Pods on 0 of 10 days, down from 4.');
  expect(sentences.join()).not.toContain('average');
  expect(caption.join()).toMatch(/biggest loss.*no way/);
});

test('a plugin with no effect gets caveats about the simulated date and the lack of restarts', async () => {
  host.dateReadAt = 0;
  const { caveats } = await runPlugin('score: () => 0', {
    days: 1,
    metadata: 'creationTimestamp: "2027-01-01T00:00:00Z"',
  });
  expect(caveats).toEqual([
    expect.stringMatching(/got Monday, November 23, 2026, at 21:24 UTC.*one node is in the future/),
    expect.stringContaining('None restarts'),
  ]);
});

test('the chart counts each app’s Pods by the value of the node label that the plugin reads', async () => {
  const { day } = await runPlugin(
    "filter: (pod, node) => (node.labels['example.com/type'] === 'spot') === pod.metadata.name.startsWith('api') ? undefined : Status.unschedulable('no')",
    { days: 2, label: 'example.com/type: spot', view: '1 cpu all' },
  );
  expect(day?.columns.map(({ values }) => `${values}`)).toEqual(['', '', 'spot', '', 'spot', '']);
  for (const [{ label, values } = expect.unreachable()] of [day?.labels ?? [], day?.averageLabels ?? []]) {
    expect([label, ...values.map(({ name }) => name)]).toEqual(['example.com/type', 'spot', 'no label']);
    expect(values[0]?.apps.filter((app) => app.with > 0)).toMatchObject([{ app: 'api', with: 5 }]);
    expect(values[1]?.apps.find(({ app }) => app === 'api')?.with ?? 0).toBe(0);
  }
});

test('a day’s caption quotes the scheduling attempt that the reader’s filter decided, not a later one', async () => {
  const { caption } = await runPlugin(
    "filter: (_, node, state) => node.requested.milliCpu + state.podRequests.milliCpu > 0.8 * node.allocatable.milliCpu ? Status.unschedulable('over 80%') : undefined",
    { days: 5, view: '5 cpu' },
  );
  expect(caption[1]).toContain('2 over 80%');
});

test('printing a node’s labels doesn’t count as reading them', async () => {
  const { day } = await runPlugin(
    'score: (_, node) => JSON.stringify([node.labels, { ...node.node }]) && 0',
    {
      days: 1,
    },
  );
  expect([day?.chartLabels, day?.labels]).toEqual([['disk'], []]);
});

test('a filter’s rejections are counted', async () => {
  const { rejections } = await runPlugin(
    "filter: (pod, node) => pod.metadata.name === 'web-1' && node.name === 'node-2' ? Status.unschedulable('no') : undefined",
    { days: 1 },
  );
  expect(rejections).toBe('Your filter rejected a node once.');
});

test.each([
  ["void Status.unschedulable('no')", 'it doesn’t `return Status.unschedulable(…)`'],
  ['void pod.metadata.namespace', '`metadata.namespace`, which is `default` for every Pod'],
  ['void pod.spec.priority', '`spec.priority`, which is `0` for every Pod'],
  ["void node.allocatable['nvidia.com/gpu']", "Read `node.allocatable.scalar.get('nvidia.com/gpu')` instead"],
  ["void node.requested.scalar['a.io/b']", "Read `node.requested.scalar.get('a.io/b')` instead"],
  [
    'void state.podRequests.cpu',
    '`state.podRequests.cpu` is always undefined. Read `state.podRequests.milliCpu`',
  ],
])('the filter %s gets advice on what to change', async (body, advice) => {
  const { caveats } = await runPlugin(`filter: (pod, node, state) => ${body}`, { days: 1 });
  expect(caveats).toEqual([expect.stringContaining(advice)]);
});

test('the report counts the days on which all of an app’s Pods land in one zone', async () => {
  const { headline, sentences } = await runPlugin(
    "score: (pod, node) => (pod.metadata.name.startsWith('web') && node.name < 'node-3' ? 100 : 0)",
  );
  expect([headline, ...sentences].join(' ')).toMatch(/in one zone on \d+ (of 30 )?days, up from 0/);
});

test('trackLastGoodScene keeps the last good result after a failed run, and briefly during a rerun', () => {
  vi.useFakeTimers();
  const sceneWith = (day: object): Scene => ({ subjects: [], facts: { day } });
  const first = sceneWith({});
  const state = { scene: signal(first), isFillingIn: signal(false) };
  const drawn = trackLastGoodScene(state, () => false);
  state.scene.value = sceneWith({ error: 'NaN' });
  expect(drawn.value).toBe(first);
  state.isFillingIn.value = true;
  state.scene.value = sceneWith({});
  expect(drawn.value).toBe(first);
  vi.advanceTimersByTime(SLOW_DAYS_MS);
  expect(drawn.value).toBe(state.scene.value);
});

test('a run that fails before producing a row shows the last error-free table', () => {
  const sceneWith = (rows: object[]): Scene => ({ subjects: [], facts: { table: { rows } } });
  const first = sceneWith([{ title: 'Pod plain' }]);
  const state = { scene: signal(first), isFillingIn: signal(false) };
  const drawn = trackLastGoodScene(state, () => true);
  state.scene.value = sceneWith([{ title: 'Pod that the hook failed on' }]);
  expect(drawn.value).toBe(state.scene.value);
  state.scene.value = sceneWith([]);
  expect(drawn.value).toBe(first);
});

test('when a newer run interrupts a comparison, the last complete one is shown', () => {
  const complete: Scene = { subjects: [], facts: { day: { repeats: true } } };
  const state = { scene: signal(complete), isFillingIn: signal(false) };
  const isSuperseded = signal(false);
  const drawn = trackLastGoodScene(
    state,
    () => false,
    () => isSuperseded.value,
  );
  state.scene.value = { subjects: [], facts: { day: {} } };
  expect(drawn.value).toBe(state.scene.value);
  isSuperseded.value = true;
  expect(drawn.value).toBe(complete);
});

const twoNodesWith = (replicas: number): string =>
  [
    ...['a', 'b'].map(
      (name) => `{ kind: Node, metadata: { name: ${name} }, status: { allocatable: { cpu: 4 } } }`,
    ),
    `{ kind: Deployment, metadata: { name: web }, spec: { replicas: ${replicas},
      template: { spec: { containers: [{ name: web, resources: { requests: { cpu: 1 } } }] } } } }`,
  ].join('\n---\n');

test('if only minor metrics change, one gets the headline, and the summary names the others', async () => {
  const { headline, sentences, day } = await runPlugin("score: (_, node) => node.name === 'a' ? 100 : 0", {
    cluster: twoNodesWith(6),
    days: 12,
  });
  expect(headline).toMatch(/ rises? from /);
  const changed = day?.series.filter(({ verdict }) => verdict !== 'same') ?? [];
  expect(changed).toHaveLength(3);
  for (const { name } of changed) expect([headline, ...sentences].join()).toContain(name);
});

const ALLOW = "handle.waitingPod(pod.metadata.uid).allow('Yours')";
const permitAfter = (statement: string): string =>
  `permit(pod, _, { handle }) { ${statement}; return { status: Status.wait(), timeout: '1m' }; }`;

test.each([
  permitAfter(`handle.sleep('20s').then(() => ${ALLOW})`),
  permitAfter(`(async () => { await handle.sleep('5s'); await handle.sleep(15000 + 'ms'); ${ALLOW}; })()`),
  "async preBind(pod, _, { handle }) { await handle.sleep('20s'); }",
  "async preBind(pod, _, { handle }) { await Promise.all([handle.sleep('1s'), handle.sleep('20s')]); }",
  "preBind: (pod, _, { handle }) => Promise.race([handle.sleep('20s'), handle.sleep('1m')])",
])('a plugin that waits still binds every Pod, and the report shows its delay: %s', async (method) => {
  const { caveats, unplaced } = await runPlugin(method, { cluster: twoNodesWith(2), days: 1 });
  expect(unplaced.with).toEqual([0]);
  expect(caveats[0]).toBe('Your plugin delayed bindings by up to 20s.');
});
