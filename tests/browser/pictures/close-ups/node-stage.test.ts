// @module-tag slow
/** Tests that the drawing of a node in steps 16 to 22 reflects the reader's run, even in its background. */
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { createClock } from '../../../../src/browser/pictures/clock/clock.ts';
import type { CloseUp } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import { stopsOf } from '../../../../src/browser/pictures/close-ups/scene.ts';
import { Stage } from '../../../../src/browser/pictures/close-ups/stage.tsx';
import { closeUp as cniAdd } from '../../../../src/browser/pictures/close-ups/steps/cni-add.tsx';
import { closeUp as imagePull } from '../../../../src/browser/pictures/close-ups/steps/image-pull.tsx';
import { closeUp as pleg } from '../../../../src/browser/pictures/close-ups/steps/pleg.tsx';
import { namespacesOwnedBy } from '../../../../src/browser/pictures/close-ups/steps/run-pod-sandbox/facts.ts';
import { closeUp as sandbox } from '../../../../src/browser/pictures/close-ups/steps/run-pod-sandbox.tsx';
import { closeUp as runc } from '../../../../src/browser/pictures/close-ups/steps/runc.tsx';
import { closeUp as syncPod } from '../../../../src/browser/pictures/close-ups/steps/sync-pod.tsx';
import { draw, play, programOf, runText } from './play.ts';

const withSpec =
  (line: string) =>
  (text: string): string =>
    text.replace('spec:', `spec:\n  ${line}`);
const sleeper = (name: string): string => `\n    - { name: ${name}, image: busybox, args: [sleep, 1h] }`;
const hanging = 'nginx; sleep 5; nginx -s stop; sleep 1h';

test.each([
  [16, '3 containers StartContainer', syncPod],
  [17, 'not shown proxy', sandbox],
  [18, 'not shown proxy', cniAdd],
  [19, 'not shown 2 containers', imagePull],
  [21, 'not shown 2 containers', runc],
  [22, 'not shown 2 containers', pleg],
] as [number, string, CloseUp][])(
  'with three containers, step %i says "%s"',
  async (_, expected, closeUp) => {
    const program = programOf(sandbox).replace('image: nginx', `$&${sleeper('logger')}${sleeper('proxy')}`);
    expect(draw(closeUp, await runText(program)).text).toContain(expected);
  },
);

test.each(['hostNetwork', 'hostIPC', 'shareProcessNamespace'])(
  'with %s, the background draws one tray for each Linux namespace of the Pod',
  async (field) => {
    const { facts } = await play(sandbox, withSpec(`${field}: true`));
    expect(facts.backdrop.trays).toBe(namespacesOwnedBy(facts.sandbox, 'pod').length);
  },
);

test.each(Object.entries({ syncPod, sandbox, cniAdd, imagePull, runc, pleg }) as [string, CloseUp][])(
  'the %s close-up adds a tall drawing when it’s in the column beside the text',
  async (_, closeUp) => {
    const { scene } = await play(closeUp);
    const clock = createClock(stopsOf(closeUp, scene));
    const html = renderToString(h(Stage, { closeUp, scene, clock, isInColumn: true }));
    expect(html.match(/(?<=viewBox="0 0 )[^"]+/g)).toEqual(['540 440', '540 340', '360 340']);
    expect(html).not.toMatch(/NaN|undefined/);
  },
);

test('the SyncPod picture shows the Pod’s current status as the animation advances', async () => {
  const { at, text } = await play(syncPod);
  expect(at('Watch').text).toContain('STATUS: Pending');
  expect(text).toContain('STATUS: ContainerCreating');
  expect((await play(syncPod, (yaml) => yaml.replace('image: nginx', '$&:typo'))).text).toContain(
    'STATUS: ErrImagePull',
  );
});

test('a missing ConfigMap keeps the Pod in ContainerCreating, even with a cached image', async () => {
  const { text, facts } = await play(syncPod, { volume: 'configMap', cached: ['nginx'] });
  expect(text).toMatch(/STATUS: ContainerCreating .* everything else .* configmap "pages" not found/);
  expect(facts.backdrop.isCached).toBe(true);
});

const withField =
  (line: string) =>
  (text: string): string =>
    text.replace('image: nginx', `$&\n      ${line}`);

test('a missing Secret stops the kubelet before it calls CreateContainer', async () => {
  const { text } = await play(syncPod, withField('envFrom: [{ secretRef: { name: login } }]'));
  expect(text).toMatch(/description no call .* secret "login" not found/);
});

test('a user other than root keeps none of root’s privileges', async () => {
  const { at } = await play(runc, withField('securityContext: { runAsUser: 1000 }'));
  expect(at('Privileges').caption).toBe('It becomes user 1000, who has none of root’s privileges.');
});

test('the sandbox picture doesn’t show a finished init container as a failure', async () => {
  const { stops, text } = await play(sandbox, withSpec('initContainers: [{ name: setup, image: busybox }]'));
  expect(stops.at(-1)).toBe('Join');
  expect(text).toContain('setup done');
});

test('the CNI picture shows the Pod getting an address from the node’s range before nginx runs', async () => {
  const { at, text } = await play(cniAdd);
  expect(at('Address').text).toMatch(/nginx not yet .* 10\.244\.1\.x node-1’s range/);
  expect(text).toContain('Later kubectl: 1/1 Running');
});

test('the PLEG picture shows a failing liveness probe instead of the lists or a Service, and says that the probe restarts a hung nginx', async () => {
  expect((await play(pleg)).text).not.toContain('Service');
  const { at, caption } = await play(pleg, { script: hanging, probe: true });
  expect(at('Probes').text).toContain('probe: Does it work?');
  expect(at('Probes').text).not.toMatch(/Service|no difference/);
  expect(caption).toBe('Each time nginx hangs, the liveness probe gets it restarted.');
});

test('the PLEG picture shows no new container list while the kubelet is stopped', async () => {
  const { text } = await play(pleg, (program) =>
    program.replace('settled: true });', "$& await cluster.stop('kubelet/node-1');"),
  );
  expect(text).toContain('kubelet is down');
  expect(text).not.toContain('new list');
});
