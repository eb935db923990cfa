/** Tests the controller that creates PersistentVolumeClaims for generic ephemeral volumes. */
import { expect, test } from 'vitest';
import type { PersistentVolumeClaim } from '#engine';
import { apply, createClusterWith, eventsAbout, list } from './test-cluster.ts';

const pod = `
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers: [{name: c, image: nginx, volumeMounts: [{name: scratch, mountPath: /scratch}]}]
  volumes:
  - name: scratch
    ephemeral:
      volumeClaimTemplate:
        metadata: {labels: {app: web}}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}`;

test('an ephemeral volume gets a claim, which is deleted with its Pod', async () => {
  const cluster = await createClusterWith(pod);
  expect((await cluster.kubectl('wait pod/web --for=condition=Ready --timeout=30s')).exitCode).toBe(0);
  const path = '/api/v1/namespaces/default/persistentvolumeclaims';
  const [claim] = await list<PersistentVolumeClaim>(cluster, path);
  expect(claim?.metadata).toMatchObject({
    name: 'web-scratch',
    labels: { app: 'web' },
    ownerReferences: [{ kind: 'Pod', name: 'web', controller: true, blockOwnerDeletion: true }],
  });
  await cluster.kubectl('delete pod web');
  await cluster.sleep('5s');
  expect(await list(cluster, path)).toEqual([]);
});

test("an ephemeral volume fails to bind if the Pod doesn't own the claim with its name", async () => {
  const cluster = await createClusterWith(`
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: web-scratch}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}`);
  await apply(cluster, pod);
  await cluster.sleep('1s');
  expect(eventsAbout(cluster, 'Pod')).toContain(
    'FailedBinding: ephemeral volume scratch: PVC default/web-scratch was not created for pod default/web (pod is not owner)',
  );
});
