/** Tests `cluster.watch`, with which a reader's program opens a watch. */
import { expect, test } from 'vitest';
import { Cluster, printView } from '#engine';

const PODS = '/api/v1/pods';

test('a watch receives the events that match its selector, and shows them as a table', async () => {
  const cluster = new Cluster();
  const watch = await cluster.watch(PODS, { fieldSelector: 'spec.nodeName=' });
  await cluster.kubectl('run nginx --image nginx');
  await cluster.until({ pod: 'nginx', phase: 'Running' });
  expect(watch.events.map(({ type, object }) => `${type} ${object.metadata.name}`)).toEqual([
    'ADDED nginx',
    'DELETED nginx',
  ]);
  expect(watch.ended).toBe(false);
  expect(printView(watch.view())).toMatchInlineSnapshot(`
    "GET /api/v1/pods?watch=true&fieldSelector=spec.nodeName=
          at  type     resourceVersion  what it says
    79.000ms  ADDED                 25  nginx: Pending, no node
    84.950ms  DELETED               26  nginx: Pending, no node"
  `);
});

test('a watch ends when it is stopped, and when the server closes it', async () => {
  const cluster = new Cluster();
  const stopped = await cluster.watch(PODS);
  const short = await cluster.watch(PODS, { timeoutSeconds: '1' });
  await stopped.stop();
  await cluster.kubectl('run nginx --image nginx');
  await cluster.sleep('2s');
  expect([stopped.ended, stopped.events.length]).toEqual([true, 0]);
  expect([short.ended, short.events.length > 0]).toEqual([true, true]);
});

test('a watch that the server refuses rejects with its Status', async () => {
  const cluster = new Cluster();
  await expect(cluster.watch(PODS, { fieldSelector: 'spec.colour=blue' })).rejects.toThrow(
    'field label not supported: spec.colour',
  );
});

test('a watch’s table explains a BOOKMARK event', async () => {
  const cluster = new Cluster();
  const streaming = await cluster.watch('/api/v1/namespaces/default/configmaps', {
    sendInitialEvents: 'true',
    resourceVersionMatch: 'NotOlderThan',
    allowWatchBookmarks: 'true',
  });
  await cluster.sleep('1s');
  expect(printView(streaming.view())).toMatch(/ADDED.*kube-root-ca\.crt\n.*BOOKMARK.*the initial events end/);
});
