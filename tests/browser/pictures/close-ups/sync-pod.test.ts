import { expect, test } from 'vitest';
import { totalMillis } from '../../../../src/browser/pictures/close-ups/steps/sync-pod/phases.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/sync-pod.tsx';
import { codeSolution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { draw, play, runWith } from './play.ts';

test('the default program’s startup phases take as long as those of `kubectl run nginx`', async () => {
  const { facts, caption } = await play(closeUp);
  expect(facts.phases.map(({ name, millis }) => [name, millis])).toEqual([
    ['volumes', 341],
    ['sandbox', 229],
    ['image', 313],
    ['container', 19],
    ['process', 90],
  ]);
  expect(draw(closeUp, await runWith('')).facts.phases).toEqual(facts.phases);
  expect(caption).toBe(
    'After that, containerd builds the rest, and nginx will start after 992 ms on the node.',
  );
});

test('the picture ends with only the volume done, and shows how long each CRI request will take', async () => {
  const { stops, text, html } = await play(closeUp);
  expect(stops).toEqual(['Watch', 'Pod', 'Volumes', 'Requests']);
  expect(text).toMatch(/RunPodSandbox \+229 ms .* StartContainer \+90 ms/);
  expect(/<svg viewBox="0 0 540 .*?<\/svg>/s.exec(html)?.[0].match(/data-tone="good"/g)).toHaveLength(1);
});

test('the first stop doesn’t say what the kubelet is waiting for', async () => {
  const { at } = await play(closeUp);
  expect(at('Watch').text).not.toMatch(/volume|mount/);
  expect(at('Pod').text).toContain('volume mount, and wait');
});

test('the Volumes stop doesn’t show the names or the times of later phases', async () => {
  const { text, caption } = (await play(closeUp)).at('Volumes');
  expect(caption).toBe('The volume is ready at 247 ms, but the kubelet doesn’t check again until 341 ms.');
  expect(text).not.toMatch(/229|313|992|sandbox|PullImage|containerd/);
});

test.each([
  [{ cached: ['nginx'] }, 716, 'That took 716 ms. Which of the picture’s rows could nginx do without?'],
  [
    { cached: ['nginx'], automount: false },
    379,
    'That’s fast enough. Does it work without the cached image?',
  ],
  [{ automount: false }, 655, undefined],
])('with %j, the Pod starts in %d ms', async (settings, millis, expected) => {
  const { facts, hint } = await play(closeUp, settings);
  expect([totalMillis(facts.phases), hint]).toEqual([millis, expected]);
});

/** Puts the Pod on a node, and ends the run after `duration`. */
const onNode =
  (node: string, duration: string) =>
  (text: string): string =>
    text.replace(/^spec:/m, `$&\n  nodeName: ${node}`).replace(/until\(.*\)/, `sleep('${duration}')`);

test.each([
  ['100ms', 'The kubelet is still waiting for a volume.'],
  ['450ms', 'The sandbox is still missing: ContainerCreating.'],
  ['700ms', 'The image is still missing: ContainerCreating.'],
])('if the run ends after %s, the caption says: %s', async (stopAfter, expected) => {
  const { caption, isGoalMet } = await play(closeUp, onNode('node-2', stopAfter));
  expect([caption, isGoalMet]).toEqual([expected, false]);
});

test('a missing ConfigMap only matters if a container mounts it', async () => {
  const listed = (
    await play(closeUp, (text) =>
      text.replace(/^spec:/m, '$&\n  volumes: [{ name: data, configMap: { name: pages } }]'),
    )
  ).facts;
  expect([listed.status, listed.volumes[0]?.state]).toEqual(['Running', 'unused']);
  expect((await play(closeUp, { volume: 'configMap' })).facts).toMatchObject({
    status: 'ContainerCreating',
    hasSandbox: false,
    mountError: 'configmap "pages" not found',
  });
});

test('a missing ConfigMap doesn’t fail the token’s volume', async () => {
  const { text } = await play(closeUp, { volume: 'configMap' });
  expect(text).toMatch(/2 volumes.*1 failed/s);
});

test('no kubelet receives a Pod whose node doesn’t exist', async () => {
  const { facts, caption } = await play(closeUp, onNode('node-9', '2s'));
  expect(facts).toMatchObject({ status: 'Pending', isHeard: false, phases: [] });
  expect(caption).toBe('There’s no node-9, so no kubelet gets nginx.');
});

const withInit = (container: string) => (text: string) =>
  text.replace('spec:', `spec:\n  initContainers: [{ name: setup, ${container} }]`);

test.each([
  ["image: busybox, command: [sleep, '2']", 2000],
  ["image: nginx, command: [sleep, '2']", 2000],
  ['image: busybox, command: [sleep, 1h], restartPolicy: Always', 200],
])('an init container with %s makes nginx start later', async (container, least) => {
  const { facts, stops } = await play(closeUp, withInit(container));
  expect(stops.slice(2)).toEqual(['Volumes', 'Requests']);
  expect(facts.phases[2]?.millis).toBeGreaterThan(least);
  expect(facts.phases.slice(4).map(({ millis }) => millis)).toEqual([19, 90]);
});

test.each([
  ["image: busybox, command: ['false']", 'The init container setup has failed, so the others can’t start.'],
  ['image: busybox, command: [sleep, 1h]', 'The init container setup isn’t done, so the others can’t start.'],
  ["image: 'busybox:typo'", 'The init container setup isn’t done, so the others can’t start.'],
])('an init container with %s holds up nginx', async (container, expected) => {
  const { caption, stops } = await play(closeUp, withInit(container));
  expect([stops.at(-1), caption]).toEqual(['Init', expected]);
});

test('with the larger redis image, the pull is the longest phase', async () => {
  const { facts } = await play(closeUp, (yaml) => yaml.replace('image: nginx', 'image: redis'));
  expect(facts.phases.toSorted((a, b) => b.millis - a.millis)[0]?.name).toBe('image');
});

test('the ConfigMap control mounts a missing ConfigMap, so the Pod is stuck', async () => {
  expect((await play(closeUp, { volume: 'configMap' })).caption).toBe(
    'nginx is stuck: configmap "pages" not found.',
  );
});

const optOut = 'automountServiceAccountToken: false';

test.each([
  ['image: nginx', `image: nginx\n  ${optOut}`, undefined],
  [
    /^(?=apiVersion)/m,
    `{ apiVersion: v1, kind: ServiceAccount, metadata: { name: default }, ${optOut} }\n---\n`,
    undefined,
  ],
  ['image: nginx', 'image: nginx\n      imagePullPolicy: IfNotPresent', 'could nginx do without?'],
  ['image: nginx', 'image: busybox\n      args: [sleep, 1h]', 'has to be nginx'],
])('replacing %s with %j reaches the first goal, or gets a true hint', async (from, to, hint) => {
  const drawn = await play(closeUp, codeSolution({}, [from, to]));
  expect([drawn.isGoalMet, drawn.hint]).toEqual([!hint, hint && expect.stringContaining(hint)]);
});

test('the last caption names what made the start faster or slower', async () => {
  expect((await play(closeUp, { automount: false })).caption).toMatch(/^With no volume to wait for, nginx/);
  const redis = await play(closeUp, codeSolution({}, ['image: nginx', 'image: redis']));
  expect(redis.caption).toMatch(/^The download alone takes 1\.\d+\ss/);
});
