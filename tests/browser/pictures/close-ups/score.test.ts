import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { buildBricks, sumOf } from '../../../../src/browser/pictures/close-ups/steps/score/bricks.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/score.tsx';
import { ScoreBars } from '../../../../src/browser/pictures/output/score-bars.tsx';
import { codeSolution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { draw, play, runWith } from './play.ts';

test('by default, node-1 wins by 3 points because it has more free resources', async () => {
  const { facts, caption, at } = await play(closeUp);
  expect(facts.nodes.map(({ name, total, cpu, isTainted }) => [name, total, cpu, isTainted])).toEqual([
    ['node-1', 397, '2', false],
    ['node-2', 394, '1', false],
    ['node-3', 96, '2', true],
  ]);
  expect(at('Taint').text).toMatch(/node-2 1 CPU (No taint \+100 ){3}300 node-3 2 CPUs, soft taint 0 /);
  expect(at('Fit').text).toMatch(/2 CPUs 95% CPU left 99% memory left .* 1 CPU 90% CPU left 98% memory left/);
  expect(caption).toBe('node-1 wins by 3 points, because more of its CPU and memory stay free.');
});

test.each([
  [-1, [297, 394, 96]],
  [-5, [-103, 394, 96]],
  [0, [497, 394, 96]],
  [2, [597, 394, 96]],
  [1_000_000, [100_000_397, 394, 96]],
])(
  'with a weight of %d, the bricks and the drawn totals agree with the table',
  async (yourWeight, totals) => {
    const { facts, table, html, at } = await play(closeUp, { favorite: 'node-1', yourWeight });
    expect(table.slice(1).map((row) => Number(row.split(' | ')[1]))).toEqual(totals);
    const bricks = facts.nodes.map((node) => buildBricks(node, facts, 0.39, Number.POSITIVE_INFINITY));
    expect(bricks.map((stack) => sumOf(stack.map(({ points }) => points)))).toEqual(totals);
    for (const total of totals) expect(html).toContain(`>${total}</text>`);
    expect(html + at(0).html).not.toMatch(/NaN|height="-/);
  },
);

test('negative points get a brick, and the stack is only as tall as its total', async () => {
  const { facts, at } = await play(closeUp, { favorite: 'node-1', yourWeight: -1 });
  const [stack = []] = facts.nodes.map((node) => buildBricks(node, facts, 1, Number.POSITIVE_INFINITY));
  expect(stack.map(({ label }) => label)).toEqual(['+100', '+100', '+100', '+97', '-1 × 100']);
  expect(sumOf(stack.map(({ height }) => height))).toBeCloseTo(297);
  expect(at(3).caption).toContain('node-1 100 points, which its negative weight turns into a penalty');
});

test('with negative points, a node’s bar in the output is as long as its total', () => {
  const plugins = ['Fit', 'Yours'].map((name) => ({ name, note: '', isReaders: false }));
  const nodes = [0, -100].map((yours) => ({
    label: `${yours}`,
    won: yours === 0,
    total: 400 + yours,
    points: new Map([
      ['Fit', 400],
      ['Yours', yours],
    ]),
  }));
  const scores = { nodes, plugins, silent: [], ruledOut: [] };
  const html = renderToString(h(ScoreBars, { scores, table: { columns: [], rows: [] } }));
  expect(html.match(/(?<=--share:)[-\d.]+/g)).toEqual(['1', '0.6', '0.15']);
});

test('the caption names every node in a tie', async () => {
  expect(draw(closeUp, await runWith('{ nodes: 3 }')).caption).toBe(
    'node-1 wins a tie with node-2 and node-3.',
  );
});

test('a weight of 2 isn’t enough to make node-3 win', async () => {
  expect((await play(closeUp, { favorite: 'node-3', yourWeight: 2 })).hint).toMatch(
    /^node-3 is 101 points behind/,
  );
  expect((await play(closeUp, { favorite: 'node-3', yourWeight: 2, taintWeight: 2 })).facts.winner).toBe(
    'node-1',
  );
});

test('the plugin’s calls are shown one at a time, and their caption appears from the start', async () => {
  const { at, stops } = await play(closeUp, { favorite: 'node-3', yourWeight: 4 });
  const frames = [0.9, 0.5, 0].map((back) => at(stops.indexOf('Yours') - back));
  expect(frames.map(({ text }) => /node-\d → \d+/.exec(text)?.[0])).toEqual([
    'node-1 → 0',
    'node-2 → 0',
    'node-3 → 100',
  ]);
  expect(frames[0]?.caption).toBe('Your plugin gives node-3 100 points, which count 4 times.');
});

const withPlugin = async (plugin: string, weight = 1, more = '') =>
  draw(
    closeUp,
    await runWith(
      `{ ${more} scheduler: { score: [{ plugin: { name: 'Mine', ${plugin} }, weight: ${weight} }] } }`,
    ),
  );
/** Counts the plugin's blocks in the score chart. The HTML has each twice, in a wide and a narrow drawing. */
const countBlocks = (html: string): number => (html.split('data-plugin="Mine"').length - 1) / 2;

test('a reader’s plugin is drawn as one block per unit of weight', async () => {
  const { caption, html } = await withPlugin("score: (pod, node) => (node.name === 'node-2' ? 40 : 0)", 3);
  expect(caption).toBe('node-2 beats node-1 by 117 points, thanks to its Mine score.');
  expect(countBlocks(html)).toBe(3);
});

test('a large weight is drawn as one block, and only the best four of 50 nodes are shown', async () => {
  const { facts, text } = await withPlugin(
    'score: (pod, node) => Number(node.name.slice(5))',
    100,
    'nodes: 50,',
  );
  expect(facts.nodes.map(({ name }) => name)).toEqual(['node-47', 'node-48', 'node-49', 'node-50']);
  expect(text).toContain('100 × 50');
  expect(text).toContain('+46 nodes');
});

test('a plugin that scores every node 0 gets a caption, but no block in the chart', async () => {
  const { at, html } = await withPlugin('score: () => 0');
  expect(at('Mine').caption).toBe('Mine gives each node 0 points.');
  expect(countBlocks(html)).toBe(0);
});

test.each([
  ['throws', "score: () => { throw new Error('oops'); }"],
  ['throws before scoring', "preScore: () => { throw new Error('oops'); }, score: () => 1"],
])('a Score plugin that %s fails the scheduling cycle, so the Pod stays Pending', async (_what, plugin) => {
  expect((await withPlugin(plugin)).caption).toBe('Mine failed, so nginx stays Pending until a retry works.');
});

test.each([101, -1])('the caption explains why the score %d fails the scheduling cycle', async (points) => {
  expect((await withPlugin(`score: () => ${points}`)).caption).toBe(
    'Mine gave a score outside 0 to 100, so nginx stays Pending until a retry works.',
  );
});

test('a single node isn’t scored', async () => {
  expect((await withPlugin('score: () => 1', 1, 'nodes: 1,')).caption).toMatch(/^Only node-1 can run nginx/);
});

test('the first stop shows placeholders for each node’s scores, and no totals', async () => {
  const { text } = (await play(closeUp)).at('Nodes');
  expect(text.match(/(CPUs?|taint) \?/g)).toHaveLength(3);
  expect(text).not.toContain(' 0 ');
});

test('the table for screen readers has each node’s points, and names the winner', async () => {
  expect((await play(closeUp)).table).toEqual([
    'Node | Total | Taint, weight 3 | Fit, weight 1 | Yours, weight 3',
    'node-1, the winner | 397 | 100 | 97 | 0',
    'node-2 | 394 | 100 | 94 | 0',
    'node-3 | 96 | 0 | 96 | 0',
  ]);
});

test.each([
  ["node.labels['disk'] === 'hdd' ? 100 : 0", 4, undefined],
  ["node.name.endsWith('3') ? 40 : 0", 10, undefined],
  ["node.name === 'node-3' ? 100 : 0", 3, 'node-3 is 1 point behind. How can'],
  ["node.name === 'node-3' ? 101 : 0", 3, '0 to 100 points'],
  ["node.name === 'node3' ? 100 : 0", 9, 'more points than it gives node-1'],
  ['node.labels.disk ? 100 : 0', 9, 'more points than it gives node-2'],
  // A bin-packer prefers the smallest node, so no weight makes node-3 win.
  ['Math.round(1e4 / node.allocatable.milliCpu)', 3, 'more points than it gives node-1'],
])(
  'the score %s with weight %d reaches the goal, or gets a hint that can work',
  async (score, yourWeight, hint) => {
    const drawn = await play(
      closeUp,
      codeSolution({ yourWeight }, ['node.name === favorite ? 100 : 0', score]),
    );
    expect([drawn.isGoalMet, drawn.hint]).toEqual([!hint, hint && expect.stringContaining(hint)]);
  },
);
