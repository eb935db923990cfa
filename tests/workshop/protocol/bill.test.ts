/** Tests the bill that ranks plugins in the workshop's contest: the price of the nodes in use, plus fines. */
import { expect, test } from 'vitest';
import type { Comparison, DayOutcome } from '#engine';
import { computeBill, computeMeanBill, sumOfBills, totalOf } from '../../../src/workshop/protocol/bill.ts';

type Places = DayOutcome['places'];

/**
 * Builds a cluster. Each node is written as its zone and price, such as `a 5`, and each Pod as its app's
 * name. The app `daemon` stands for a DaemonSet.
 */
function clusterOf(nodes: readonly string[], apps: readonly string[]): Pick<Comparison, 'nodes' | 'pods'> {
  return {
    nodes: nodes.map((node) => {
      const [zone, price] = node.split(' ');
      const labels = { ...(zone && { 'topology.kubernetes.io/zone': zone }), ...(price && { price }) };
      return { apiVersion: 'v1', kind: 'Node', metadata: { labels } } as Comparison['nodes'][number];
    }),
    pods: apps.map((app, at) => ({ key: `${at}`, app, requests: {}, isFixed: app === 'daemon' })),
  };
}

const cluster = clusterOf(['a 2', 'a 3', 'b 10'], ['web', 'web', 'web', 'db']);

test.for<[string, Places, number, number, number]>([
  ['each node in use is paid once', [0, 0, 2, 0], 12, 0, 0],
  ['an app in one zone costs half of the most expensive node', [0, 1, 1, 2], 15, 0, 5],
  ['a pending Pod costs twice the most expensive node', [0, 0, 2, 'pending'], 12, 20, 0],
  ['a waiting Pod costs as much as a pending one', [0, 'waiting', 2, 'waiting'], 12, 40, 0],
  ['two placed Pods are enough for the zone fine', [0, 0, 'pending', 0], 2, 20, 5],
  ['an app with one placed Pod pays no zone fine', [0, 'pending', 'pending', 0], 2, 40, 0],
  ['a Pod on a node that doesn’t exist is fined as pending', [0, 2, 7], 12, 40, 0],
])('%s', ([, places, nodes, pods, zones]) => {
  expect(computeBill(cluster, places)).toEqual({ nodes, pods, zones });
});

test.for<[string, string[], number, number, number]>([
  ['without prices, a node costs 1', ['a', 'a', 'b'], 2, 2, 1],
  ['a price that isn’t a number is ignored', ['a cheap', 'a 4', 'b 2'], 5, 8, 4],
  ['free nodes don’t make the fines free', ['a 0', 'a -3', 'b 0'], 0, 2, 1],
  ['with one zone, there’s no zone fine', ['a 2', 'a 3', 'a 4'], 5, 8, 0],
  ['a node without a zone isn’t a second zone', ['a 2', 'a 3', ' 4'], 5, 8, 0],
])('%s', ([, labels, nodes, pods, zones]) => {
  const apps = ['web', 'web', 'db', 'db', 'ml'];
  expect(computeBill(clusterOf(labels, apps), [0, 1, 1, 1, 'pending'])).toEqual({ nodes, pods, zones });
});

test('a DaemonSet’s Pods cost nothing', () => {
  const withDaemon = clusterOf(['a 2', 'a 3', 'b 10'], ['daemon', 'daemon', 'web']);
  expect(computeBill(withDaemon, [0, 1, 0])).toEqual({ nodes: 2, pods: 0, zones: 0 });
});

test('leaving a Pod unscheduled always raises the bill', () => {
  const choices = [0, 1, 2, 'pending'] as const;
  const days = cluster.pods.reduce<Places[]>(
    (all) => all.flatMap((places) => choices.map((place) => [...places, place])),
    [[]],
  );
  const rises = days.flatMap((places) =>
    places.flatMap((place, pod) =>
      place === 'pending'
        ? []
        : totalOf(computeBill(cluster, places.with(pod, 'pending'))) - totalOf(computeBill(cluster, places)),
    ),
  );
  // The smallest rise is the Pod's fine of 20, minus 10 for emptying the most expensive node.
  expect([rises.length, Math.min(...rises)]).toEqual([768, 10]);
});

test('a cluster’s bill is the mean over its busy days, and the bills of several clusters add up', () => {
  const day = (places: Places) => ({ with: { places }, without: { places: [0, 1, 2, 0] } });
  const days = [day([0, 0, 2, 0]), day([0, 0, 'pending', 0])] as unknown as Comparison['days'];
  const [own, standard] = [
    computeMeanBill({ ...cluster, days }, 'with'),
    computeMeanBill({ ...cluster, days }, 'without'),
  ];
  expect([own, standard]).toEqual([
    { nodes: 7, pods: 10, zones: 2.5 },
    { nodes: 15, pods: 0, zones: 0 },
  ]);
  expect(sumOfBills([own, own, standard])).toEqual({ nodes: 29, pods: 20, zones: 5 });
  expect(totalOf({ nodes: 1.004, pods: 20, zones: 0.25 })).toBe(21.25);
});
