import { expect, test } from 'vitest';
import { withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import {
  type Facts,
  read as readFilter,
} from '../../../../src/browser/pictures/close-ups/steps/filter/facts.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/filter.tsx';
import { read as readScore } from '../../../../src/browser/pictures/close-ups/steps/score/facts.ts';
import { closeUp as score } from '../../../../src/browser/pictures/close-ups/steps/score.tsx';
import { ofKind } from '../../../../src/explain/questions/run.ts';
import { describeCycleFailure } from '../../../../src/explain/wording/describe-refusals.ts';
import { codeSolution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { draw, play, programOf, runText, runWith } from './play.ts';

const fatesOf = ({ lanes }: Facts) => lanes.map(({ name, stoppedBy, result }) => [name, stoppedBy ?? result]);

test('the nodes that pass for a plain Pod are those that the Score step shows', async () => {
  const { facts, caption, stops } = await play(closeUp);
  const scored = (await play(score)).facts.nodes;
  expect(fatesOf(facts)).toEqual([
    ['control-plane', 'TaintToleration'],
    ...scored.map(({ name }) => [name, 'passes']),
  ]);
  expect(facts.lanes.slice(1).map(({ traits }) => [traits.taint, traits.labels, traits.cpuMillis])).toEqual([
    ['none', '', 2000],
    ['none', 'ssd', 1000],
    ['soft', 'hdd', 2000],
  ]);
  expect(stops).toEqual(['Nodes', 'Cordon', 'Taint', 'Labels', 'Fit', 'Yours', 'Result']);
  expect(facts.plugins.filter(({ isSkipped }) => isSkipped).map(({ name }) => name)).toEqual([
    'NodeAffinity',
  ]);
  expect(caption).toBe('3 of 4 nodes pass every filter, and could run nginx.');
});

test('with a cordon, an SSD selector and 1.5 CPUs, each node fails a different filter', async () => {
  const { facts, text, caption, at } = await play(closeUp, { isCordoned: true, disk: 'ssd', cpu: '1500m' });
  expect(fatesOf(facts)).toEqual([
    ['control-plane', 'TaintToleration'],
    ['node-1', 'NodeUnschedulable'],
    ['node-2', 'NodeResourcesFit'],
    ['node-3', 'NodeAffinity'],
  ]);
  expect(text).toContain(
    '0/4 nodes are available 1 Insufficient cpu 1 wrong affinity/selector 1 untolerated taint(s) 1 unschedulable',
  );
  expect(at('Fit').caption).toBe('node-2 has less than 1.5\u00a0CPUs left.');
  expect(caption).toBe('Each node failed a different filter for nginx. Only its first failure counts.');
  expect(at('Taint').caption).toBe('control-plane has a taint, which keeps Pods away.');
  expect(at('Taint').text).not.toMatch(/available/);
  expect(at('Labels').text).toContain('node-3 open soft taint hdd');
});

test('without the cordon, node-1 fails a later filter, NodeAffinity', async () => {
  const { facts, caption } = await play(closeUp, { disk: 'ssd', cpu: '1500m' });
  expect(fatesOf(facts)).toContainEqual(['node-1', 'NodeAffinity']);
  expect(caption).toMatch(/^node-2 has less than 1\.5\sCPUs left\. No node is left for nginx\.$/);
});

test('editing the plugin changes a node’s reason, and the picture shows each call', async () => {
  const reason = 'node(s) had a disk that was much too slow for a web server with this many visitors';
  const program = programOf(closeUp).replace("'broken'", "'hdd'").replace('node(s) had a bad disk', reason);
  const { facts, at } = draw(closeUp, await runText(program), { program });
  expect(fatesOf(facts)).toContainEqual(['node-3', 'Yours']);
  expect([4.1, 4.5, 5].map((time) => /\S+ → \w+/.exec(at(time).text)?.[0])).toEqual([
    'node-1 → passes',
    'node-2 → passes',
    'node-3 → no',
  ]);
  expect(at('Yours').caption).toBe('Your plugin stops node-3.');
  const alone = withSettings(program, { disk: 'hdd' }, closeUp.settings);
  expect(draw(closeUp, await runText(alone), { program: alone }).text).toContain(reason);
});

test('a node’s used CPU includes a Pod that the scheduler has assumed but not yet bound', async () => {
  const run = await runText(`import { Cluster } from '#engine';
    const cluster = new Cluster({ nodes: [{ name: 'node-1', cpu: '1' }] });
    const resources = { requests: { cpu: '600m' } };
    const create = (name) =>
      cluster.create({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers: [{ name, image: name, resources }] } });
    await Promise.all([create('nginx'), cluster.sleep('0ms').then(() => create('redis'))]);
    await cluster.sleep('50ms');`);
  const { facts, at } = draw(closeUp, run, { subject: 'default/redis' });
  expect(facts.lanes.at(-1)?.traits).toMatchObject({ cpuMillis: 1000, takenMillis: 600 });
  expect(at('Fit').caption).toBe('node-1 has less than 0.6\u00a0CPU left.');
});

const withPlugin = async (plugin: string, more = '') =>
  draw(
    closeUp,
    await runWith(`{ ${more} scheduler: { plugins: [{ plugin: { name: 'Mine', ${plugin} } }] } }`),
  );

test('a reader’s plugin comes last, and isn’t called for a node that’s already rejected', async () => {
  const { facts, caption, html, at } = await withPlugin(
    "filter: (pod, node) => (node.name === 'node-2' ? undefined : Status.unschedulable('<i>no</i>'))",
  );
  expect(facts.plugins.at(-1)).toEqual({ name: 'Mine', isSkipped: false, isReaders: true });
  const answers = [...html.matchAll(/data-answer="(\w+)"/g)].map(([, answer]) => answer);
  const lastRow = answers.filter((_, index) => (index + 1) % facts.plugins.length === 0);
  expect(lastRow.slice(-4)).toEqual(['unasked', 'no', 'yes', 'no']);
  expect(at('Mine').caption).toBe('Mine stops 2 nodes: “<i>no</i>”');
  expect(caption).toBe('Your plugin ruled out node-1 and node-3. That leaves 1 node for nginx.');
});

test('with 50 nodes, those with the same result are drawn as one group', async () => {
  const { facts, caption, at } = await withPlugin(
    "filter: async (pod, node) => (node.name.endsWith('7') ? undefined : Status.unschedulable('had no 7'))",
    'nodes: 50,',
  );
  expect(fatesOf(facts)).toEqual([
    ['control-plane', 'TaintToleration'],
    ['45 nodes', 'Mine'],
    ['5 nodes', 'passes'],
  ]);
  expect(at('Mine').caption).toBe('Mine stops 45 nodes: “had no 7”');
  expect(caption).toBe('Your plugin ruled out 45 nodes. That leaves 5 nodes for nginx.');
});

test('a plugin that returns nodeNames from PreFilter is drawn first, and rejects the other nodes', async () => {
  const { facts } = await withPlugin("preFilter: () => ({ nodeNames: new Set(['node-3']) })");
  expect(facts.plugins[0]?.name).toBe('Mine');
  expect(fatesOf(facts).map(([, fate]) => fate)).toEqual(['Mine', 'Mine', 'Mine', 'passes']);
});

test('a plugin that rejects the Pod in PreFilter stops every node', async () => {
  const { facts, text, stops } = await withPlugin("preFilter: () => Status.unresolvable('not today')");
  expect(fatesOf(facts).map(([, fate]) => fate)).toEqual(['Mine', 'Mine', 'Mine', 'Mine']);
  expect(stops).toEqual(['Nodes', 'Mine', 'Result']);
  expect(text).toContain('0/4 nodes are available not today');
});

test('a plugin that returns Skip from PreFilter filters nothing', async () => {
  const { caption, at } = await withPlugin(
    "preFilter: () => Status.skip(), filter: () => Status.unschedulable('no')",
  );
  expect(at('Mine').caption).toBe('Mine has nothing to check for this Pod.');
  expect(caption).toBe('3 of 4 nodes pass every filter, and could run nginx.');
});

test.each([
  ['throws', "filter: () => { throw new Error('oops'); }"],
  ['throws in PreFilter', "preFilter: () => { throw new Error('oops'); }"],
  ['returns something else', 'filter: () => true'],
])('a plugin that %s fails the scheduling cycle, so no node gets a result', async (_what, plugin) => {
  const { facts, text, at } = await withPlugin(plugin);
  expect(at('Error').caption).toBe('Mine failed, so no node gets a result.');
  expect(text).toMatch(/FailedScheduling .*(oops|true)/);
  expect(facts.plugins, 'the other plugins stay').toHaveLength(5);
  expect(facts.lanes.map(({ result }) => result)).toEqual(['none', 'none', 'none', 'none']);
});

test('an unknown built-in plugin isn’t mistaken for the reader’s', async () => {
  const played = await runText(
    `import { Cluster } from '#engine';
const mine = { name: 'Mine', filter() {}, score: () => 1 };
const edited = { name: 'NodePorts', filter() {} };
const cluster = new Cluster({ scheduler: { plugins: [{ plugin: mine }, { plugin: edited }] } });
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', condition: 'PodScheduled' });`,
  );
  // Simulate a new built-in plugin, whose name the browser code doesn't know.
  const events = JSON.parse(JSON.stringify(played.events).replaceAll('"NodeResourcesFit"', '"NewBuiltIn"'));
  const run = { ...played, events };
  const filters = readFilter(run, 'default/nginx')?.plugins ?? [];
  expect(filters.filter(({ isReaders }) => isReaders).map(({ name }) => name)).toEqual(['Mine']);
  const scorers = readScore(run, 'default/nginx')?.plugins ?? [];
  expect(scorers.map(({ name }) => name)).toContain('NewBuiltIn');
  expect(scorers.filter(({ isReaders }) => isReaders).map(({ name }) => name)).toEqual(['Mine']);
});

test('describeCycleFailure names the Filter plugin that threw', async () => {
  const plugin = "{ name: 'Mine', filter() { throw new Error('oops'); } }";
  const { events } = await runWith(`{ scheduler: { plugins: [{ plugin: ${plugin} }] } }`);
  expect(ofKind(events, 'cycle.failed').map(({ data }) => describeCycleFailure(data))[0]).toBe('Mine failed');
});

test('the table for screen readers says which node fails which check', async () => {
  const { table, html } = await play(closeUp, { cpu: '1500m' });
  expect(table).toEqual([
    'Node | Result | Cordon | Taint | Labels | Fit | Yours',
    expect.stringMatching(
      /^control-plane \| out: .*taint.* \| passes \(open\) \| fails \(tainted\) \| not checked/,
    ),
    'node-1 | passes | passes (open) | passes (no taint) | skipped | passes (2\u00a0CPUs) | passes',
    'node-2 | out: Insufficient cpu | passes (open) | passes (no taint) | skipped | fails (1\u00a0CPU) | not checked',
    'node-3 | passes | passes (open) | passes (soft taint) | skipped | passes (2\u00a0CPUs) | passes',
  ]);
  expect(html, 'the drawing’s own labels are hidden').toMatch(/role="img"[^>]*><g aria-hidden="true">/);
});

test.each([
  ["node.labels['disk'] !== 'hdd'", undefined],
  ["['node-1', 'node-2'].includes(node.name)", undefined],
  ["node.labels['disk'] === 'ssd'", 'node-1 still passes. It has no disk label at all.'],
  ["node.name === 'node-1'", 'No filter says no to node-2 yet.'],
  ["node.name === 'node1'", 'No filter says no to node-1 or node-2 yet.'],
  ["node.name === 'node-3'", 'node-3 is out, but it has to get a yes from every filter.'],
])('ruling out nodes with %s reaches the goal, or gets a true hint', async (condition, hint) => {
  const drawn = await play(closeUp, codeSolution({}, ["node.labels['disk'] === 'broken'", condition]));
  expect([drawn.isGoalMet, drawn.hint]).toEqual([!hint, hint]);
});
