/** Tests the defaults and validation of StatefulSets. */
import { expect, test } from 'vitest';
import type { ApiStatus } from '#engine';
import { testServer } from './server.ts';

const path = '/apis/apps/v1/namespaces/default/statefulsets';
const claim = (name: string) => ({
  metadata: { name },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
});
const statefulSet = (spec: object = {}, container: object = {}) => ({
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name: 'web' },
  spec: {
    serviceName: 'web',
    selector: { matchLabels: { app: 'web' } },
    template: {
      metadata: { labels: { app: 'web' } },
      spec: { containers: [{ name: 'c', image: 'nginx', ...container }] },
    },
    ...spec,
  },
});
const mounts = { volumeMounts: [{ name: 'www', mountPath: '/www' }] };

test('a container can mount a volume that only volumeClaimTemplates declares', async () => {
  const { sim, send } = testServer();
  await sim.call('test', async () => {
    const created = await send('POST', path, statefulSet({ volumeClaimTemplates: [claim('www')] }, mounts));
    expect(created.status).toBe(201);
    expect((created.body as ReturnType<typeof statefulSet>).spec).toMatchObject({
      updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 0 } },
      volumeClaimTemplates: [
        { apiVersion: 'v1', kind: 'PersistentVolumeClaim', status: { phase: 'Pending' } },
      ],
    });
  });
});

test.each([
  [{}, mounts, 'spec.template.spec.containers[0].volumeMounts[0].name: Not found: "www"'],
  [{ selector: {} }, {}, 'spec.selector: Invalid value: {}: empty selector is invalid for statefulset'],
  [
    { podManagementPolicy: 'Random' },
    {},
    "spec.podManagementPolicy: Invalid value: \"Random\": must be 'OrderedReady' or 'Parallel'",
  ],
  [
    { volumeClaimTemplates: [{ ...claim('www'), spec: { accessModes: ['ReadWriteOnce'] } }] },
    {},
    'spec.volumeClaimTemplates[0].spec.resources[storage]: Required value',
  ],
])('an invalid StatefulSet is rejected: %j', async (spec, container, why) => {
  const { sim, send } = testServer();
  await sim.call('test', async () => {
    const { status, body } = await send('POST', path, statefulSet(spec, container));
    expect(status).toBe(422);
    expect((body as ApiStatus).message).toContain(why);
  });
});

test('an update may change a StatefulSet’s replicas, but not its serviceName', async () => {
  const { sim, send } = testServer();
  await sim.call('test', async () => {
    await send('POST', path, statefulSet());
    expect((await send('PUT', `${path}/web`, statefulSet({ replicas: 3 }))).status).toBe(200);
    const { body } = await send('PUT', `${path}/web`, statefulSet({ serviceName: 'other' }));
    expect((body as ApiStatus).message).toBe(
      'StatefulSet.apps "web" is invalid: spec: Forbidden: updates to statefulset spec for fields other than ' +
        "'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', " +
        "'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden",
    );
  });
});
