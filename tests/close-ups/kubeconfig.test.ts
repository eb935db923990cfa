import { expect, test } from 'vitest';
import { closeUp } from '../../src/browser/pictures/close-ups/steps/kubeconfig.tsx';
import { draw, play, runText } from './play.ts';

const prodFirst = { KUBECONFIG: 'prod.conf:~/.kube/config', flag: '--context test' };

test('the first file’s entries hide those of the second', async () => {
  const { facts } = await play(closeUp, { flag: '' });
  expect(
    facts.files.map(({ path, current, context, cluster }) => [
      path,
      current?.use,
      context?.use,
      cluster?.use,
    ]),
  ).toEqual([
    ['~/.kube/config', 'used', 'used', 'used'],
    ['prod.conf', 'ignored', 'unused', 'ignored'],
  ]);
  expect([facts.host, facts.hasConnected]).toEqual(['172.18.0.2', true]);
});

test('a context can lead to another file’s cluster, unless the names are unique', async () => {
  const misled = await play(closeUp, prodFirst);
  expect(misled.stops.slice(1).map((stop) => misled.at(stop).caption)).toEqual([
    'Your flag picks test.',
    'The first cluster called kubernetes wins.',
    'You picked test, but called prod: the first file’s entry wins.',
  ]);
  expect((await play(closeUp)).caption).toBe(
    'You picked prod, but changed test: the first file’s entry wins.',
  );
  expect((await play(closeUp, { uniqueNames: true })).hint).toBe('That’s prod, but you renamed it.');
  expect((await play(closeUp, { ...prodFirst, uniqueNames: true })).facts).toMatchObject({
    host: '172.18.0.2',
    isMisled: false,
    hasFailed: false,
  });
});

test('without a kubeconfig, kubectl calls your own machine', async () => {
  const run = await runText(`import { Cluster } from '#engine';
    await new Cluster().kubectl('get pods', { env: { KUBECONFIG: 'missing' } });`);
  const { caption, at } = draw(closeUp, run);
  expect(at('Cluster').caption).toBe('No context leads to a cluster.');
  expect(caption).toBe('kubectl calls localhost, but can’t connect, so nothing changes.');
});
