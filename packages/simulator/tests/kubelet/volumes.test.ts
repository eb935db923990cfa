/** Tests volumes, environment variables and the downward API from inside a container. */
import { expect, test } from 'vitest';
import type { ProcessStream } from '../../src/api/client/pod-streams.ts';
import { Cluster, type Pod } from '../../src/index.ts';

/** Runs `script` in a new Pod, and returns its output. The cluster has a ConfigMap and a Secret `shop`. */
async function runInPod(script: string, spec: object, container: object = {}): Promise<string> {
  const cluster = new Cluster();
  const metadata = { name: 'shop' };
  await cluster.create({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata,
    data: { color: 'blue', 'size.txt': 'xl\n' },
  });
  await cluster.create({ apiVersion: 'v1', kind: 'Secret', metadata, data: { password: 'czNjcmV0' } });
  await cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web', labels: { app: 'web', tier: 'front' } },
    spec: {
      ...spec,
      containers: [{ name: 'web', image: 'busybox', command: ['sleep', '1000'], ...container }],
    },
  } as unknown as Pod);
  await cluster.until({ pod: 'web', phase: 'Running' });
  const path = '/api/v1/namespaces/default/pods/web/exec';
  const { body } = await cluster.request({
    method: 'POST',
    path,
    repeatedQuery: { command: ['sh', '-c', script] },
  });
  await cluster.sleep('2s');
  const { output } = body as ProcessStream;
  let text = '';
  while (output.length > 0) text += (await output.receive())?.text;
  return text;
}

const mount = { volumeMounts: [{ name: 'data', mountPath: '/data' }] };

test.each<[string, string, object, object, string]>([
  [
    'a ConfigMap',
    'ls /data; cat /data/color',
    { configMap: { name: 'shop' } },
    mount,
    'color\nsize.txt\nblue',
  ],
  [
    'some keys of a Secret',
    'cat /data/db/word; echo; stat -c %a /data/db/word',
    { secret: { secretName: 'shop', items: [{ key: 'password', path: 'db/word', mode: 256 }] } },
    mount,
    's3cret\n400\n',
  ],
  [
    'labels, by the downward API',
    'cat /data/labels',
    { downwardAPI: { items: [{ path: 'labels', fieldRef: { fieldPath: 'metadata.labels' } }] } },
    mount,
    'app="web"\ntier="front"',
  ],
  ['an emptyDir', 'echo hi > /data/f; cat /data/f', { emptyDir: {} }, mount, 'hi\n'],
  [
    'one file of a volume',
    'cat /etc/size; ls /etc/passwd',
    { configMap: { name: 'shop' } },
    { volumeMounts: [{ name: 'data', mountPath: '/etc/size', subPath: 'size.txt' }] },
    'xl\n/etc/passwd\n',
  ],
  [
    'a volume that is read-only',
    'touch /data/f',
    { emptyDir: {} },
    { volumeMounts: [{ name: 'data', mountPath: '/data', readOnly: true }] },
    'touch: /data/f: Read-only file system\n',
  ],
])('a container can mount %s', async (_, script, source, container, output) => {
  expect(await runInPod(script, { volumes: [{ name: 'data', ...source }] }, container)).toBe(output);
});

test('two containers share a volume', async () => {
  const writer = {
    name: 'writer',
    image: 'busybox',
    command: ['sh', '-c', 'echo from init > /data/f'],
    ...mount,
  };
  const spec = { volumes: [{ name: 'data', emptyDir: {} }], initContainers: [writer] };
  expect(await runInPod('cat /data/f', spec, mount)).toBe('from init\n');
});

test('variables can refer to Pod fields, container limits and other variables', async () => {
  const field = (name: string, fieldPath: string) => ({ name, valueFrom: { fieldRef: { fieldPath } } });
  const env = [
    field('NAME', 'metadata.name'),
    field('APP', "metadata.labels['app']"),
    field('NODE', 'spec.nodeName'),
    { name: 'CPU', valueFrom: { resourceFieldRef: { resource: 'limits.cpu', divisor: '1m' } } },
    { name: 'GREETING', value: 'hello $(NAME), $$(NAME) and $(NOBODY)' },
  ];
  const container = {
    env,
    resources: { limits: { cpu: '500m' } },
    command: ['sh', '-c', 'sleep 1000; echo $(APP)'],
  };
  expect(await runInPod('echo $NAME $APP $NODE $CPU; echo "$GREETING"', {}, container)).toBe(
    'web web node-1 500\nhello web, $(NAME) and $(NOBODY)\n',
  );
});

test('the service account’s token, CA certificate and namespace are mounted', async () => {
  expect(
    await runInPod(
      'cd /var/run/secrets/kubernetes.io/serviceaccount; ls; cut -c 1-2 token; cat namespace',
      {},
    ),
  ).toBe('ca.crt\nnamespace\ntoken\ney\ndefault');
});

test('a volume that no container uses is not mounted, so its ConfigMap may be missing', async () => {
  const cluster = new Cluster();
  const volumes = [{ name: 'data', configMap: { name: 'none' } }];
  const containers = [{ name: 'web', image: 'nginx' }];
  await cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web' },
    spec: { volumes, containers },
  } as Pod);
  await cluster.until({ pod: 'web', phase: 'Running' });
});

test('a ConfigMap update reaches a mounted file, but not an environment variable', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('create configmap shop --from-literal color=blue');
  const env = [{ name: 'COLOR', valueFrom: { configMapKeyRef: { name: 'shop', key: 'color' } } }];
  const containers = [{ name: 'web', image: 'busybox', command: ['sleep', '1000'], env, ...mount }];
  const volumes = [{ name: 'data', configMap: { name: 'shop' } }];
  await cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web' },
    spec: { volumes, containers },
  } as Pod);
  await cluster.until({ pod: 'web', phase: 'Running' });
  await cluster.kubectl(`patch configmap shop -p '{"data":{"color":"red"}}'`);
  await cluster.sleep('95s');
  expect((await cluster.kubectl(`exec web -- sh -c 'cat /data/color; echo " $COLOR"'`)).stdout).toBe(
    'red blue\n',
  );
});
