/** Tests how the kubelet reports mistakes in a Pod's spec, and at which stage it notices them. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { containerOf, createPod, nginx, output } from './pods.ts';

const mounting = { containers: [{ ...nginx, volumeMounts: [{ name: 'data', mountPath: '/data' }] }] };
const volumes = [{ name: 'data', configMap: { name: 'setings' } }];

test.each([
  [
    'the command',
    { containers: [{ ...nginx, command: ['ngnix'] }] },
    'StartContainer',
    'exec: "ngnix": executable file not found in $PATH',
  ],
  [
    'the image',
    { containers: [{ ...nginx, image: 'nginx:lastest' }] },
    'PullImage',
    'Failed to pull image "nginx:lastest"',
  ],
  [
    'a ConfigMap for variables',
    { containers: [{ ...nginx, envFrom: [{ configMapRef: { name: 'setings' } }] }] },
    'PullImage',
    'Error: configmap "setings" not found',
  ],
  [
    'a ConfigMap for a volume',
    { ...mounting, volumes },
    undefined,
    'failed for volume "data" : configmap "setings" not found',
  ],
])('describe shows the error for a typo in %s', async (_, spec, lastCall, message) => {
  const cluster = new Cluster({ nodes: 1 });
  await createPod(cluster, 'web', spec);
  expect(await output(cluster, 'describe pod web')).not.toContain(message);
  await cluster.sleep('3s');
  expect(await output(cluster, 'describe pod web')).toContain(message);
  const calls = cluster.trace.ofKind('cri.called').map(({ data }) => data.method);
  // After a second failed start, the kubelet removes the first container.
  expect(calls.findLast((method) => !/Status|List|RemoveContainer/.test(method))).toBe(lastCall);
});

test('a volume that no container uses is not mounted', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await createPod(cluster, 'web', { containers: [nginx], volumes });
  await cluster.until({ pod: 'web', condition: 'Ready' }, { deadline: '2s' });
  expect(await output(cluster, 'get events')).not.toContain('FailedMount');
});

test.each([
  ['PodOSNotSupported', `--overrides '{"spec":{"os":{"name":"windows"}}}'`],
  ['PodOSSelectorNodeLabelDoesNotMatch', '--labels kubernetes.io/os=windows'],
  ['Running', `--labels kubernetes.io/os=linux --overrides '{"spec":{"os":{"name":"linux"}}}'`],
])('the kubelet’s operating system check gives the status %s to a Pod run with %s', async (status, flags) => {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.kubectl(`run web --image nginx ${flags}`);
  await cluster.sleep('15s');
  expect((await output(cluster, 'get pod web --no-headers')).split(/ +/)[2]).toBe(status);
});

test.each([
  [
    'OutOfcpu',
    { containers: [{ ...nginx, resources: { requests: { cpu: '5' } } }] },
    'cpu, requested: 5000, used: 0, capacity: 4000',
  ],
  ['NodeAffinity', { containers: [nginx], nodeSelector: { disk: 'ssd' } }, 'Predicate NodeAffinity failed'],
])('the kubelet rejects a Pod that skipped the scheduler: %s', async (reason, spec, message) => {
  const cluster = new Cluster({ nodes: 1 });
  await createPod(cluster, 'web', { ...spec, nodeName: 'node-1' });
  await cluster.sleep('15s');
  expect(cluster.pod('web')?.status).toMatchObject({
    phase: 'Failed',
    reason,
    message: expect.stringContaining(message),
  });
  expect(cluster.trace.ofKind('runc.called')).toEqual([]);
});

test('a cached private image still needs credentials, even after a kubelet restart', async () => {
  const cluster = new Cluster({ nodes: 1 });
  for (const [name, password] of [
    ['right', 'open-sesame'],
    ['wrong', 'guess'],
  ])
    await cluster.kubectl(
      `create secret docker-registry ${name} --docker-server=private.example.com --docker-username=me --docker-password=${password}`,
    );
  const run = async (name: string, secret?: string, imagePullPolicy = 'IfNotPresent') => {
    const containers = [{ name, image: 'private.example.com/shop:1.0', imagePullPolicy }];
    await createPod(cluster, name, { containers, ...(secret && { imagePullSecrets: [{ name: secret }] }) });
    await cluster.sleep('5s');
    return containerOf(cluster, name)?.state?.waiting?.reason ?? 'started';
  };
  expect(await run('first', 'right')).toBe('started');
  await cluster.stop('kubelet/node-1');
  await cluster.start('kubelet/node-1');
  expect(await run('without')).toMatch(/ImagePull/);
  expect(await run('guessing', 'wrong')).toMatch(/ImagePull/);
  expect(await run('never', undefined, 'Never')).toBe('ErrImageNeverPull');
  expect(await run('second', 'right', 'Never')).toBe('started');
});

test.each([
  [
    [{ configMap: { name: 'colors' } }, { secret: { name: 'passwords' } }],
    '[configmap "colors" not found, secret "passwords" not found]',
  ],
  [
    [
      { configMap: { name: 'kube-root-ca.crt', items: ['a', 'b'].map((key) => ({ key, path: key })) } },
      { secret: { name: 'extras', optional: true } },
      { secret: { name: 'passwords' } },
    ],
    '[configmap references non-existent config key: a, secret "passwords" not found]',
  ],
  [[{ secret: { name: 'passwords' } }, { secret: { name: 'passwords' } }], 'secret "passwords" not found'],
])('a projected volume’s Event has each source’s error once: %#', async (sources, message) => {
  const cluster = new Cluster({ nodes: 1 });
  await createPod(cluster, 'web', { ...mounting, volumes: [{ name: 'data', projected: { sources } }] });
  await cluster.sleep('3s');
  expect(await output(cluster, 'events --for pod/web')).toContain(`for volume "data" : ${message}\n`);
});
