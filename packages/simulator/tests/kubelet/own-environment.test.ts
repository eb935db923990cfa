/** Tests variables from ConfigMaps, Secrets and files. See pkg/kubelet/kubelet_pods.go in 1.36.4. */
import { expect, test } from 'vitest';
import { Cluster, type Container } from '../../src/index.ts';
import { readEnvFileValue } from '../../src/kubelet/containers/environment-file.ts';
import { createPod, output, shellContainer } from './pods.ts';

const createNginxPod = async (
  cluster: Cluster,
  name: string,
  container: Partial<Container>,
): Promise<void> => {
  const containers = [{ name, image: 'nginx', ...container }];
  await cluster.create({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers } });
};

test('variables come from ConfigMaps and Secrets, and env overrides envFrom', async () => {
  const cluster = new Cluster();
  const metadata = { name: 'shop' };
  await cluster.create({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata,
    data: { color: 'blue', size: 'xl' },
  });
  await cluster.create({ apiVersion: 'v1', kind: 'Secret', metadata, data: { word: 'w6k=' } });
  await createNginxPod(cluster, 'web', {
    envFrom: [
      { prefix: 'SHOP_', configMapRef: { name: 'shop' } },
      { secretRef: { name: 'none', optional: true } },
    ],
    env: [
      { name: 'SHOP_size', value: 's' },
      { name: 'WORD', valueFrom: { secretKeyRef: { name: 'shop', key: 'word' } } },
      { name: 'NONE', valueFrom: { configMapKeyRef: { name: 'shop', key: 'none', optional: true } } },
    ],
  });
  await cluster.until({ pod: 'web', phase: 'Running' });
  const { env } = (await cluster.containerSpec('web')).process;
  expect(env.filter((each) => /^(SHOP|WORD|NONE)/.test(each))).toEqual([
    'SHOP_color=blue',
    'SHOP_size=s',
    'WORD=é',
  ]);
});

test('a container waits for a missing ConfigMap key, and starts soon after it exists', async () => {
  const cluster = new Cluster();
  const valueFrom = { configMapKeyRef: { name: 'shop', key: 'color' } };
  await createNginxPod(cluster, 'web', { env: [{ name: 'COLOR', valueFrom }] });
  const waiting = () => cluster.pod('web')?.status.containerStatuses?.[0]?.state?.waiting;
  await cluster.sleep('5s');
  expect(waiting()).toEqual({ reason: 'CreateContainerConfigError', message: 'configmap "shop" not found' });
  await cluster.create({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'shop' },
    data: { size: 'xl' },
  });
  await cluster.sleep('30s');
  expect(waiting()?.message).toBe("couldn't find key color in ConfigMap default/shop");
  await cluster.request({
    method: 'PATCH',
    path: '/api/v1/namespaces/default/configmaps/shop',
    headers: { 'content-type': 'application/merge-patch+json' },
    body: { data: { color: 'blue' } },
  });
  await cluster.until({ pod: 'web', phase: 'Running' }, { deadline: '16s' });
});

test.each([
  ["# note\n\n  A='one two' # why\n", 'one two'],
  ["B='x\nA=y'\nA='1\n2'", '1\n2'],
  ["A='first'\nA='second'\nnonsense", 'first'],
  ["A= 'x'\n", ''],
  ["B='x'\n", ''],
  ['A=bare\n', undefined],
  ["A ='x'\n", undefined],
  ["B='x' y\nA='1'\n", undefined],
  ["A='open\n", undefined],
])('reading the variable A from the env file %j returns %j', (text, value) => {
  expect(readEnvFileValue(text, 'A')).toBe(value);
});

test('a variable can come from a file that an init container has written', async () => {
  const cluster = new Cluster({ nodes: 1 });
  const reading = (key: string): object =>
    shellContainer(key.toLowerCase(), 'echo "$VALUE"; sleep 600', {
      env: [{ name: 'VALUE', valueFrom: { fileKeyRef: { volumeName: 'data', path: 'env', key } } }],
    });
  await createPod(cluster, 'app', {
    initContainers: [
      shellContainer('write', `echo "A='blue'" > /data/env`, {
        volumeMounts: [{ name: 'data', mountPath: '/data' }],
      }),
    ],
    containers: [reading('A'), reading('B')],
    volumes: [{ name: 'data', emptyDir: {} }],
  });
  await cluster.sleep('10s');
  expect(await output(cluster, 'logs app -c a')).toBe('blue\n');
  expect(cluster.pod('app')?.status.containerStatuses?.[1]?.state?.waiting).toEqual({
    reason: 'CreateContainerConfigError',
    message: expect.stringMatching(/^environment variable key "B" not found in file ".*\/data\/env"$/),
  });
});
