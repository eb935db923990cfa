import { expect, test } from 'vitest';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/bind.tsx';
import { codeSolution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { type DrawnCloseUp, draw, play, runWith } from './play.ts';

/**
 * Lists the Pods in the desktop drawing as "tone name". "scheduler nginx" is in the scheduler's cache,
 * "server nginx" is bound in etcd, and "bad redis" doesn't fit.
 */
const blocksIn = ({ html }: DrawnCloseUp<unknown>): string[] =>
  [...(html.split('</svg><svg')[0] ?? '').matchAll(/data-tone="(\w+)" data-pod="(\w+)"/g)].map(
    ([, tone, pod]) => `${tone} ${pod}`,
  );

const race = { cpu: '1200m', redisAfter: '0ms' };

test('redis doesn’t fit once the scheduler has reserved the node for nginx, although etcd still shows room', async () => {
  const { facts, stops, caption, at } = await play(closeUp, race);
  expect(facts).toMatchObject({
    node: 'node-1',
    cpuMillis: 2000,
    takenMillis: 0,
    attempts: [
      { pod: 'nginx', cpuMillis: 1200, started: 0, decided: 2, stored: expect.closeTo(6, 0) },
      { pod: 'redis', cpuMillis: 1200, started: 2, decided: 4, refusal: 'Insufficient cpu' },
    ],
  });
  expect(stops).toEqual(['Choose', 'Assume', 'Refuse', 'Store']);
  expect(stops.map((stop) => blocksIn(at(stop)))).toEqual([
    [],
    ['scheduler nginx'],
    ['scheduler nginx', 'bad redis'],
    ['scheduler nginx', 'bad redis', 'server nginx'],
  ]);
  expect(at('Refuse').caption).toBe('redis doesn’t fit on node-1, although etcd still shows room.');
  expect(caption).toBe('The scheduler’s list counted nginx 4\u00a0ms before etcd.');
});

test('redis is still refused if it arrives after nginx is bound', async () => {
  const { stops, caption, hint } = await play(closeUp, { ...race, redisAfter: '10ms' });
  expect(stops).toEqual(['Choose', 'Assume', 'Store', 'Refuse']);
  expect(caption).toBe('redis doesn’t fit, because the list has too little CPU left.');
  expect(hint).toBe('Waiting isn’t enough: nginx keeps its reservation.');
});

test('a failed binding frees the node, but redis only gets it on its next attempt', async () => {
  const { at, hint, isGoalMet } = await play(closeUp, { ...race, fails: true }, 1);
  expect(at('Undo').caption).toBe('The binding fails, so nginx comes off the list.');
  expect(blocksIn(at('Undo'))).toEqual([]);
  expect(at('Assume 2').caption).toBe('redis gets the node on its next try.');
  expect(hint).toBe('The list still had nginx when redis came.');
  expect(isGoalMet).toBe(false);
});

test('making room for both Pods doesn’t reach the goal', async () => {
  const drawn = await play(closeUp, { ...race, cpu: '800m' });
  expect(blocksIn(drawn)).toEqual(['scheduler nginx', 'scheduler redis', 'server nginx', 'server redis']);
  expect(drawn.isGoalMet).toBe(false);
});

test('the step’s default program binds nginx just like `kubectl run nginx` on a new cluster', async () => {
  const { facts, text, at } = await play(closeUp);
  expect(at('Assume').text).not.toContain('nodeName: node-1');
  expect(text).toMatch(/containers: … nodeName: node-1/);
  expect(facts).toEqual(draw(closeUp, await runWith('')).facts);
  expect(at('Store').caption).toBe('The binding puts nodeName: node-1 into the Pod in etcd.');
});

test.each<[string, [string, string], string, string]>([
  [
    'the chosen node',
    ['name: node }', 'name: node, }'],
    'Node',
    'node-1’s kubelet gets nginx from the API server, through its watch.',
  ],
  [
    'another node',
    ['name: node }', "name: 'node-3' }"],
    'Node',
    'node-3’s kubelet gets nginx from the API server, although the scheduler chose node-1.',
  ],
  ['a missing node', ['name: node }', "name: 'node-9' }"], 'Store', 'there’s no such node'],
  [
    'a stopped kubelet',
    ['{ scheduler });', "{ scheduler });\nawait cluster.stop('kubelet/node-1');"],
    'Store',
    'The binding puts',
  ],
])(
  'the picture only shows the Pod on a node if that node’s kubelet receives it: %s',
  async (_, edit, lastStop, expected) => {
    const { stops, caption } = await play(closeUp, codeSolution({}, edit));
    expect(stops.at(-1)).toBe(lastStop);
    expect(caption).toContain(expected);
  },
);

test('a Pod that doesn’t fit is drawn overflowing its node, in proportion to the missing CPU', async () => {
  const { html } = (await play(closeUp, race)).at('Refuse');
  const [, block, excess] =
    /data-pod="redis"><rect[^>]*? width="([\d.]+)".*?<rect[^>]*? width="([\d.]+)"/.exec(html) ?? [];
  expect(Number(excess) / Number(block)).toBeCloseTo(400 / 1200, 2);
});

test('a Pod that waits in Permit keeps its reservation', async () => {
  const plugin = "{ name: 'Mine', permit: () => ({ status: Status.wait(), timeout: '1m' }) }";
  const { caption } = draw(closeUp, await runWith(`{ scheduler: { plugins: [{ plugin: ${plugin} }] } }`));
  expect(caption).toBe('nginx isn’t bound yet, but stays on the list.');
});

test('the list marks the nodes that redis can’t use, from the stop that refuses it', async () => {
  const { at } = await play(closeUp, race);
  expect(at('Assume').text).not.toContain('not for');
  expect(at('Refuse').text).toMatch(/node-2 1\sCPU free not for redis node-3 2\sCPUs free not for redis/);
});

test('the missing connection to the node is only drawn at the first stop', async () => {
  const { at } = await play(closeUp);
  expect(at('Choose').text).toMatch(/chosen: node-1 .* no connection/);
  expect(at('Assume').text).not.toContain('no connection');
});

test('the width of a Pod’s block is proportional to its CPU request', async () => {
  const lengthOf = ({ html }: DrawnCloseUp<unknown>): number =>
    Number(/data-pod="nginx"><rect[^>]*? width="([\d.]+)"/.exec(html)?.[1]);
  expect(lengthOf(await play(closeUp))).toBeLessThan(3);
  expect(
    lengthOf(await play(closeUp, { cpu: '800m' })) / lengthOf(await play(closeUp, { cpu: '100m' })),
  ).toBeCloseTo(8, 0);
});
