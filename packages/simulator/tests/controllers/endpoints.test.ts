/** Tests the controllers that list a Service's addresses in EndpointSlices and Endpoints. */
import { expect, test } from 'vitest';
import type { Cluster } from '#engine';
import type { EndpointSlice } from '../../src/api/generated/discovery-v1.ts';
import type { Endpoints } from '../../src/api/generated/endpoints-v1.ts';
import { apply, controllerWrites, createClusterWith, get, list } from './test-cluster.ts';

const service = (spec = ''): string => `
apiVersion: v1
kind: Service
metadata: {name: web, labels: {app: web}}
spec: {selector: {run: web}, ports: [{name: http, port: 80, targetPort: http}]${spec}}`;

const pod = ({ name = 'web', port = 80, spec = '', container = '' } = {}): string => `
apiVersion: v1
kind: Pod
metadata: {name: ${name}, labels: {run: web}}
spec: {containers: [{name: c, image: nginx, ports: [{name: http, containerPort: ${port}}]${container}}]${spec}}`;

const slices = async (cluster: Cluster): Promise<readonly EndpointSlice[]> =>
  (await list<EndpointSlice>(cluster, '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices')).filter(
    ({ metadata }) => metadata.name !== 'kubernetes',
  );
const endpoints = (cluster: Cluster): Promise<Endpoints> =>
  get(cluster, '/api/v1/namespaces/default/endpoints/web');
/** Returns each endpoint's Pod name and true conditions, such as `web ready serving`. */
const conditions = async (cluster: Cluster): Promise<string[]> =>
  (await slices(cluster))
    .flatMap((slice) => slice.endpoints ?? [])
    .map(({ targetRef, conditions = {} }) =>
      [targetRef?.name, ...Object.keys(conditions).filter((key) => conditions[key as 'ready'])].join(' '),
    )
    .sort();

test('a Service without Pods has an empty EndpointSlice, which is reused for its first Pod', async () => {
  const cluster = await createClusterWith(service());
  await cluster.sleep('1s');
  const [empty] = await slices(cluster);
  expect(empty).toMatchObject({ addressType: 'IPv4', endpoints: null, ports: null });
  expect(empty?.metadata).toMatchObject({
    generateName: 'web-',
    labels: {
      app: 'web',
      'endpointslice.kubernetes.io/managed-by': 'endpointslice-controller.k8s.io',
      'kubernetes.io/service-name': 'web',
    },
    ownerReferences: [{ kind: 'Service', name: 'web', controller: true, blockOwnerDeletion: true }],
  });
  await apply(cluster, pod());
  await cluster.until({ pod: 'web', condition: 'Ready' });
  await cluster.sleep('1s');
  const [slice, ...others] = await slices(cluster);
  expect(others).toEqual([]);
  expect(slice?.metadata.name).toBe(empty?.metadata.name);
  const { metadata, spec, status } = cluster.pod('web') ?? {};
  const targetRef = { kind: 'Pod', namespace: 'default', name: 'web', uid: metadata?.uid };
  expect(slice?.endpoints).toEqual([
    {
      addresses: [status?.podIP],
      conditions: { ready: true, serving: true, terminating: false },
      nodeName: spec?.nodeName,
      targetRef,
    },
  ]);
  expect(slice?.ports).toEqual([{ name: 'http', port: 80, protocol: 'TCP' }]);
  const { subsets, metadata: endpointsMetadata } = await endpoints(cluster);
  expect(endpointsMetadata.labels).toEqual({
    app: 'web',
    'endpoints.kubernetes.io/managed-by': 'endpoint-controller',
  });
  expect(subsets).toEqual([
    {
      addresses: [{ ip: status?.podIP, nodeName: spec?.nodeName, targetRef }],
      ports: [{ name: 'http', port: 80, protocol: 'TCP' }],
    },
  ]);
});

test('an unready Pod’s endpoint is ready only with publishNotReadyAddresses', async () => {
  const container = ', readinessProbe: {exec: {command: ["false"]}}';
  const cluster = await createClusterWith(service(), pod({ container }));
  await cluster.sleep('10s');
  expect(await conditions(cluster)).toEqual(['web']);
  const [subset] = (await endpoints(cluster)).subsets ?? [];
  expect(subset?.addresses).toBeUndefined();
  expect(subset?.notReadyAddresses).toHaveLength(1);
  await apply(cluster, service(', publishNotReadyAddresses: true'));
  await cluster.sleep('1s');
  expect(await conditions(cluster)).toEqual(['web ready']);
  expect((await endpoints(cluster)).subsets?.[0]?.addresses).toHaveLength(1);
});

test('Pods with different port numbers get separate slices', async () => {
  const cluster = await createClusterWith(service(), pod(), pod({ name: 'other', port: 8080 }));
  await cluster.sleep('10s');
  const ports = (await slices(cluster)).map((slice) => slice.ports?.map(({ port }) => port));
  expect(ports.sort()).toEqual([[80], [8080]]);
  expect((await endpoints(cluster)).subsets).toHaveLength(2);
});

test('the endpoints follow the selector, and are deleted with the Service', async () => {
  const cluster = await createClusterWith(service(), pod(), pod({ name: 'other' }));
  await cluster.sleep('10s');
  expect(await conditions(cluster)).toEqual(['other ready serving', 'web ready serving']);
  await cluster.kubectl('label pod other run=else --overwrite');
  await cluster.sleep('1s');
  expect(await conditions(cluster)).toEqual(['web ready serving']);
  await cluster.kubectl('delete pod web');
  await cluster.sleep('1s');
  expect(await slices(cluster)).toMatchObject([{ endpoints: null, ports: null }]);
  expect((await endpoints(cluster)).subsets).toBeUndefined();
  await cluster.kubectl('delete service web');
  await cluster.sleep('1s');
  expect(await slices(cluster)).toEqual([]);
  expect((await endpoints(cluster)).kind).toBe('Status');
});

test('the controllers create no endpoints for a Service without a selector', async () => {
  const cluster = await createClusterWith(
    `
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {ports: [{port: 80}]}`,
  );
  await cluster.sleep('2s');
  expect(controllerWrites(cluster)).toEqual([]);
});

test('manually created Endpoints are mirrored to an EndpointSlice', async () => {
  const endpointsYaml = (ip: string): string => `
apiVersion: v1
kind: Endpoints
metadata: {name: web}
subsets: [{addresses: [{ip: ${ip}}], ports: [{port: 5432}]}]`;
  const cluster = await createClusterWith(`
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {ports: [{port: 5432}]}`);
  const write = (ip: string) =>
    cluster.kubectl('apply -f a.yaml', { files: { 'a.yaml': endpointsYaml(ip) } });
  await write('192.0.2.42');
  await cluster.sleep('1s');
  const [slice, ...others] = await slices(cluster);
  expect(others).toEqual([]);
  expect(slice).toMatchObject({
    endpoints: [{ addresses: ['192.0.2.42'], conditions: { ready: true } }],
    ports: [{ name: '', port: 5432, protocol: 'TCP' }],
  });
  expect(slice?.metadata.labels).toMatchObject({
    'endpointslice.kubernetes.io/managed-by': 'endpointslicemirroring-controller.k8s.io',
    'kubernetes.io/service-name': 'web',
  });
  await write('192.0.2.43');
  await cluster.sleep('1s');
  expect(await slices(cluster)).toMatchObject([{ endpoints: [{ addresses: ['192.0.2.43'] }] }]);
  await cluster.kubectl('delete endpoints web');
  await cluster.sleep('1s');
  expect(await slices(cluster)).toEqual([]);
});

test('the deleted Service kubernetes is recreated with its address and endpoints', async () => {
  const cluster = await createClusterWith();
  const paths = [
    '/api/v1/namespaces/default/services/kubernetes',
    '/api/v1/namespaces/default/endpoints/kubernetes',
    '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/kubernetes',
  ];
  const all = async (): Promise<unknown[]> => {
    const objects = await Promise.all(paths.map((path) => get<Record<string, unknown>>(cluster, path)));
    return objects.map(({ metadata: _, ...content }) => content);
  };
  const before = await all();
  for (const path of paths) await cluster.request({ method: 'DELETE', path });
  expect(await all()).not.toEqual(before);
  await cluster.sleep('20s');
  expect(await all()).toEqual(before);
});
