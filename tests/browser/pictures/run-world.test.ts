import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { describe, expect, test } from 'vitest';
import { Cluster } from '#engine';
import type { Point } from '../../../src/browser/pictures/shapes/projection.ts';
import { WATCHER_SIZE } from '../../../src/browser/pictures/shapes/watcher.tsx';
import { imageAt, inPlot } from '../../../src/browser/pictures/world/floor-plan.ts';
import { buildWorldLayout, DISK, TOWER, TOWER_RADIUS } from '../../../src/browser/pictures/world/layout.ts';
import { buildFilm, type Film, positionAt, timeAt } from '../../../src/browser/pictures/world/run/film.ts';
import { frameAt } from '../../../src/browser/pictures/world/run/frame.ts';
import { WorldAt } from '../../../src/browser/pictures/world/run/world-at.tsx';
import { captionsOf } from './film-captions.ts';

/** Runs `act` on a cluster with a three-replica Deployment, and returns the resulting animation ("film"). */
async function filmAfter(
  act: (cluster: Cluster) => Promise<unknown>,
  wait: `${number}s` = '10s',
): Promise<Film> {
  const cluster = new Cluster();
  await cluster.kubectl('create deployment web --image nginx --replicas 3');
  await cluster.sleep('5s');
  const from = cluster.trace.events.length;
  await act(cluster);
  await cluster.sleep(wait);
  return buildFilm(cluster.trace, from);
}

const rowsAt = (film: Film, time: number): string[] =>
  frameAt(film, time).census.rows.map(({ kind, says }) => `${kind}: ${says}`);
const podsAt = (film: Film, time: number) =>
  Object.values(frameAt(film, time).state.nodes).flatMap(({ pods }) => pods);

describe('the animation of a run', () => {
  test('follows `kubectl scale` through the controllers and the scheduler to the kubelet', async () => {
    const film = await filmAfter((cluster) => cluster.kubectl('scale deployment web --replicas 4'));
    expect(captionsOf(film)).toEqual([
      'kubectl scales the Deployment to 4.',
      'The Deployment controller scales the ReplicaSet to 4.',
      'The ReplicaSet controller creates a Pod.',
      'The scheduler places a Pod.',
      'The kubelet reports a Pod as ready.',
    ]);
    expect([0, 3, 4, 5].map((time) => podsAt(film, time).length)).toEqual([3, 3, 4, 4]);
    expect(frameAt(film, 3.3).state.roads).toHaveProperty('scheduler');
    expect(film.stops.map((_, stop) => timeAt(film, positionAt(film, stop)))).toEqual([0, 1, 2, 3, 4, 5]);
  });

  test('names the Pods of a run that has two, including one that’s refused', async () => {
    const cluster = new Cluster();
    await cluster.kubectl('run nginx --image nginx');
    await cluster.sleep('5s');
    expect(buildFilm(cluster.trace).namesPods).toBe(false);
    await cluster.kubectl(`run redis --image redis --overrides '{"spec": {"priorityClassName": "none"}}'`);
    const film = buildFilm(cluster.trace);
    expect(film.stops.map(({ name }) => name)).toEqual([
      'Start',
      'nginx: stored',
      'nginx: bound',
      'nginx: ready',
      'redis: refused',
    ]);
    expect(captionsOf(film)[1]).toBe('The scheduler places nginx.');
    expect(frameAt(film, 4).labels.map(({ text }) => text)).toContain('nginx');
  });

  test('distinguishes a rollout’s old and new Pods, and never moves a Pod', async () => {
    const film = await filmAfter((cluster) => cluster.kubectl('rollout restart deployment web'), '20s');
    const pods = film.stops.map((_, stop) => podsAt(film, stop));
    const letters = pods.map((all) =>
      all
        .map(({ letter = '' }) => letter)
        .sort()
        .join(''),
    );
    expect([letters[0], letters.at(-1)]).toEqual(['AAA', 'BBB']);
    expect(pods[letters.indexOf('AAAB')]?.filter(({ isOld }) => isOld)).toHaveLength(3);
    expect(new Set(pods.flat().map(({ id, place }) => `${id} ${place}`)).size).toBe(6);
  });

  test('shows a blocked drain’s cordon, PodDisruptionBudget and refused evictions', async () => {
    const film = await filmAfter(async (cluster) => {
      await cluster.kubectl('create pdb web --selector app=web --min-available 3');
      await cluster.kubectl('drain node-1 --timeout 30s');
    });
    expect(captionsOf(film).slice(-2)).toEqual([
      'kubectl cordons node-1.',
      'kubectl can’t evict 2 Pods: the budget says no.',
    ]);
    expect(rowsAt(film, 99)).toContain('Budget: 0 evictions allowed');
    expect(frameAt(film, 99).state.nodes['node-1']?.isCordoned).toBe(true);
  });

  test('shows a dead node before the cluster notices, and its Pods’ replacements', async () => {
    const film = await filmAfter((cluster) => cluster.setFaults([{ node: 'node-1' }]), '370s');
    const noteAt = (time: number) => frameAt(film, time).labels.find(({ text }) => text === 'node-1')?.note;
    expect([0, 1, 2].map(noteAt)).toEqual([undefined, 'down, but still Ready', 'NotReady']);
    expect(frameAt(film, 99).state.nodes['node-1']?.pods.map(({ mark }) => mark)).toEqual([
      'stopping',
      'stopping',
    ]);
    expect(rowsAt(film, 99)[0]).toBe('Deployment: 3 ready, wants 3');
  });

  test('draws 50 nodes with 200 Pods in four groups', { tags: ['slow'] }, async () => {
    const cluster = new Cluster({
      nodes: Array.from({ length: 50 }, (_, index) => ({ name: `node-${index + 1}` })),
    });
    await cluster.kubectl('create deployment web --image nginx --replicas 200');
    await cluster.sleep('15s');
    const film = buildFilm(cluster.trace);
    const html = renderToString(h(WorldAt, { film, width: 800, height: 600 }));
    expect(film.layout.plots).toHaveLength(4);
    expect(film.stops.length).toBeLessThanOrEqual(33);
    expect([html.match(/data-node=/g)?.length, html.match(/data-pod=/g)?.length]).toEqual([50, 200]);
  });

  test('has a single stop if the run is empty', () => {
    const film = buildFilm({ events: [], untraced: [] });
    expect(film.stops).toHaveLength(1);
    expect(renderToString(h(WorldAt, { film, width: 390, height: 300 }))).not.toMatch(
      /NaN|undefined|Infinity/,
    );
  });
});

describe.each([1, 4, 5, 50])('the map’s layout with %i nodes', (count) => {
  const layout = buildWorldLayout(Array.from({ length: count }, (_, index) => ({ name: `node-${index}` })));
  const stations = [layout.scheduler, ...layout.controllers, ...layout.plots.map(({ kubelet }) => kubelet)];
  const isOn = ([u, v]: Point, [left, back]: Point, width: number, depth: number): boolean =>
    u >= left && u <= left + width && v >= back && v <= back + depth;

  test('every watch path runs from the API server to its watcher, and every write path ends in etcd', () => {
    for (const { pipe, write, at, id } of stations) {
      expect(Math.hypot(pipe.at(0)[0] - TOWER, pipe.at(0)[1]), id).toBeLessThanOrEqual(TOWER_RADIUS);
      expect(isOn(pipe.at(1), at, WATCHER_SIZE[0], WATCHER_SIZE[1]), id).toBe(true);
      expect(write.at(1).map(Math.round), id).toEqual(DISK);
    }
  });

  test('every pull runs from the registry to a node’s images', () => {
    for (const plot of layout.plots) {
      expect(isOn(plot.pull.at(0), layout.registry, 88, 100)).toBe(true);
      expect(plot.pull.at(1).slice(0, 2).map(Math.round)).toEqual(inPlot(plot, imageAt(0)).slice(0, 2));
    }
  });

  test('the control plane’s paths and the nodes’ paths stay on opposite sides', () => {
    const sides = stations.map(({ road, pipe }) => [
      ...new Set([...road.upTo(1), ...pipe.upTo(1)].map(([, v]) => Math.sign(v))),
    ]);
    expect(sides).toEqual([[-1], [-1], [-1], ...layout.plots.map(() => [1])]);
  });
});

test('a caption about several components has a plural verb', async () => {
  const { stops } = await filmAfter(async (cluster) => {
    await cluster.setFaults([{ component: 'kube-scheduler' }, { component: 'kube-controller-manager' }]);
    await cluster.sleep('10s');
    await cluster.setFaults([]);
  });
  const captions = captionsOf({ stops });
  expect(captions).toContain('2 components stop.');
  expect(captions).toContain('2 components are back.');
});
