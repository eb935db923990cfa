/** Tests what happens to a request when its server or client stops. The simulation must never crash. */
import { expect, test } from 'vitest';
import { Cluster, type PromptAnswer } from '#engine';
import { RandomStream } from '../../src/sim/random.ts';
import { createPod, output, shellContainer, transitionsTo } from '../kubelet/pods.ts';
import { fewThenSlow, scaleForSoak } from '../soak.ts';

/** Creates a cluster with a Service `db` that drops all packets, and a ConfigMap for an nginx proxy to it. */
async function withSilentBackend(seed = 1): Promise<Cluster> {
  const cluster = new Cluster({ seed, nodes: 2 });
  await cluster.kubectl('run db --image nginx --port 80 --expose');
  const stdin = `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: db},
    spec: {podSelector: {matchLabels: {run: db}}}}`;
  await cluster.kubectl('create -f -', { stdin });
  const server = 'server { listen 80; location / { proxy_pass http://db/; proxy_connect_timeout 10s; } }';
  await cluster.kubectl(`create configmap proxy --from-literal 'default.conf=${server}'`);
  await cluster.sleep('10s');
  return cluster;
}

const proxy = (containerFields: object = {}, spec: object = {}): object => ({
  containers: [
    {
      name: 'web',
      image: 'nginx',
      volumeMounts: [{ name: 'conf', mountPath: '/etc/nginx/conf.d' }],
      ...containerFields,
    },
  ],
  volumes: [{ name: 'conf', configMap: { name: 'proxy' } }],
  ...spec,
});

const withNginx = (script: string): object => ({ name: 'a', image: 'nginx', command: ['sh', '-c', script] });

test.each([
  ['delete pod api --wait=false', '', '504 0', [7, 10], 0],
  ['delete pod api --wait=false', '-m 4', '000 28', [1, 4], 0],
  ['delete pod api --wait=false --grace-period 3', '', '000 52', [3, 4], 137],
  ['exec api -- nginx -s stop', '', '000 52', [0, 1], 0],
])(
  'after `%s` during a request, `curl %s` reports the HTTP status and exit code %s',
  async (line, flags, answer, [least = 0, most = 0], exitCode) => {
    const cluster = await withSilentBackend();
    await createPod(cluster, 'api', proxy());
    await cluster.until({ pod: 'api', phase: 'Running' });
    const curl = `curl -so /dev/null ${flags} -w '%{http_code} %{exitcode}' ${cluster.pod('api')?.status.podIP}`;
    await createPod(cluster, 'client', { containers: [withNginx(`${curl}; echo; sleep 100`)] });
    await cluster.until({ pod: 'client', phase: 'Running' });
    const began = cluster.now / 1e6;
    await cluster.kubectl(line);
    await cluster.sleep('15s');
    const end = transitionsTo(cluster, 'exited').find(({ pod }) => pod === 'default/api');
    expect(end?.exitCode).toBe(exitCode);
    expect((end?.seconds ?? 0) - began).toBeGreaterThan(least);
    expect((end?.seconds ?? 0) - began).toBeLessThan(most);
    expect(await output(cluster, 'logs client')).toContain(answer);
  },
);

test.each([
  ['wget -T 1 db & wget -T 1 db & wait', /timed out\n.*timed out/],
  ["grep -E '(' /etc/hosts; echo $?", /^2$/m],
  [
    'redis-cli -h localhost ping; echo $?',
    /^Could not connect to Redis at localhost:6379: Connection refused\n1$/m,
  ],
  ['f() { f; }; (f); echo $?', /^139$/m],
])('a failure in %s only affects its own processes', async (script, printed) => {
  const cluster = await withSilentBackend();
  await createPod(cluster, 'a', {
    containers: [shellContainer('a', script, script.startsWith('redis') ? { image: 'redis' } : {})],
    restartPolicy: 'Never',
  });
  await cluster.sleep('20s');
  expect(await output(cluster, 'logs a')).toMatch(printed);
});

const slowProbe = { httpGet: { path: '/', port: 80 }, periodSeconds: 2, timeoutSeconds: 8 };
const hook = { httpGet: { path: '/', port: 80 } };
const specs: readonly object[] = [
  proxy({ livenessProbe: { ...slowProbe, timeoutSeconds: 1 }, readinessProbe: slowProbe }),
  proxy({ startupProbe: slowProbe }, { terminationGracePeriodSeconds: 2 }),
  proxy({ lifecycle: { preStop: hook } }, { terminationGracePeriodSeconds: 3 }),
  proxy({ lifecycle: { postStart: hook } }),
  proxy({
    readinessProbe: { exec: { command: ['curl', 'localhost'] }, periodSeconds: 2, timeoutSeconds: 3 },
  }),
];
const clients = [
  'wget -qO- -T 3 api & wget -qO- api',
  'timeout 2 wget -qO- api | cat',
  'echo a | nc -w 1 api 80',
];

for (const [some, options] of fewThenSlow(
  Array.from({ length: scaleForSoak(2) }, (_, index) => index + 1),
  1,
))
  test.each(some)(
    'random outages and deletions during requests don’t crash the simulation (seed %i)',
    options,
    async (seed) => {
      const cluster = await withSilentBackend(seed);
      const random = new RandomStream(seed, 'test');
      const pick = <T>(list: readonly T[]): T => list[random.below(list.length)] as T;
      let errorOutput = '';
      const type = async (line: string): Promise<void> => {
        errorOutput += (
          (await cluster.prompt({ kind: 'kubectl', line }, async () => 'go on')) as PromptAnswer
        ).stderr;
      };
      await type('create service clusterip api --tcp 80');
      await type(`patch service api -p '{"spec":{"publishNotReadyAddresses":true}}'`);
      for (const [index, client] of clients.entries())
        await createPod(cluster, `client-${index}`, {
          containers: [shellContainer('a', `while true; do ${client}; sleep 1; done`)],
          terminationGracePeriodSeconds: 1,
        });
      const names: string[] = [];
      for (let turn = 0; turn < 25; turn++) {
        if (turn % 4 === 0) {
          names.push(`api-${turn}`);
          await createPod(cluster, `api-${turn}`, pick(specs));
          await type(`label pod api-${turn} app=api`);
        }
        await cluster.sleep(`${random.below(4_000)}ms`);
        const [pod, node] = [pick(names.slice(-2)), pick(['node-1', 'node-2'])];
        const part = pick([node, `kubelet/${node}`, `containerd/${node}`]);
        const line = pick([
          `delete pod ${pod} --wait=false`,
          `delete pod ${pod} --force`,
          `exec ${pod} -- nginx -s ${pick(['stop', 'quit', 'reload'])}`,
          `ssh ${node} pkill -9 ${pick(['nginx', 'wget', 'pause'])};`,
          `get --raw /api/v1/namespaces/default/pods/${pod}/proxy/`,
          undefined,
        ]);
        if (line) await type(line);
        else {
          await cluster.stop(part);
          await cluster.sleep(`${random.below(5_000)}ms`);
          await cluster.start(part);
        }
      }
      await cluster.sleep('70s');
      await type('get pods');
      expect(errorOutput).not.toContain('It failed here');
      expect(cluster.trace.ofKind('traffic.sent').length).toBeGreaterThan(20);
    },
  );
