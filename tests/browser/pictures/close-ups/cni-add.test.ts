import { expect, test } from 'vitest';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/cni-add.tsx';
import { codeSolution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { draw, play, runText } from './play.ts';

test('by default, the Pod gets 10.244.1.2 on eth0, and nginx answers on port 80', async () => {
  expect((await play(closeUp)).facts).toMatchObject({
    cable: { podEnd: 'eth0', address: '10.244.1.2' },
    packet: { port: 80, outcome: 'answered', isPluggedIn: true },
    container: 'nginx',
  });
});

test('the Pod has its address before any process starts', async () => {
  const { at } = await play(closeUp);
  expect(at('Cable').text).not.toContain('10.244.1.2');
  expect(at('Address').text).toContain('10.244.1.2');
  expect(at('Address').text).not.toContain('pause');
});

test('the CNI plugin appears before the veth pair, and exits before any process starts', async () => {
  const { at } = await play(closeUp);
  expect(at('Empty').text).not.toContain('CNI plugin');
  expect(at('Plugin').text).toContain('ADD CNI plugins');
  expect(at('Plugin').text).not.toMatch(/veth pair|route|range|no address/);
  expect(at('Exit').text).toMatch(/nginx not yet .* plugins exited result: 10\.244\.1\.2/);
  expect(at('Start').text).not.toContain('plugin');
});

test('curl to a Pod without a container gets a hint for the second goal', async () => {
  expect((await play(closeUp, { image: 'nginx:typo' }, 1)).hint).toBe(
    'It got there, but curl needs a server.',
  );
});

test.each([
  [{ image: 'nginx:typo' }, { port: 80, outcome: 'refused', isPluggedIn: true }],
  [{ link: 'down' }, { port: 80, outcome: 'lost', isPluggedIn: false }],
  [
    { link: 'down', tool: 'ping -c 1' },
    { outcome: 'lost', isPluggedIn: false },
  ],
  [{ tool: 'ping -c 1' }, { outcome: 'answered', isPluggedIn: true }],
])('with %j, the packet’s outcome is %j', async (settings, packet) => {
  const { facts, isGoalMet } = await play(closeUp, settings, 1);
  expect(facts.packet).toEqual(packet);
  expect(isGoalMet).toBe(false);
});

test('a Pod with hostNetwork has no veth pair', async () => {
  const run = await runText(`import { Cluster } from '#engine';
    const cluster = new Cluster();
    await cluster.kubectl('run nginx --image nginx --overrides \\'{"spec":{"hostNetwork":true}}\\'');
    await cluster.sleep('2s');`);
  expect(draw(closeUp, run).caption).toBe('This Pod uses the node’s network, so it needs no veth pair.');
});

test('taking the link down removes the route, while kubectl still says Running', async () => {
  const { text, at } = await play(closeUp, { link: 'down' });
  expect(at('Address').text).toContain('route: 10.244.1.2');
  expect(text).not.toContain('route:');
  expect(text).toContain('kubectl: 1/1 Running');
});

test('a Redis process is called redis, although kubectl run names its container nginx', async () => {
  const { caption, text } = (await play(closeUp, { image: 'docker.io/library/redis:8' })).at('Start');
  expect(caption).toBe('Only later do pause and redis start.');
  expect(text).toContain('redis pause Pod’s network');
});

test.each([
  ['redis', 'A container still runs.'],
  ['busybox', 'The container has exited, but kubectl still says 1/1 Running.'],
])('the image %s gets a hint for the first goal', async (image, hint) => {
  expect((await play(closeUp, { image })).hint).toContain(hint);
});

test('the last caption says why a request was refused', async () => {
  expect((await play(closeUp, { image: 'nginx:typo' })).caption).toContain('address without a container');
  expect((await play(closeUp, { image: 'redis' })).caption).toContain('nothing listens on port 80');
});

test.each([
  ['ip route del 10.244.1.2/32', true, undefined],
  ['ip route delete 10.244.1.2 dev $cable', true, undefined],
  ['ip link set $cable down', false, 'That breaks the cable.'],
  ['ip link del $cable', false, 'That breaks the cable.'],
])('whether `%s` meets the third goal is %s', async (command, isMet, hint) => {
  const played = await play(closeUp, codeSolution({}, ['  curl', `  ${command}\n  curl`]), 2);
  expect(played.isGoalMet).toBe(isMet);
  if (hint) expect(played.hint).toContain(hint);
  else expect(played.caption).toContain('no route into the Pod’s cable');
});
