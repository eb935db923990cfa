/** Tests `readCalls`, which lists the calls of a reader's plugin, hook, policy or controller in a run. */
import { expect, test } from 'vitest';
import { readCalls } from '../../../src/explain/questions/calls.ts';
import { ofKind } from '../../../src/explain/questions/run.ts';
import { runWith } from '../../browser/pictures/close-ups/play.ts';
import { programOf, runCell, runText } from '../../content/run-cell.ts';

const linesOf = (run: Parameters<typeof readCalls>[0]): string[] =>
  readCalls(run).map(({ kind, input, result }) => `${kind} ${input} → ${result}`);

const hook = (review: string): string =>
  `{ admission: { mutating: [{ name: 'a.example.com', rules: [{ operations: ['CREATE'], resources: ['pods'] }], review: ${review} }] } }`;

test('built-in plugins aren’t listed', async () => {
  expect(linesOf(await runWith('{}'))).toEqual([]);
});

test('a filter isn’t called for a node that an earlier plugin has refused', async () => {
  const filter = "(pod, node) => node.name === 'node-2' ? Status.unschedulable('too small') : undefined";
  const run = await runWith(`{ scheduler: { plugins: [{ plugin: { name: 'Mine', filter: ${filter} } }] } }`);
  expect(linesOf(run)).toEqual(['filter node-1 → passes', 'filter node-2 → no', 'filter node-3 → passes']);
  expect(readCalls(run)[1]?.detail).toBe('too small');
});

test.each([
  ['() => ({ allowed: true })', 'allowed', undefined],
  ["() => ({ allowed: false, status: { message: 'not today' } })", 'rejected', /not today/],
  ["() => { throw new Error('oops'); }", 'error', /oops/],
  [
    "({ object }) => ({ allowed: true, patch: patched(object, (pod) => { pod.spec.hostname = 'x'; }) })",
    'patch',
    /^add \/spec\/hostname\n {2}x$/,
  ],
])('a call of the webhook %s is listed as %s', async (review, result, detail) => {
  const [call, ...others] = readCalls(await runWith(hook(review)));
  expect([call?.input, call?.result, others]).toEqual(['nginx', result, []]);
  expect(call?.detail).toEqual(detail && expect.stringMatching(detail));
});

test.each(['mutating', 'validating'])(
  'a %s webhook has no answer in a run that’s stopped during its call',
  async (phase) => {
    const run = await runWith(hook('() => ({ allowed: true })').replace('mutating', phase));
    const events = run.events.slice(0, ofKind(run.events, 'hook.called')[0]?.id);
    expect(linesOf({ ...run, events })).toEqual(['webhook nginx → no answer']);
    expect(linesOf(run)).toEqual(['webhook nginx → allowed']);
  },
);

test('a webhook’s patch is listed as it was returned, without the defaults that follow', async () => {
  const value = "{ name: 'log', image: 'busybox', args: undefined }";
  const patch = `[{ op: 'add', path: '/spec/containers/-', value: ${value} }, { op: 'copy', from: '/metadata/name', path: '/spec/hostname' }]`;
  const run = await runWith(hook(`() => ({ allowed: true, patch: ${patch} })`));
  expect(readCalls(run)[0]?.detail).toBe(
    'add /spec/containers/-\n  name: log\n  image: busybox\ncopy /spec/hostname from /metadata/name',
  );
  const changes = ofKind(run.events, 'admission.mutated').find(({ data }) => data.hook)?.data.patch;
  expect(JSON.stringify(changes)).toContain('busybox');
  expect(JSON.stringify(changes)).not.toContain('imagePullPolicy');
});

test('a policy has one call for each Pod', async () => {
  const program = `await cluster.kubectl('run redis --image redis');`;
  const twoPods = programOf('steps/validating-admission.ts').replace(
    'display(await cluster.kubectl(',
    `${program}\n$&`,
  );
  expect(linesOf(await runText(twoPods))).toEqual(['policy redis → allowed', 'policy nginx → allowed']);
});

test('a reconcile call is listed with its writes', async () => {
  const lines = linesOf(await runCell('life/greeter.ts'));
  expect(new Set(lines)).toEqual(new Set(['reconcile hello → create', 'reconcile hello → no writes']));
});
