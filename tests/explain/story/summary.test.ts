/**
 * Tests the story's summary of a manifest: its results, its warnings, and its assumptions about the cluster.
 * A stand-in is the generic program that the simulator runs for an unknown image.
 */
// @module-tag slow
import { expect, test } from 'vitest';
import { describeScene, takeaway } from '../../../src/browser/pages/story/words/describe-run.ts';
import type { Story } from '../../../src/explain/story/story.ts';
import { tellStory } from '../../../src/explain/story/tell.ts';
import { NGINX, pastedInput, pod, podRbacDocuments, service, workload } from './manifests.ts';

const app = (fields = ''): string => `{name: app, image: example.com/shop, ${fields}}`;
const named = (name: string, document: string): string => document.replaceAll('web', name);
const deployment = (podSpec: string, spec = ''): string => workload('Deployment', spec, podSpec);
const job = (container: string): string =>
  `{apiVersion: batch/v1, kind: Job, metadata: {name: web}, spec: {backoffLimit: 0, template: {spec: {restartPolicy: Never, containers: [${container}]}}}}`;
const policy = (spec: string): string =>
  `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: guard}, spec: {podSelector: {}, ${spec}}}`;
const lastSceneText = (story: Story): string =>
  story.scenes.map((scene) => describeScene(story, scene)).at(-1) ?? '';

test.for<[string, string]>([
  ['size', deployment(`containers: [${app('resources: {limits: {cpu: 6, memory: 40Gi}}')}]`, 'replicas: 4')],
  ['devices', pod(`containers: [${app('resources: {limits: {example.com/gpu: 2}}')}]`)],
  ['labels', pod(`nodeSelector: {pool: fast, kubernetes.io/arch: arm64}, containers: [${NGINX}]`)],
  ['zones', pod(`nodeSelector: {topology.kubernetes.io/zone: west-1b}, containers: [${NGINX}]`)],
  [
    'paths',
    pod(
      `volumes: [{name: s, hostPath: {path: /run/a.sock, type: Socket}}], containers: [${app('volumeMounts: [{name: s, mountPath: /s}]')}]`,
    ),
  ],
  ['images', pod('containers: [{name: app, image: "my-shop:1"}]')],
  ['healthy', pod(`initContainers: [${app('args: [migrate]')}], containers: [${NGINX}]`)],
  [
    'PersistentVolumeClaim',
    deployment(
      `volumes: [{name: d, persistentVolumeClaim: {claimName: data}}], containers: [${NGINX}]`,
      'replicas: 2',
    ),
  ],
])('a manifest runs with the assumption %s, and gets stuck without it', async ([id, document]) => {
  const { verdict, summary } = await tellStory(pastedInput(document));
  expect(verdict).toBeUndefined();
  expect(summary?.assumptions.map((each) => each.id)).toContain(id);
  const without = await tellStory({ ...pastedInput(document), without: [id] });
  expect(without.summary?.results).toMatchObject([{ isWell: false }]);
  expect(without.summary?.assumptions).toEqual(summary?.assumptions);
});

test('a stand-in finishes in a Job, unless its script is meant to fail', async () => {
  expect(
    (await tellStory(pastedInput(job(app('command: [sh, -c, "cp /a /b && migrate"]'))))).table,
  ).toContain('Completed');
  expect(
    (await tellStory(pastedInput(job(app('command: [sh, -c, "echo no; exit 3"]'))))).verdict?.obstacle,
  ).toBe('crash');
});

test('a stand-in can start a binary that a stand-in init container should have copied', async () => {
  const mount = 'volumeMounts: [{name: v, mountPath: /shared}]';
  const copy = `{name: copy, image: example.com/tools, command: [cp, /bin/tool, /shared], ${mount}}`;
  const spec = `volumes: [{name: v, emptyDir: {}}], initContainers: [${copy}], containers: [${app(`command: [/shared/tool], ${mount}`)}]`;
  expect((await tellStory(pastedInput(pod(spec)))).verdict).toBeUndefined();
});

test('an init container that polls a server is skipped, even if its script ends in a failure', async () => {
  const script = 'for i in 1 2; do wget -q db && exit 0; done; exit 1';
  const init = `{name: wait, image: busybox, command: [sh, -c, "${script}"]}`;
  const { verdict, summary } = await tellStory(
    pastedInput(pod(`initContainers: [${init}], containers: [${NGINX}]`)),
  );
  expect([verdict, summary?.assumptions.map(({ id }) => id)]).toEqual([undefined, ['replaced']]);
});

test('the story waits for a slow postStart hook', async () => {
  const hook = 'lifecycle: {postStart: {exec: {command: [sleep, "30"]}}}';
  expect((await tellStory(pastedInput(pod(`containers: [${app(hook)}]`)))).verdict).toBeUndefined();
});

test('each workload gets its own result, and a misspelled Secret is reported instead of assumed to exist', async () => {
  const { verdict, summary } = await tellStory(
    pastedInput(
      deployment(`containers: [${NGINX}]`),
      named('worker', deployment(`containers: [${app('envFrom: [{secretRef: {name: shop-secret}}]')}]`)),
      '{apiVersion: v1, kind: Secret, metadata: {name: shop-secrets}, stringData: {a: b}}',
    ),
  );
  expect(verdict).toBeUndefined();
  expect(summary?.results).toMatchObject([
    { subject: 'Deployment `worker`', isWell: false, line: 4, scene: { follow: 1, id: 'process' } },
    { subject: 'Deployment `web`', isWell: true, text: '1 of 1 Pod ready.', line: 2 },
  ]);
  expect(summary?.results[0]?.text).toContain('Change `shop-secret` to `shop-secrets`.');
  expect(summary?.assumptions.map(({ id }) => id)).not.toContain('Secret');
});

test('a removed API version is listed as a result, and a custom kind next to a workload as a warning', async () => {
  const others = ['extensions/v1beta1, kind: Ingress', 'example.com/v1, kind: Widget'];
  const documents = others.map((each) => `{apiVersion: ${each}, metadata: {name: a}}`);
  const { summary } = await tellStory(pastedInput(pod(`containers: [${NGINX}]`), ...documents));
  expect(summary?.results.map(({ subject }) => subject)).toEqual(['Ingress `a`', 'Pod `web`']);
  expect(summary?.warnings).toMatchObject([{ text: expect.stringContaining('the Widget `a`'), line: 6 }]);
});

test('a warning has the line number of its document, even after several other documents', async () => {
  const twice = deployment('containers: [{name: web, image: nginx, env: [{name: A}, {name: A}]}]');
  const maps = [1, 2, 3, 4].map((index) => `{apiVersion: v1, kind: ConfigMap, metadata: {name: c${index}}}`);
  const { summary } = await tellStory(pastedInput(...maps, twice));
  expect(summary?.warnings).toMatchObject([
    { text: expect.stringContaining('hides previous definition'), line: 10 },
  ]);
});

test('the request to a Service waits for a slow app, and the story suggests a readiness probe', async () => {
  const slow = app('command: [sh, -c, "sleep 5; shop"], ports: [{containerPort: 8080}]');
  const story = await tellStory(pastedInput(pod(`containers: [${slow}]`), service('app: web', 'port: 8080')));
  expect(story.verdict).toBeUndefined();
  expect(lastSceneText(story)).toContain('A readiness probe would prevent that.');
});

test('a stand-in listens on its Service’s port, unless that assumption is turned off', async () => {
  const declared = pod(`containers: [${app('ports: [{containerPort: 8080}]')}]`);
  const input = pastedInput(declared, service('app: web', 'port: 80'));
  expect((await tellStory(input)).summary).toMatchObject({
    results: [{ isWell: true }],
    mismatches: [{ line: 4 }],
  });
  const { verdict } = await tellStory({ ...input, without: ['ports'] });
  expect(verdict?.fixes[0]).toContain('Set `targetPort` to `8080`');
});

test('a Service whose selector matches nothing isn’t a failure if the app may patch Pod labels', async () => {
  const leader = service('app: web, role: leader', 'port: 80');
  const { verdict, summary } = await tellStory(
    pastedInput(pod(`containers: [${app()}]`), leader, ...podRbacDocuments('patch')),
  );
  expect(verdict).toBeUndefined();
  expect(summary).toMatchObject({ results: [{ isWell: true }], mismatches: [{ line: 4 }] });
});

test('a deny-all NetworkPolicy blocks the request, and one that admits some Pods is only mentioned', async () => {
  const served = [deployment(`containers: [${NGINX}]`, 'replicas: 3'), service('app: web', 'port: 80')];
  const denied = await tellStory(pastedInput(...served, policy('policyTypes: [Ingress]')));
  expect(denied.verdict?.text).toContain('The NetworkPolicy `guard` covers the Pod');
  const limited = await tellStory(pastedInput(...served, policy('ingress: [{from: [{podSelector: {}}]}]')));
  expect(limited.verdict).toBeUndefined();
  expect(lastSceneText(limited)).toContain(
    "`guard` restricts who may connect, but it doesn't apply to the Pod's own node",
  );
});

test('a Pod exported from a real cluster is diagnosed from its status', async () => {
  const exit =
    'state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {reason: OOMKilled, exitCode: 137}}';
  const exported = pod(`nodeName: worker-17, containers: [${app()}]`).replace(
    /\}$/,
    `, status: {phase: Running, containerStatuses: [{name: app, ready: false, restartCount: 14, ${exit}}]}}`,
  );
  const { summary, verdict } = await tellStory(pastedInput(exported));
  expect(summary?.results[0]).toMatchObject({
    isWell: false,
    text: expect.stringContaining('ran out of memory'),
  });
  expect(verdict).toBeUndefined();
});

test('a dry run can be piped into apply', async () => {
  const command = 'k create deployment web --image nginx -n shop --dry-run=client -o yaml | k apply -f -';
  const { verdict, pods } = await tellStory({ command });
  expect([verdict, pods[0]?.namespace]).toEqual([undefined, 'shop']);
});

test('the story recognizes a Pod-level memory limit, and a ReplicaSet that adopts the Pod', async () => {
  const limited = pod(`resources: {limits: {memory: 64Mi}}, containers: [${NGINX}]`);
  const story = await tellStory(pastedInput(limited, workload('ReplicaSet', 'replicas: 1')));
  expect(story.pods[0]?.containers[0]?.hasMemoryLimit).toBe(true);
  expect(takeaway(story)).not.toContain('no owner');
  expect(story.summary?.results.map(({ isWell }) => isWell)).toEqual([true, true]);
});
