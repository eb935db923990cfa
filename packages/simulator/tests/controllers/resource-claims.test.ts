/** Tests Pods that request devices with ResourceClaims. The cluster has no devices, so they stay Pending. */
import { expect, test } from 'vitest';
import { Cluster, type Pod } from '#engine';
import { apply, controllerWrites, eventsAbout, get } from './test-cluster.ts';

const request = '{devices: {requests: [{name: gpu, exactly: {deviceClassName: gpu.example.com}}]}}';

const pod = (name: string, claim: string): string => `
apiVersion: v1
kind: Pod
metadata: {name: ${name}}
spec:
  containers: [{name: web, image: nginx, resources: {claims: [{name: gpu}]}}]
  resourceClaims: [{name: gpu, ${claim}}]`;

const noDevices =
  'FailedScheduling: 0/4 nodes are available: 1 node(s) had untolerated taint(s), 3 cannot allocate all claims. no new claims to deallocate, preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling.';

test('a Pod gets a ResourceClaim from its template, and the claim is deleted with the Pod', async () => {
  const cluster = new Cluster();
  await apply(
    cluster,
    `
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: one-gpu}
spec: {metadata: {labels: {team: ml}}, spec: ${request}}`,
    pod('web', 'resourceClaimTemplateName: one-gpu'),
  );
  await cluster.sleep('1s');
  const { status } = await get<Pod>(cluster, '/api/v1/namespaces/default/pods/web');
  const { stdout } = await cluster.kubectl(
    'get resourceclaims -l team=ml -o jsonpath={.items[*].metadata.name}',
  );
  expect(stdout).toMatch(/^web-gpu-\w{5}$/);
  expect(status?.resourceClaimStatuses).toEqual([{ name: 'gpu', resourceClaimName: stdout }]);
  expect(controllerWrites(cluster)).toEqual(['POST resourceclaims 201', 'PATCH pods/web/status 200']);
  expect(eventsAbout(cluster, 'Pod')).toEqual([noDevices]);
  await cluster.kubectl('delete pod web');
  await cluster.sleep('1s');
  expect((await cluster.kubectl('get resourceclaims')).stderr).toContain('No resources found');
});

test('a missing ResourceClaimTemplate is reported in an Event', async () => {
  const cluster = new Cluster();
  await apply(
    cluster,
    `
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: other}
spec: {spec: ${request}}`,
    pod('web', 'resourceClaimTemplateName: one-gpu'),
  );
  await cluster.sleep('1s');
  expect(eventsAbout(cluster, 'Pod')).toEqual([
    'FailedResourceClaimCreation: PodResourceClaim gpu: resource claim template "one-gpu": resourceclaimtemplate.resource.k8s.io "one-gpu" not found',
  ]);
});

test('the scheduler sees a claim that is created after its Pod', async () => {
  const cluster = new Cluster();
  await apply(cluster, pod('web', 'resourceClaimName: shared'));
  await cluster.sleep('5s');
  expect(eventsAbout(cluster, 'Pod')).toEqual([]);
  await apply(
    cluster,
    `
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: shared}
spec: ${request}`,
  );
  await cluster.sleep('5s');
  expect(eventsAbout(cluster, 'Pod')).toEqual([noDevices]);
});
