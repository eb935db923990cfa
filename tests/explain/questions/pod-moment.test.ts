/** Tests how a Pod that isn't stored is matched with the request that tried to create it. */

import { expect, test } from 'vitest';
import { readPodDocument } from '../../../src/explain/questions/pod-document.ts';
import { listPodManifests } from '../../../src/explain/questions/pod-manifests.ts';
import { locatePod } from '../../../src/explain/questions/pod-moment.ts';
import { readCardText } from '../../../src/generator/programs/card-files.ts';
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

test('a Pod that a webhook renames has a status and a document before it’s stored', async () => {
  const program = readCardText('steps/mutating-admission.ts');
  const renamed = await runText(program.replace('metadata.labels =', "metadata.name = 'web'; $&"));
  const position =
    renamed.events.findLast(({ kind, step }) => kind === 'admission.mutated' && step === 7)?.id ?? 0;
  expect(locatePod(renamed, 'default/web', position).stage).toBe('received');
  expect(readPodDocument(renamed, 'default/web', position).lines).toContainEqual(
    expect.objectContaining({ path: 'metadata.name', step: 7 }),
  );
});
