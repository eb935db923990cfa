import { expect, test } from 'vitest';
import { Cluster } from '#engine';

const manifest = `
{apiVersion: storage.k8s.io/v1, kind: VolumeAttributesClass, metadata: {name: fast}, driverName: a, parameters: {a: b}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeAttributesClassName: fast}`;

test('a deleted VolumeAttributesClass stays until no PersistentVolumeClaim refers to it', async () => {
  const cluster = new Cluster();
  const classes = async (): Promise<string> => {
    await cluster.sleep('5s');
    return (await cluster.kubectl('get vac -o name')).stdout;
  };
  await cluster.kubectl('create -f -', { stdin: `---${manifest}` });
  await cluster.kubectl('delete vac fast --wait=false');
  expect(await classes()).toBe('volumeattributesclass.storage.k8s.io/fast\n');
  await cluster.kubectl('delete pvc data');
  expect(await classes()).toBe('');
});
