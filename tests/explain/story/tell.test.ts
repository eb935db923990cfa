/** Tests `tellStory` with runs that succeed, and with input that it rejects. */
import { expect, test } from 'vitest';
import { type PluginFactory, Status } from '#engine';
import { plugin } from '../../../content/story/plugin.ts';
import { webhook } from '../../../content/story/webhook.ts';
import { describeScene } from '../../../src/browser/pages/story/words/describe-run.ts';
import { MANIFEST_CHARS_MAX } from '../../../src/explain/manifest/bad-input.ts';
import { documentAt, type Story } from '../../../src/explain/story/story.ts';
import { tellStory } from '../../../src/explain/story/tell.ts';
import { NGINX, pastedInput, pod, service, workload } from './manifests.ts';

const run = { command: 'kubectl run nginx --image nginx' };
const ids = ({ scenes }: Story): string[] => scenes.map(({ id }) => id);
const storyText = (story: Story): string =>
  story.scenes.map((scene) => describeScene(story, scene)).join('\n');

test('the default Pod’s story has ten scenes, five writes, three etcd members, and each line’s author', async () => {
  const story = await tellStory(run);
  expect(ids(story).join(' ')).toBe('send check store watch schedule bind sandbox image process report');
  expect(story.writes.map(({ by, says }) => `${by} ${says}`)).toEqual([
    'kubectl kind: Pod',
    'scheduler nodeName: node-1',
    'kubelet/node-1 reason: ContainerCreating',
    'kubelet/node-1 PodReadyToStartContainers',
    'kubelet/node-1 phase: Running',
  ]);
  expect(story.pods[0]?.statuses.map(({ status }) => status)).toEqual([
    'Pending',
    'ContainerCreating',
    'Running',
  ]);
  expect(story.etcd).toHaveLength(3);
  expect(story.nodes.map(({ total, taint }) => [total, taint])).toEqual([
    [undefined, 'NoSchedule'],
    [397, undefined],
    [394, undefined],
    [96, 'PreferNoSchedule'],
  ]);
  expect(story.watchers.filter(({ copies }) => copies.length > 0).map(({ name }) => name)).toEqual([
    'scheduler',
    'kubelet/node-1',
  ]);
  const authorOf = (text: string, at: number) =>
    documentAt(story, at).lines.find((line) => line.text.includes(text))?.author;
  expect(
    ['image: nginx', 'imagePullPolicy', 'nodeName', 'phase: Running'].map((text) =>
      authorOf(text, story.endsAt),
    ),
  ).toEqual(['kubectl', 'server', 'scheduler', 'kubelet']);
  expect(authorOf('nodeName', story.passage?.storedAt ?? 0)).toBeUndefined();
  expect(JSON.parse(JSON.stringify(story))).toEqual(story);
});

test('the scenes describe what the reader’s webhook and plugin changed', async () => {
  const text = storyText(await tellStory(run, { webhook, plugin }));
  expect(text).toContain('Your webhook added the container `log`.');
  expect(text).toContain(
    "node-3 beat node-1 by 199 points, because your plugin's 100 points count five times.",
  );
  expect(text).toContain("Your webhook's `log` followed");
});

test('the story supports a plugin factory with a filter and a custom weight', async () => {
  const factory: PluginFactory = {
    name: 'Yours',
    create: () => ({
      filter: (_, node) => (node.name === 'node-1' ? Status.unschedulable('no') : undefined),
      score: (_, node, { handle }) => (node.name === 'node-3' ? 20 * handle.nodes().length : 0),
    }),
  };
  const story = await tellStory(run, { plugin: factory, weight: 7 });
  expect(story.nodes.find(({ name }) => name === 'node-1')?.refused).toEqual({
    plugin: 'Yours',
    reason: 'no',
  });
  expect(storyText(story)).toMatch(/node-3 beat node-2 .* your plugin's 80 points count seven times/);
});

test('a missing namespace is assumed to exist, and an unknown kind doesn’t stop the other objects', async () => {
  const story = await tellStory(
    pastedInput(
      '{apiVersion: example.com/v1, kind: Widget, metadata: {name: w}}',
      service('app: web', 'port: 80', 'namespace: shop'),
      workload('Deployment', 'replicas: 2', undefined, 'namespace: shop'),
    ),
  );
  expect(story.documents.map(({ outcome }) => outcome)).toEqual(['unknown', 'created', 'created']);
  expect(story.notes.join(' ')).toContain('no definition of `Widget`');
  expect(story.summary?.assumptions).toMatchObject([{ text: 'The namespace `shop` exists.', line: 4 }]);
  expect(ids(story)).toEqual(expect.arrayContaining(['owners-Deployment', 'owners-ReplicaSet', 'request']));
  expect(story.pods.map(({ name }) => name)).toContain(story.request?.pod);
  expect(story.verdict).toBeUndefined();
});

test('a StatefulSet’s Pods start one by one, using the default StorageClass', {
  tags: ['slow'],
}, async () => {
  const claims =
    'volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]';
  const { pods, verdict } = await tellStory(pastedInput(workload('StatefulSet', `replicas: 2, ${claims}`)));
  expect(verdict).toBeUndefined();
  expect(pods[1]?.storedAt).toBeGreaterThan(pods[0]?.statuses.at(-1)?.at ?? Infinity);
});

test.for([
  ['* * * * *', 'when it was due'],
  ['0 0 1 1 *', 'we skipped ahead'],
])('a CronJob for %s completes', { tags: ['slow'] }, async ([schedule, text]) => {
  const story = await tellStory({
    command: `create cronjob hi --image busybox --schedule '${schedule}' -- echo hi`,
  });
  expect(story.verdict).toBeUndefined();
  expect(story.table).toContain('Completed');
  expect(storyText(story)).toContain(text);
});

test('for a private image, the story warns that the real app didn’t run, and gives no image size', async () => {
  const text = storyText(await tellStory({ command: 'run shop --image registry.example.com/shop:2' }));
  expect(text).toContain("doesn't show that your app works");
  expect(text).not.toMatch(/MB|layers/);
});

test('a byte order mark, CRLF, empty documents and a List give the same story', async () => {
  const plain = `apiVersion: v1\nkind: Pod\nmetadata: {name: web, labels: {app: web}}\nspec: {containers: [${NGINX}]}\n`;
  const list = `\ufeff# A comment\r\n---\r\n---\r\napiVersion: v1\r\nkind: List\r\nitems:\r\n- ${pod(`containers: [${NGINX}]`)}\r\n---\r\n`;
  // The summaries differ in their line numbers.
  const storyOf = async (manifest: string) => ({
    ...(await tellStory({ command: '', manifest })),
    summary: undefined,
  });
  expect(await storyOf(list)).toEqual(await storyOf(plain));
});

test.for<[string, string, RegExp]>([
  ['a template', 'kind: Pod\nmetadata:\n  name: {{ .Release.Name }}\n', /helm template/],
  ['a template with a condition', '{{- if .Values.on }}\nkind: Pod\n{{- end }}\n', /helm template/],
  ['bad YAML', 'kind: Pod\n---\na: b\n c: d\n', /isn't valid YAML/],
  ['only comments', '# nothing\n---\n', /no object/],
  ['values', 'replicaCount: 2\n', /no `kind`/],
  ['too much', 'x'.repeat(MANIFEST_CHARS_MAX + 1), /more than 10 MB/],
])('a manifest is rejected with an explanation: %s', async ([, manifest, message]) => {
  await expect(tellStory({ command: '', manifest })).rejects.toThrow(message);
});

test.for<[string, RegExp]>([
  ['kubectl get pods', /starts with `kubectl run`/],
  ['kubectl apply -f app.yaml', /Paste the YAML/],
  ['kubectl create deployment a --image nginx --replicas 5000', /more than 200 Pods/],
  ['kubectl run a --image nginx --dry-run=server', /Nothing was stored/],
  ['kubectl run nginx', /didn't send anything/],
])('a command is rejected with an explanation: %s', async ([command, message]) => {
  await expect(tellStory({ command })).rejects.toThrow(message);
});

test('a manifest may ask for 200 Pods, but not for 201', async () => {
  // A paused Deployment creates no Pods, which keeps this test quick.
  const storyOf = (replicas: number) =>
    tellStory(pastedInput(workload('Deployment', `replicas: ${replicas}, paused: true`)));
  expect((await storyOf(200)).documents).toMatchObject([{ outcome: 'created' }]);
  await expect(storyOf(201)).rejects.toThrow('more than 200 Pods');
});

const good = pod(`containers: [${NGINX}]`);
const badPod = (metadata = ''): string => pod('containers: [{name: Web, image: nginx}]', metadata);
const deployment = workload('Deployment', '');

test.for<[string, string[], string[]]>([
  ['kinds', [service('app: web', 'port: 0'), good], ['rejected', 'created']],
  ['kinds, the other way around', [badPod(), service('app: web', 'port: 80')], ['rejected', 'created']],
  ['kinds, one of them unknown', [good.replace('Pod', 'Pot'), good], ['unknown', 'created']],
  [
    'kinds, one of them never sent',
    [good, '{kind: Service, metadata: {name: web}}'],
    ['created', 'rejected'],
  ],
  ['namespaces', [good, badPod('namespace: kube-public')], ['created', 'rejected']],
  ['namespaces, the other way around', [badPod('namespace: kube-public'), good], ['rejected', 'created']],
  ['versions', [deployment.replace('apps/v1', 'apps/v1beta2'), deployment], ['unknown', 'created']],
  ['specs', [badPod(), good], ['rejected', 'created']],
])('objects with the same name each get their own outcome: different %s', async ([, documents, outcomes]) => {
  const story = await tellStory(pastedInput(...documents));
  expect(story.documents.map(({ outcome }) => outcome)).toEqual(outcomes);
});

test.for([
  ['documents', `${'kind: Pod\n---\n'.repeat(1_001)}a: [`],
  ['items', `kind: List\nitems:\n${'- apiVersion: v1\n'.repeat(1_001)}a: [`],
])('too many %s are refused before the YAML is parsed', async ([, manifest = '']) => {
  await expect(tellStory({ command: '', manifest })).rejects.toThrow('more than 1,000 objects');
});
