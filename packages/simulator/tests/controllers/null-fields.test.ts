/**
 * A stored template has `null` for some omitted fields. Tests that the API server accepts these nulls when a
 * controller creates objects from the template.
 */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

const file = `
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: nginx, image: nginx}]
      volumes: [{name: nothing, projected: {}}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
        dataSource: {kind: PersistentVolumeClaim, name: original}
`;

test('a StatefulSet creates its Pod and PersistentVolumeClaim from templates with null fields', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.kubectl('apply -f web.yaml', { files: { 'web.yaml': file } });
  await cluster.sleep('10s');
  expect((await cluster.kubectl('get pods -o name')).stdout).toBe('pod/web-0\n');
  const claim = await cluster.kubectl('get pvc data-web-0 -o jsonpath={.spec.dataSource}');
  expect(claim.stdout).toBe('{"apiGroup":null,"kind":"PersistentVolumeClaim","name":"original"}');
  expect((await cluster.kubectl('label pod/web-0 pvc/data-web-0 a=b')).stderr).toBe('');
});
