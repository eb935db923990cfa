// @module-tag slow
/** Tests that the row, the caption and the picture are true for edits that the book doesn't suggest. */
import { expect, test } from 'vitest';
import { host } from '../../../../src/engine/sim/host.ts';
import { simulateRandom } from '../../../../src/engine/sim/simulated-random.ts';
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
  ["metadata.annotations = { a: 'b' }; metadata.labels.c = 'd'", 'We saw no difference in the later steps.'],
])('an edit that affects no step gets a note: %s', async (line, note) => {
  expect(await edit(7, inWebhook(line))).toMatchObject({ row: [], notes: [note] });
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
  expect(picture.caption).toMatch(/^node-2 wins by \d points?, because Room prefers the fuller node\./);
  expect(picture.at('Room').caption).toMatch(/^Room gives node-2 /);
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
  expect(page.row).toEqual(['13: No node fits', 'Here: It never gets here']);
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
  expect(page.row).toEqual(['Here: Your policy warns', '11: The answer has a warning']);
  expect(page.later[0]?.detail).toBe('It says: No nginx here.');
  expect((await drawStep(page, 11)).outlined).toEqual(['warning']);
});
