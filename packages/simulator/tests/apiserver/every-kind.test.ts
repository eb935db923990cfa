/**
 * Checks that every resource in discovery is served. Creates a minimal object of each kind, and reads it back
 * in each format. Kinds that are read-only or never stored aren't created.
 */
import { expect, test } from 'vitest';
import type { KubeObject } from '../../src/api/object.ts';
import { readObject } from '../../src/api/protobuf/envelope.ts';
import type { Table } from '../../src/apiserver/negotiation/table.ts';
import { testServer } from './server.ts';
import { smallObjects } from './small-objects.ts';

interface ResourceList {
  readonly resources: readonly { name: string; kind: string; namespaced: boolean; verbs: string[] }[];
}

async function servedResources() {
  const { sim, send } = testServer();
  return sim.call('discovery', async () => {
    const { groups } = (await send('GET', '/apis')).body as {
      groups: { versions: { groupVersion: string }[] }[];
    };
    const versions = ['v1', ...groups.flatMap((group) => group.versions.map((each) => each.groupVersion))];
    const entries: { root: string; groupVersion: string; resource: ResourceList['resources'][number] }[] = [];
    for (const groupVersion of versions) {
      const root = groupVersion === 'v1' ? '/api/v1' : `/apis/${groupVersion}`;
      const { resources } = (await send('GET', root)).body as ResourceList;
      for (const resource of resources)
        if (!resource.name.includes('/')) entries.push({ root, groupVersion, resource });
    }
    return entries;
  });
}

/** Drops nulls and empty lists, which protobuf can't represent. */
const withoutNulls = (value: unknown): unknown =>
  JSON.parse(
    JSON.stringify(value, (_, item) =>
      item === null || (Array.isArray(item) && item.length === 0) ? undefined : item,
    ),
  );

const served = await servedResources();

test.each(
  served
    .filter(({ resource }) => resource.verbs.includes('list'))
    .map((each) => [`${each.groupVersion} ${each.resource.name}`, each] as const),
)('%s can be listed', async (_, { root, groupVersion, resource }) => {
  const { sim, send } = testServer();
  const { status, body } = await sim.call('list', () => send('GET', `${root}/${resource.name}`));
  expect(status).toBe(200);
  expect(body).toMatchObject({ kind: `${resource.kind}List`, apiVersion: groupVersion });
});

test.each(
  served
    .filter(({ resource }) => resource.verbs.includes('create') && resource.verbs.includes('get'))
    .map((each) => [`${each.groupVersion} ${each.resource.kind}`, each] as const),
)(
  '%s can be created, read in every format, updated and deleted',
  async (name, { root, groupVersion, resource }) => {
    const small = smallObjects[name];
    expect(small, `add a small ${name} to small-objects.ts`).toBeDefined();
    const { sim, send } = testServer();
    await sim.call('create', async () => {
      const object = { apiVersion: groupVersion, kind: resource.kind, metadata: { name: 'x' }, ...small };
      const path = `${root}/${resource.namespaced ? 'namespaces/default/' : ''}${resource.name}`;
      const created = await send('POST', path, undefined, { bodyText: JSON.stringify(object) });
      expect((created.body as { message?: string }).message).toBeUndefined();
      expect(created.status).toBe(201);
      const objectPath = `${path}/${object.metadata.name}`;
      const getAs = (accept: string) => send('GET', objectPath, undefined, { headers: { accept } });
      const json = await getAs('application/json');
      expect(json.body).toEqual(created.body);
      expect((await getAs('application/yaml')).body).toContain(`kind: ${resource.kind}\n`);
      const protobuf = await getAs('application/vnd.kubernetes.protobuf');
      const read = readObject(protobuf.body as Uint8Array).object;
      expect(withoutNulls(read)).toEqual(withoutNulls(json.body));
      const table = (await getAs('application/json;as=Table;v=v1;g=meta.k8s.io')).body as Table;
      expect(table.rows[0]?.cells).toHaveLength(table.columnDefinitions.length);
      expect(table.rows[0]?.cells).not.toContain(undefined);
      // Once the server's background updates are done, writing the object back is a no-op.
      await sim.sleep('1s');
      const settled = await getAs('application/json');
      const updated = await send('PUT', objectPath, undefined, { bodyText: JSON.stringify(settled.body) });
      // Jobs and PersistentVolumeClaims are stored before some defaults apply, so their first update does
      // write.
      const { kind, metadata } = settled.body as KubeObject;
      const writes = ['Job', 'PersistentVolumeClaim'].includes(kind) ? 1 : 0;
      const resourceVersion = String(Number(metadata.resourceVersion) + writes);
      expect(updated.body).toEqual({
        ...(settled.body as object),
        metadata: { ...metadata, resourceVersion },
      });
      expect((await send('DELETE', objectPath)).status).toBe(200);
    });
  },
);

test.each([
  ['no options', {}, ['orphan'], 'child pods are preserved by default'],
  ['orphanDependents', { orphanDependents: 'true' }, ['orphan'], undefined],
  ['Background', { propagationPolicy: 'Background' }, undefined, undefined],
])(
  'deleting a Job orphans its Pods, unless the policy is Background: %s',
  async (_, query, finalizers, warning) => {
    const { sim, send } = testServer();
    await sim.call('test', async () => {
      const jobs = '/apis/batch/v1/namespaces/default/jobs';
      await send('POST', jobs, { ...smallObjects['batch/v1 Job'], metadata: { name: 'my' } });
      const { body, headers } = await send('DELETE', `${jobs}/my`, undefined, { query });
      expect((body as { metadata: { finalizers?: string[] } }).metadata.finalizers).toEqual(finalizers);
      expect(String(headers['warning'] ?? '')).toContain(warning ?? '');
      expect(headers['warning'] === undefined).toBe(warning === undefined);
    });
  },
);
