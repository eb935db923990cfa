import { expect, test } from 'vitest';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/kubeconfig.tsx';
import { codeSolution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { draw, play, runText } from './play.ts';

const prodFirst = { KUBECONFIG: 'prod.yaml:~/.kube/config', context: 'test' };
const testFirst = { KUBECONFIG: '~/.kube/config:prod.yaml', context: 'prod' };

test('entries in the first KUBECONFIG file override those with the same name in the second', async () => {
  const { facts } = await play(closeUp, { ...testFirst, context: '' });
  expect(
    facts.files.map(({ path, current, context, cluster }) => [
      path,
      current?.use,
      context?.use,
      cluster?.use,
    ]),
  ).toEqual([
    ['~/.kube/config', 'used', 'used', 'used'],
    ['prod.yaml', 'ignored', 'unused', 'ignored'],
  ]);
  expect([facts.host, facts.hasConnected]).toEqual(['172.18.0.2', true]);
});

test('a context can lead to another file’s cluster, unless the names are unique', async () => {
  const misled = await play(closeUp, prodFirst);
  expect(misled.stops.slice(1).map((stop) => misled.at(stop).caption)).toEqual([
    'Your flag picks test.',
    'The first cluster called kubernetes wins.',
    'You picked test, but kubectl called the prod cluster. The first file’s entry wins.',
  ]);
  expect((await play(closeUp, testFirst)).caption).toBe(
    'You picked prod, but kubectl called the test cluster. The first file’s entry wins.',
  );
  expect((await play(closeUp, { ...testFirst, uniqueNames: true })).hint).toBe(
    'That’s prod, but you renamed it.',
  );
  expect((await play(closeUp, { ...prodFirst, uniqueNames: true })).facts).toMatchObject({
    host: '172.18.0.2',
    isMisled: false,
    hasFailed: false,
  });
});

test('without a kubeconfig, kubectl tries localhost and fails to connect', async () => {
  const run = await runText(`import { Cluster } from '#engine';
    await new Cluster().kubectl('get pods', { env: { KUBECONFIG: 'missing' } });`);
  const { caption, at } = draw(closeUp, run);
  expect(at('Cluster').caption).toBe('No context leads to a cluster.');
  expect(caption).toBe('kubectl calls localhost, but can’t connect.');
});

test('with an unknown context, kubectl stops, and the picture still shows the kubeconfig files', async () => {
  const { caption, text, stops } = await play(closeUp, { ...testFirst, context: 'staging' });
  expect(caption).toBe('Neither file has a context called staging, so kubectl stops.');
  expect(stops).toEqual(['Files', 'Context']);
  expect(text).toContain('context prod');
});

const withStaging = { KUBECONFIG: '~/.kube/config:staging.yaml' };

test.each([
  { ...withStaging, context: 'staging' },
  { KUBECONFIG: 'staging.yaml:~/.kube/config' },
  codeSolution(withStaging, ['config get-contexts', 'config use-context staging']),
  codeSolution(withStaging, ['--image', '--cluster=staging --image']),
])('any way of calling staging meets the first task (%#)', async (solution) => {
  const { isGoalMet, caption } = await play(closeUp, solution, 2);
  expect(isGoalMet).toBe(true);
  expect(caption).toContain('kubectl calls staging, which isn’t simulated.');
});

test.each([
  [withStaging, 'it follows the context test'],
  [{ context: 'staging' }, 'hasn’t read staging.yaml'],
  [{ KUBECONFIG: '~/.kube/config,staging.yaml' }, 'hasn’t read staging.yaml'],
  [{ KUBECONFIG: 'staging.yaml' }, 'which file has your credentials?'],
  [{ ...withStaging, context: 'stage' }, 'No file has a context called stage.'],
])('with %j, the first task’s hint says “%s”', async (settings, hint) => {
  expect(await play(closeUp, settings, 2)).toMatchObject({
    isGoalMet: false,
    hint: expect.stringContaining(hint),
  });
});

test('the caption names the namespace of a rejected request', async () => {
  expect((await play(closeUp, codeSolution({}, ['--image', '-n shop --image']))).caption).toBe(
    'The test cluster rejects kubectl’s request for the namespace shop.',
  );
});

test('with --context, no file’s current-context is crossed out', async () => {
  const { facts } = await play(closeUp, testFirst);
  expect(facts.files.map(({ current }) => current?.use)).toEqual(['unused', 'unused']);
});
