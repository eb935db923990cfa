/** Tests how a Pod that isn't stored is matched with the request that tried to create it. */
import { expect, test } from 'vitest';
import { listPodManifests } from '../../../src/explain/questions/pod-manifests.ts';
import { locatePod } from '../../../src/explain/questions/pod-moment.ts';
import { runText } from '../../content/run-cell.ts';

const run = await runText(`import { Cluster } from '#engine';
const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx -n missing');
await cluster.kubectl('create --raw /api/v1/namespaces/default/pods -f -', {
  stdin: '{"apiVersion": "v1", "kind": "Pod", "metadata": null}',
});`);

test('locatePod tells apart Pods that have the same name in different namespaces', () => {
  expect(locatePod(run, 'missing/nginx').stage).toBe('rejected');
  expect(locatePod(run, 'default/nginx').stage).toBe('unsent');
});

test('listPodManifests uses kubectl’s namespace, and skips a Pod whose metadata is null', () => {
  expect(listPodManifests(run).map(({ pod }) => pod)).toEqual(['missing/nginx', 'missing/nginx']);
});
