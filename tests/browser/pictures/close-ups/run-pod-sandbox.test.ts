import { expect, test } from 'vitest';
import type { Facts } from '../../../../src/browser/pictures/close-ups/steps/run-pod-sandbox/facts.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/run-pod-sandbox.tsx';
import { codeSolution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { draw, play, runText } from './play.ts';

const ownersOf = ({ sandbox }: Facts): string =>
  sandbox.namespaces.map(({ type, owner }) => `${type}:${owner}`).join(' ');

test('nginx shares three of pause’s namespaces, unless the Pod asks for something else', async () => {
  expect(ownersOf((await play(closeUp)).facts)).toBe('network:pod uts:pod ipc:pod pid:process mount:process');
  const { facts } = await play(closeUp, { hostNetwork: true, shareProcessNamespace: true });
  expect(ownersOf(facts)).toBe('network:node uts:node ipc:pod pid:pod mount:process');
  expect(facts.sandbox).toMatchObject({ address: '172.18.0.3' });
});

test('a second nginx fails on the node’s network, and runs in its own network namespace', async () => {
  const shared = await play(closeUp, { hasSecondPod: true, hostNetwork: true });
  expect(shared.caption).toBe('nginx-2 exits, because nginx already has its port.');
  expect(shared.text).toContain('node-1’s network 172.18.0.3');
  expect(shared.text).toContain('Address already in use');
  expect(shared.at('Second').text).not.toContain('Address already in use');
  const apart = await play(closeUp, { hasSecondPod: true });
  expect(apart.caption).toContain('Both Pods run');
  expect(apart.table).toEqual(['Pod | Address', 'nginx | 10.244.1.2', 'nginx-2 | 10.244.1.3']);
  expect((await play(closeUp, { hasSecondPod: true, victim: 'pause' })).stops).toContain('Again');
});

test('the sandbox survives when nginx is killed, but is replaced when pause is killed', async () => {
  const restarted = await play(closeUp, { victim: 'nginx' });
  expect(restarted.caption).toBe('A new nginx joins the same namespaces, which stayed open without it.');
  expect(restarted.at('Exit').text).toContain('pause holds shared memory hostname');
  const { facts, isGoalMet, at } = await play(closeUp, { victim: 'pause' }, 1);
  expect(at('Exit').text).toContain('10.244.1.2');
  expect(at('Exit').text).not.toContain('10.244.1.3');
  expect(at('Again').text).toContain('new sandbox 10.244.1.3 a file holds the network open');
  expect([facts.previous?.address, facts.sandbox.address]).toEqual(['10.244.1.2', '10.244.1.3']);
  expect(isGoalMet).toBe(false);
});

test('killing pause ends its namespaces, but the network namespace lasts until its file is removed', async () => {
  const { at, text, stops } = await play(closeUp, { victim: 'pause', restartPolicy: 'Never' });
  expect(stops.slice(-2)).toEqual(['Exit', 'Remove']);
  expect(at('Exit').text).toContain(
    '10.244.1.2 a file holds the network open pause held shared memory: gone hostname: gone',
  );
  expect(text).toContain('the file held network: gone');
});

test('a Pod with hostNetwork has no network namespace file', async () => {
  const { text } = await play(closeUp, { hostNetwork: true, shareProcessNamespace: true });
  expect(text).toContain('the node’s own network hostname pause holds process IDs shared memory');
  expect(text).not.toContain('file');
});

test('the picture labels the sandbox even for a Pod with hostNetwork', async () => {
  expect((await play(closeUp, { hostNetwork: true })).html).toContain('>sandbox</text>');
});

test('a new Pod with the same name doesn’t count as a replaced sandbox', async () => {
  const again = `await cluster.kubectl('delete pod nginx --now');
await cluster.run('nginx', { image: 'nginx' });
await cluster.sleep('2s');`;
  const { facts } = await play(closeUp, (text) => text.replace('// To crictl', `${again}\n$&`));
  expect([facts.sandbox.address, facts.previous]).toEqual(['10.244.1.3', undefined]);
});

test('a container that keeps crashing doesn’t hide a healthy one', async () => {
  const run = await runText(`import { Cluster } from '#engine';
const cluster = new Cluster();
const crash = { name: 'crash', image: 'busybox', command: ['sh', '-c', 'exit 1'] };
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: { containers: [{ name: 'nginx', image: 'nginx' }, crash] },
});
await cluster.sleep('60s');`);
  expect(draw(closeUp, run).facts.sandbox).toMatchObject({
    containers: [
      { name: 'nginx', isRunning: true },
      { name: 'crash', isRunning: false, isReplacement: true },
    ],
    moreContainers: 0,
  });
});

const secondPod =
  '{ apiVersion: v1, kind: Pod, metadata: { name: b }, spec: { containers: [{ name: b, image: redis }] } }';

test.each([
  ['image: nginx\n    - { name: cache, image: "redis:7" }', undefined],
  ['image: nginx\n  initContainers: [{ name: db, image: redis, restartPolicy: Always }]', undefined],
  ['image: redis\n    - { name: web, image: nginx }', undefined],
  [`image: nginx\n---\n${secondPod}`, 'redis isn’t in nginx’s sandbox.'],
  ['image: nginx\n    - { name: redis, image: nginx }', 'Check the new container’s image.'],
  ['image: nginx\n    - { name: redis, image: reddis }', 'Check the new container’s image.'],
  ['image: redis', 'nginx has to run, too.'],
])('a Pod that ends with %j runs redis next to nginx, or gets a true hint', async (ending, hint) => {
  const drawn = await play(closeUp, codeSolution({}, ['image: nginx', ending]), 2);
  expect([drawn.isGoalMet, drawn.hint]).toEqual([!hint, hint && expect.stringContaining(hint)]);
  if (!hint)
    expect(drawn.caption).toBe('2 containers join the same sandbox, so they share the address 10.244.1.2.');
});

test('an edit that adds no container and no Pod gets no hint about redis', async () => {
  const edit = codeSolution({}, ['spec:\n', 'spec:\n  shareProcessNamespace: true\n']);
  const drawn = await play(closeUp, edit, 2);
  expect([drawn.isGoalMet, drawn.hint]).toEqual([false, undefined]);
});

test('the first tray is labeled as the network, and only the whole stack as the sandbox', async () => {
  const { at } = await play(closeUp);
  expect(at('Network').text).toContain('network 10.244.1.2');
  expect(at('pause').text).toContain('sandbox 10.244.1.2');
});
