/** Tests the HorizontalPodAutoscaler, metrics-server and `kubectl top`. */

import type { HorizontalPodAutoscaler } from '@one-pod/simulator/api/generated/autoscaling-v2.ts';
import { needsMetricsServer } from '@one-pod/simulator/internal/cluster/metrics-on-demand.ts';
import type { PromptAnswer } from '@one-pod/simulator/internal/cluster/prompt.ts';
import { apply, eventsAbout, get } from '@one-pod/simulator/internal/tests/controllers/test-cluster.ts';
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { replayCommand } from '../../../src/runtime/replay/rewind.ts';

/** Returns the YAML of a Deployment in which each Pod keeps `cpu` cores busy. */
const deployment = ({ cpu = 1, requests = 'requests: {cpu: 500m}', replicas = 1 } = {}): string => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: work}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: work}}
  template:
    metadata: {labels: {app: work}}
    spec:
      containers: [{name: c, image: polinux/stress, command: [stress, --cpu, "${cpu}"], resources: {${requests}}}]`;

const autoscaler = async (cluster: Cluster): Promise<HorizontalPodAutoscaler> =>
  get(cluster, '/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers/work');
const reasons = ({ status }: HorizontalPodAutoscaler): string[] =>
  (status?.conditions ?? []).map(({ type, status, reason }) => `${type}=${status} ${reason}`);

test('CPU use above the target adds Pods, up to the maximum', async () => {
  const cluster = new Cluster();
  await apply(cluster, deployment({ cpu: 1 }));
  await cluster.kubectl('autoscale deployment work --cpu=50% --min=1 --max=5');
  await cluster.sleep('20s');
  expect((await cluster.kubectl('get hpa --no-headers')).stdout).toContain('cpu: <unknown>/50%');
  await cluster.sleep('45s');
  const { stdout } = await cluster.kubectl('get hpa --no-headers');
  expect(stdout).toContain('cpu: 200%/50%');
  const scaled = await autoscaler(cluster);
  expect(scaled.status).toMatchObject({ desiredReplicas: 4 });
  await cluster.sleep('60s');
  const full = await autoscaler(cluster);
  expect(full.status).toMatchObject({ currentReplicas: 5, desiredReplicas: 5 });
  expect(reasons(full)).toEqual([
    'AbleToScale=True ReadyForNewScale',
    'ScalingActive=True ValidMetricFound',
    'ScalingLimited=True TooManyReplicas',
  ]);
  expect(eventsAbout(cluster, 'HorizontalPodAutoscaler')).toContain(
    'SuccessfulRescale: New size: 4; reason: cpu resource utilization (percentage of request) above target',
  );
});

test('CPU use below the target removes Pods after five minutes', async () => {
  const cluster = new Cluster();
  await apply(cluster, deployment({ cpu: 0, replicas: 3 }));
  await cluster.kubectl('autoscale deployment work --cpu=50% --min=1 --max=5');
  await cluster.sleep('120s');
  expect((await autoscaler(cluster)).status?.desiredReplicas).toBe(3);
  expect(reasons(await autoscaler(cluster))).toContain('AbleToScale=True ScaleDownStabilized');
  await cluster.sleep('240s');
  expect((await autoscaler(cluster)).status?.desiredReplicas).toBe(1);
  expect(eventsAbout(cluster, 'HorizontalPodAutoscaler')).toContain(
    'SuccessfulRescale: New size: 1; reason: All metrics below target',
  );
});

test('the autoscaler reports FailedGetResourceMetric for Pods without a CPU request', async () => {
  const cluster = new Cluster();
  await apply(cluster, deployment({ requests: '' }));
  await cluster.kubectl('autoscale deployment work --cpu=50% --max=5');
  await cluster.sleep('70s');
  const failed = await autoscaler(cluster);
  expect(reasons(failed)).toEqual([
    'AbleToScale=True SucceededGetScale',
    'ScalingActive=False FailedGetResourceMetric',
  ]);
  expect(eventsAbout(cluster, 'HorizontalPodAutoscaler').join()).toMatch(
    /FailedGetResourceMetric: failed to get cpu utilization: missing request for cpu in container c of Pod work-/,
  );
});

test('load scales up php-apache, as in the Kubernetes docs', { tags: ['slow'] }, async () => {
  const cluster = new Cluster();
  await apply(
    cluster,
    `
apiVersion: apps/v1
kind: Deployment
metadata: {name: php-apache}
spec:
  selector: {matchLabels: {run: php-apache}}
  template:
    metadata: {labels: {run: php-apache}}
    spec:
      containers:
      - name: php-apache
        image: registry.k8s.io/hpa-example
        ports: [{containerPort: 80}]
        resources: {limits: {cpu: 500m}, requests: {cpu: 200m}}
---
apiVersion: v1
kind: Service
metadata: {name: php-apache}
spec: {ports: [{port: 80}], selector: {run: php-apache}}`,
  );
  await cluster.kubectl('autoscale deployment php-apache --cpu=50% --min=1 --max=10');
  await cluster.kubectl(
    'run load-generator --image=busybox:1.28 --restart=Never -- /bin/sh -c "while sleep 0.01; do wget -q -O- http://php-apache; done"',
  );
  const replicas = async (): Promise<number> =>
    Number((await cluster.kubectl('get deployment php-apache -o jsonpath={.spec.replicas}')).stdout);
  for (let waited = 0; waited < 100 && (await replicas()) === 1; waited += 5) await cluster.sleep('5s');
  expect(await replicas()).toBeGreaterThan(1);
});

test('kubectl top works once metrics-server is installed', async () => {
  const cluster = new Cluster();
  await apply(cluster, deployment({ cpu: 1 }));
  expect((await cluster.kubectl('top pods')).stderr).toBe('error: Metrics API not available\n');
  await apply(
    cluster,
    `
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta1.metrics.k8s.io}
spec:
  group: metrics.k8s.io
  groupPriorityMinimum: 100
  insecureSkipTLSVerify: true
  service: {name: metrics-server, namespace: kube-system}
  version: v1beta1
  versionPriority: 100`,
  );
  await cluster.sleep('40s');
  expect((await cluster.kubectl('top pods --no-headers')).stdout).toMatch(/^work-\S+ +1000m +4Mi/);
  expect((await cluster.kubectl('top nodes --no-headers')).stdout.trim().split('\n')).toHaveLength(4);
});

test('the prompt installs metrics-server for the first kubectl top, with replayable commands', async () => {
  const [cluster, again] = [new Cluster(), new Cluster()];
  const typeAtPrompt = async (line: string) =>
    (await cluster.prompt({ kind: 'kubectl', line }, async () => 'go on')) as PromptAnswer;
  for (const each of [cluster, again]) await each.kubectl('run nginx --image nginx');
  const { stdout, stderr, earlier = [] } = await typeAtPrompt('top pods');
  expect(stdout).toMatch(/^NAME +CPU\(cores\) +MEMORY\(bytes\) *\nnginx +\d+m +\d+Mi/);
  expect(stderr).toMatch(/^kubectl top needs metrics-server, so the prompt installed it/);

  for (const command of earlier) await replayCommand(again, command);
  expect((await again.kubectl('top pods')).stdout).toBe(stdout);
  expect(again.now).toBe(cluster.now);

  const nodes = await typeAtPrompt('kubectl top nodes | wc -l');
  expect([nodes.stdout, nodes.stderr, nodes.earlier]).toEqual(['5\n', '', undefined]);
  expect((await typeAtPrompt('top pods --help')).earlier).toBeUndefined();
});

test.each([
  ['top no', true],
  ['kubectl -n default top pod web', true],
  ['get pods; k top --no-headers nodes | wc -l', true],
  ['top pods --help', false],
  ['help top pods', false],
  ['run top --image busybox && kubectl get pods', false],
  ['exec web -- top; kubectl get pods', false],
])('needsMetricsServer("%s") is %s', (line, needs) => {
  expect(needsMetricsServer(line, { events: [] })).toBe(needs);
});
