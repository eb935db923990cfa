/** Where the map of a run rests when its Pod is stuck. */
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { buildFilm, type Film } from '../../../src/browser/pictures/world/run/film.ts';
import { frameAt } from '../../../src/browser/pictures/world/run/frame.ts';
import { WorldAt } from '../../../src/browser/pictures/world/run/world-at.tsx';
import { FIRST_DAY_KEY } from '../../../src/explain/first-day/puzzles.ts';
import { runAtBuild } from '../../../src/generator/programs/prerender.ts';
import { cardAt, replace } from '../../explain/first-day/card.ts';
import { captionsOf } from './film-captions.ts';

async function filmOf(text: string): Promise<Film> {
  const { trace, untraced } = await runAtBuild(`content/cells/${FIRST_DAY_KEY}`, { text });
  return buildFilm({ events: trace, untraced });
}

const lastFrameOf = (film: Film) => frameAt(film, film.stops.length);

test.each([
  ['connect', ['kubectl', 'rejects the certificate, and hangs up'], undefined],
  ['forbidden', ['Authorization', 'refuses the request'], undefined],
  ['denied', ['Validating admission', 'refuses the request'], undefined],
  ['pending', ['The scheduler', 'finds no node for a Pod'], undefined],
  ['waiting', ['has no sandbox yet', 'can’t mount a volume for a Pod'], 'sandbox'],
  ['image', ['has a sandbox, but no image', 'reports ImagePullBackOff'], 'container'],
  ['crash', ['has a container that fails', 'reports CrashLoopBackOff'], undefined],
])('at the puzzle %s, the map says where the Pod is stuck, at any size', async (puzzle, texts, lacks) => {
  const film = await filmOf(cardAt(puzzle));
  const pods = Object.values(lastFrameOf(film).state.nodes).flatMap(({ pods }) => pods);
  expect(pods.find(({ id }) => id === 'web/intranet')?.lacks).toBe(lacks);
  for (const width of [775, 320]) {
    const html = renderToString(h(WorldAt, { film, width, height: 256, zoomsIn: true }));
    for (const text of texts) expect(html).toContain(`>${text}</text>`);
  }
});

test('the map leaves out a program’s setup', async () => {
  expect(captionsOf(await filmOf(cardAt('pending')))).toEqual([
    'kubectl creates a Pod.',
    'The scheduler finds no node for a Pod.',
  ]);
});

test('a container that can’t be created leaves its sandbox empty', async () => {
  const film = await filmOf(cardAt('crash', replace('pod.yaml', 'runAsUser: 101', 'runAsNonRoot: true')));
  expect(lastFrameOf(film).labels[0]?.note).toBe('has a sandbox, but no container');
});

test('a Pod gets its sandbox once its volume exists', async () => {
  const cluster = new Cluster();
  const volumes = [{ name: 'a', configMap: { name: 'late' } }];
  await cluster.run('web', { image: 'nginx', volumeMounts: [{ name: 'a', mountPath: '/a' }] }, { volumes });
  await cluster.sleep('5s');
  await cluster.kubectl('create configmap late');
  await cluster.sleep('30s');
  const obstacles = buildFilm(cluster.trace).stops.map(({ census }) => census.pods[0]?.obstacle);
  expect(obstacles.slice(-3)).toEqual(['volume', 'volume', undefined]);
});

test.each([
  ['run a --image nginx --as jane', 1],
  [`run a --image nginx --overrides '{"spec": {"priorityClassName": "none"}}'`, 2],
  ['run a --image nginx --port 70000', 3],
  ['delete namespace default', 2],
  [`run a --image nginx --overrides '{"metadata": {"namespace": "prod"}}'`, undefined],
  [`run a --image nginx --overrides '{"metadata": {"resourceVersion": "1"}}'`, undefined],
  [`patch node node-1 -p '{"metadata": {"name": "other"}}'`, undefined],
])('`kubectl %s` is refused at the gate %s', async (line, gate) => {
  const cluster = new Cluster();
  await cluster.kubectl(line);
  const film = buildFilm(cluster.trace);
  expect([film.stops.at(-1)?.name, lastFrameOf(film).state.rejectingGate]).toEqual(['Refused', gate]);
});
