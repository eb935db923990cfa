// @module-tag slow
/** Tests that the row, the caption and the picture are true for edits that the book doesn't suggest. */

import { host } from '@one-pod/simulator/sim/host.ts';
import { simulateRandom } from '@one-pod/simulator/sim/simulated-random.ts';
import { expect, test } from 'vitest';
import { summarizeChange } from '../../../src/explain/change/change-summary.ts';
import { runText } from '../../browser/pictures/close-ups/play.ts';
import {
  drawStep,
  editCard,
  inWebhook,
  type PageAnswer,
  readPage,
  suggestedEditsOf,
  type TextEdit,
} from './follow-edit.ts';

const edit = (step: number, ...edits: readonly TextEdit[]): Promise<PageAnswer> =>
  readPage(step, editCard(step, ...edits));

test('a changed file is reported once, with its lines, at the step that writes it', async () => {
  const { later, notes } = await edit(
    7,
    inWebhook(`spec.dnsConfig = { options: [{ name: 'ndots', value: '2' }] };
spec.hostAliases = [{ ip: '10.0.0.5', hostnames: ['db.corp'] }]`),
  );
  expect(later).toMatchObject([
    {
      step: 17,
      title: 'Its /etc/resolv.conf changes',
      excerpt: ['+ /etc/resolv.conf: options ndots:2', '- /etc/resolv.conf: options ndots:5'],
    },
    { step: 20, title: 'Its /etc/hosts changes', excerpt: ['+ /etc/hosts: 10.0.0.5 db.corp'] },
  ]);
  expect(notes).toEqual([]);
});

test('a step’s own comparison doesn’t hide a second change in that step', async () => {
  const { later } = await edit(7, inWebhook("nginx.env = [{ name: 'A' }]; nginx.workingDir = '/tmp'"));
  expect(later).toMatchObject([
    { title: 'The container gets A', excerpt: ['+ process.cwd: /tmp', '- process.cwd: /'] },
  ]);
});

test.each([
  [
    'spec.terminationGracePeriodSeconds = 120; nginx.lifecycle = { preStop: { sleep: { seconds: 20 } } }',
    'We didn’t run as far as step 25, where terminationGracePeriodSeconds and preStop matter.',
  ],
  [
    "spec.restartPolicy = 'Never'",
    'The stored Pod’s restartPolicy changed, but we saw no effect in this run.',
  ],
])('an edit that affects no step gets a note: %s', async (line, note) => {
  expect(await edit(7, inWebhook(line))).toMatchObject({ row: [], notes: [note] });
});

test('a label or an annotation only gets the verdict', async () => {
  const answer = await edit(7, inWebhook("metadata.annotations = { a: 'b' }; metadata.labels.c = 'd'"));
  expect(answer).toMatchObject({
    verdict: 'nginx still runs on node-1. It answers on port 80.',
    row: [],
    notes: [],
  });
});

test('a Service and a made-up image get notes, and the pictures show them', async () => {
  const page = await edit(1, [
    'run nginx --image nginx',
    'run web --image nginx:1.27-alpine --port 80 --expose',
  ]);
  expect(page.notes).toEqual([
    'We didn’t run as far as step 24, where the Service web and ports matter.',
    'We made up the contents of nginx:1.27-alpine, so we can’t tell what the real image would do.',
  ]);
  expect((await drawStep(page, 19)).html).toContain('(made up)');
  expect((await drawStep(page, 20)).html).toContain('+ env: WEB_');
});

test('step 14 credits MostAllocated, and not the reader’s plugin', async () => {
  const config =
    "pluginConfig: [{ name: 'NodeResourcesFit', args: { scoringStrategy: { type: 'MostAllocated' } } }]";
  const { picture } = await edit(14, ['{ score: { enabled } }', `{ score: { enabled } }, ${config}`]);
  expect(picture.caption).toMatch(/^node-2 wins by \d points?, because Fit prefers the fuller node\./);
  expect(picture.at('Fit').caption).toMatch(/^Fit gives node-2 /);
});

test('a random score gets a note about the seed', async () => {
  simulateRandom(host);
  const { notes } = await edit(14, ['node.name === favorite ? 100 : 0', 'Math.floor(Math.random() * 101)']);
  expect(notes.at(-1)).toMatch(/^Math.random follows the seed/);
});

test('a Pod that stops before the edited step gets a button and a picture for that earlier step', async () => {
  const page = await edit(16, [
    'spec:',
    'spec:\n  volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]',
  ]);
  expect(page.row).toEqual(['13: No node fits']);
  expect((await drawStep(page, 13)).outlined).toContain('node-1 VolumeRestrictions');
});

test('step 13 tells a label with an empty value from a missing one', async () => {
  const page = await edit(
    7,
    inWebhook(`const key = 'node-role.kubernetes.io/control-plane';
spec.tolerations.push({ key, operator: 'Exists' }); spec.nodeSelector = { [key]: '' }`),
  );
  const columns = (await drawStep(page, 13)).html.split('data-node=').slice(1);
  expect(columns.map((column) => />(set|no label)</.exec(column)?.[1])).toEqual([
    'set',
    'no label',
    'no label',
    'no label',
  ]);
});

test('a GPU limit is copied in step 8’s picture, and step 13’s nodes have no GPU', async () => {
  const page = await edit(8, [
    'image: nginx',
    'image: nginx\n    resources: { limits: { nvidia.com/gpu: 1 } }',
  ]);
  expect(page.picture.at('Copy').caption).toBe(
    'The nvidia.com/gpu limit is copied into the missing request.',
  );
  expect((await drawStep(page, 13)).html.match(/>no GPU</g)).toHaveLength(3);
});

test('a policy’s warning is reported and drawn in step 11', async () => {
  const page = await edit(9, ...suggestedEditsOf(9), ['[Deny]', '[Warn]']);
  expect(page.row).toEqual(['11: The answer has a warning']);
  expect(page.later[0]?.detail).toBe('It says: No nginx here.');
  expect((await drawStep(page, 11)).outlined).toEqual(['warning']);
});

test('a sidecar in front of nginx isn’t compared with nginx', async () => {
  const { later } = await edit(8, [
    '  containers:',
    '  containers:\n  - { name: a, image: "nginx", command: [sleep, 1d] }',
  ]);
  expect(later.map(({ step }) => step)).toEqual([17]);
});

test('step 7 draws a rejection in round 2 at the plugin that rejects', async () => {
  const page = await edit(7, inWebhook("spec.priorityClassName = 'system-cluster-critical'"));
  expect(page.verdict).toBe('nginx is rejected by Priority.');
  expect((await drawStep(page, 7)).html).toContain('round 2: rejected');
});

test('a note and the comparison say what an edited policy saw, and what it decided', async () => {
  const text = editCard(9, ['has(c.securityContext) &&', "c.image.endsWith(':latest') &&"]);
  expect((await readPage(9, text)).notes[0]).toBe(
    'Your policy sees image “nginx”, and allows the Pod. That image has no tag, so node-1 runs nginx:latest.',
  );
  const [before, after] = [await runText(editCard(9)), await runText(text)];
  expect(summarizeChange({ ...before, outputs: [] }, { ...after, outputs: [] }).parts).toContainEqual({
    mark: 'sees image “nginx”, and allows the request',
  });
});

test('step 1 shows a namespace and a Service', async () => {
  const { picture } = await edit(1, ['--image nginx', '--image nginx -n default --port 8080 --expose']);
  expect(picture.caption).toContain('default in the URL and a Service');
});

test('an init container’s image isn’t called the second if it’s the only one pulled', async () => {
  const { row } = await edit(7, inWebhook("spec.initContainers = [{ name: 'a', image: 'redis' }]"));
  expect(row).toContain('19: Only redis is pulled');
});

test('the verdict and the caption report PodSecurity’s warning', async () => {
  const { verdict, picture } = await edit(9, ['enforce=privileged', 'warn=restricted']);
  expect(verdict).toBe('nginx still runs on node-1. PodSecurity warns about it.');
  expect(picture.caption).toBe('PodSecurity allows nginx, but warns that it would fail “restricted”.');
});

test('the verdict reports a warning Event, and a note quotes it', async () => {
  const { verdict, notes } = await edit(7, inWebhook("spec.imagePullSecrets = [{ name: 'none' }]"));
  expect(verdict).toBe('nginx still runs on node-1. An Event warns about it.');
  expect(notes.join()).toContain('Unable to retrieve some image pull secrets');
});

test('the verdict names the cause of a CEL error, and doesn’t quote the expression', async () => {
  const check = "object.spec.containers.all(c, c.resources.limits.memory != '')";
  const { verdict, notes } = await edit(9, ['!object.spec', `${check} && !object.spec`]);
  expect(verdict).toBe('nginx is rejected by no-privileged: no such key: limits.');
  expect(notes).toEqual([]);
});

test.each<[number, string, string, string]>([
  [9, '[CREATE', '[UPDATE', 'It matches UPDATE, but this request is a CREATE.'],
  [9, '[pods', '[services', 'It matches services, but this request is for pods.'],
  [
    9,
    '  validations:',
    '  matchConditions: [{ name: web, expression: object.metadata.name == "web" }]\n  validations:',
    'This match condition is false: object.metadata.name == "web".',
  ],
  [7, "'CREATE'", "'DELETE'", 'It matches DELETE, but this request is a CREATE.'],
  [
    7,
    'rules:',
    "objectSelector: { matchLabels: { tier: 'db' } }, rules:",
    "Its objectSelector doesn't match this object's labels.",
  ],
])('step %i says why its rule is skipped after %s becomes %j', async (step, from, to, reason) => {
  const { notes } = await edit(step, [from, to]);
  expect(notes.at(-1)).toContain(`was never called for nginx. ${reason}`);
});

test('another image’s own command isn’t reported as replaced', async () => {
  const { row } = await edit(1, ['--image nginx', '--image redis']);
  expect(row).toContain('20: It runs its image’s command');
});
