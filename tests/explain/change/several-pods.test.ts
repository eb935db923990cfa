/** Tests what a step's page says and draws when an edit's run has several Pods. */
import { expect, test } from 'vitest';
import type { CloseUp } from '../../../src/browser/pictures/close-ups/close-up.ts';
import { buildScene, meetsGoal } from '../../../src/browser/pictures/close-ups/scene.ts';
import { withSettings } from '../../../src/browser/pictures/close-ups/settings.ts';
import { settings } from '../../../src/browser/pictures/close-ups/steps/bind/settings.ts';
import { closeUp } from '../../../src/browser/pictures/close-ups/steps/filter.tsx';
import { explainMistakes } from '../../../src/browser/widgets/cell/mistakes.ts';
import type { CellSource } from '../../../src/browser/widgets/cell/source.ts';
import { STEP_CARD } from '../../../src/browser/widgets/close-up/step-card.tsx';
import { chooseFeedback } from '../../../src/explain/change/run-feedback.ts';
import { withFile } from '../../../src/runtime/card-text.ts';
import { runText } from '../../browser/pictures/close-ups/play.ts';
import { drawStep, editCard, inWebhook, readPage, type TextEdit } from './follow-edit.ts';

const requesting = (cpu: string, image = 'nginx'): string =>
  `containers: [{name: nginx, image: ${image}, resources: {requests: {cpu: ${cpu}}}}]`;
const pod = (name: string, spec: string): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {${spec}}}`;
const WEB = '{matchLabels: {app: web}}';
const workload = (kind: string, fields: string, spec: string): string =>
  `{apiVersion: apps/v1, kind: ${kind}, metadata: {name: web}, spec: {${fields} selector: ${WEB},
    template: {metadata: {labels: {app: web}}, spec: {${spec}}}}}`;
const withManifests = (step: number, ...manifests: readonly string[]): string =>
  withFile(editCard(step), step === 15 ? 'nginx.yaml' : 'pod.yaml', manifests.join('\n---\n'));

const APART = `affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution:
  [{topologyKey: kubernetes.io/hostname, labelSelector: ${WEB}}]}}, ${requesting('500m')}`;
const SPREAD = `topologySpreadConstraints:
  [{maxSkew: 1, topologyKey: disk, whenUnsatisfiable: DoNotSchedule, labelSelector: ${WEB}}], ${requesting('0')}`;
const JOB = `{apiVersion: batch/v1, kind: Job, metadata: {name: web}, spec: {completions: 3, parallelism: 3,
  template: {spec: {restartPolicy: Never, containers: [{name: a, image: busybox, command: ['true']}]}}}}`;
const QUOTA = '{apiVersion: v1, kind: ResourceQuota, metadata: {name: few}, spec: {hard: {pods: 2}}}';
const URGENT = `priorityClassName: system-cluster-critical, nodeSelector: {kubernetes.io/hostname: node-1},
  ${requesting('1200m', 'redis')}`;
const APPLY = "await cluster.kubectl('apply -f nginx.yaml');";
const TOO_SMALL = "A Pod of web gets no node: 3 nodes don't have enough CPU.";

test.each<[string, number, string[], string]>([
  [
    'replicas that avoid each other',
    13,
    [workload('Deployment', 'replicas: 4,', APART)],
    "3 of 4 Pods run, on node-1, node-2 and node-3. A Pod of web gets no node: 3 nodes didn't match pod anti-affinity rules.",
  ],
  [
    'thirty replicas',
    13,
    [workload('Deployment', 'replicas: 30,', requesting('250m'))],
    `20 of 30 Pods run, on node-1, node-2 and node-3. ${TOO_SMALL}`,
  ],
  [
    'a DaemonSet',
    13,
    [workload('DaemonSet', '', requesting('1500m'))],
    "2 of 3 Pods run, on node-1 and node-3. A Pod of web gets no node: node-2 doesn't have enough CPU.",
  ],
  [
    'a spread constraint',
    13,
    [workload('Deployment', 'replicas: 4,', SPREAD)],
    'All 4 Pods run, on node-2 and node-3.',
  ],
  [
    'a quota',
    13,
    [QUOTA, workload('Deployment', 'replicas: 4,', requesting('0'))],
    'Only 2 Pods run, on node-1 and node-2. A Pod of web is rejected: exceeded quota: few.',
  ],
  [
    'a StatefulSet, whose last Pod comes after the program’s end',
    15,
    [workload('StatefulSet', 'replicas: 3, serviceName: web,', requesting('1500m'))],
    "2 of 3 Pods run, on node-1 and node-3. web-2 gets no node: 3 nodes don't have enough CPU.",
  ],
  ['a Job', 16, [JOB], 'All 3 Pods finish, on node-1 and node-2.'],
  [
    'two Pods in one file',
    16,
    [pod('nginx', requesting('0')), pod('cache', requesting('0', 'ngnix'))],
    '1 of 2 Pods runs, on node-1. cache can’t start: its node can’t get the image ngnix.',
  ],
])(
  'the verdict counts the Pods, and the page follows a stuck one: %s',
  async (_, step, manifests, verdict) => {
    const page = await readPage(step, withManifests(step, ...manifests));
    expect(page.verdict).toBe(verdict);
    expect(page.edited.life.key).toBe(page.pods[0]?.key);
    expect(page.replacesSubject || page.picture.scene.subject === page.edited.life.key).toBe(true);
    expect(page.notes.join()).not.toMatch(/no effect|didn’t run as far/);
  },
);

test('the table lists the stuck Pod first, and the reader can pick another', async () => {
  const text = withManifests(13, workload('Deployment', 'replicas: 4,', APART));
  const { pods, picture } = await readPage(13, text);
  expect(pods.map(({ name, node, reason }) => [name.replace(/…\w{5}$/, '…'), node, reason])).toEqual([
    ['web-…', undefined, "Gets no node: 3 nodes didn't match pod anti-affinity rules."],
    ['web-…', 'node-1', 'Runs. Its node had the top score.'],
    ['web-…', 'node-2', 'Runs. Its node had the top score.'],
    ['web-…', 'node-3', 'Runs. Only this node fit.'],
  ]);
  expect(picture.caption).toMatch(/No node is left/);
  // Only node-3 is left for the third replica, but that doesn't solve the step's goal.
  const scene = buildScene(closeUp as CloseUp, await runText(text), pods[3]?.key);
  expect(closeUp.goals.some((goal) => goal.isMet(scene.facts as never))).toBe(true);
  expect((closeUp as CloseUp).goals.some((goal) => meetsGoal(goal, scene))).toBe(false);
  expect((await readPage(13, text, pods[2]?.key)).edited.life.node).toBe('node-2');
});

test('a Pod that starts after the program’s end is drawn from the replay', async () => {
  const page = await readPage(16, withManifests(16, JOB));
  expect(page.replacesSubject).toBe(true);
  expect((await drawStep(page, 16)).caption).not.toContain('still waiting');
});

test('a webhook’s rejection of a later Pod is drawn', async () => {
  const page = await readPage(
    7,
    editCard(
      7,
      ['const pod =', "await cluster.kubectl('run web --image nginx');\nconst pod ="],
      ['const patch', "if (object.metadata.name === 'web') return { allowed: false };\nconst patch"],
    ),
  );
  expect(page.verdict).toBe('1 of 2 Pods runs, on node-1. web is rejected by yours.example.com.');
  expect((await drawStep(page, 7)).caption).toContain('Your webhook rejects the Pod');
});

test('a webhook’s limit leaves replicas without a node', async () => {
  const replicas: TextEdit = ['run nginx --image nginx', 'create deployment web --image nginx --replicas 5'];
  const wait: TextEdit = ['const pod =', "await cluster.sleep('1s');\nconst pod ="];
  const page = await readPage(
    7,
    editCard(7, replicas, wait, inWebhook("nginx.resources = { limits: { cpu: '1500m' } }")),
  );
  expect(page.verdict).toBe(`2 of 5 Pods run, on node-1 and node-3. ${TOO_SMALL}`);
});

test('the page names the Pod that preempts another', async () => {
  const card = withSettings(editCard(15), { cpu: '1200m', redisAfter: '12ms' }, settings);
  const text = withFile(card, 'redis.yaml', pod('redis', URGENT));
  const { verdict, pods, picture } = await readPage(15, text);
  expect(verdict).toBe('1 of 2 Pods runs, on node-1. nginx is preempted by redis, which gets node-1.');
  expect(pods.map(({ reason }) => reason)).toEqual([
    'Preempted by redis, which gets node-1.',
    'Runs. It preempted nginx.',
  ]);
  expect(picture.caption).toContain('the scheduler preempts');
});

test.each([
  [APPLY, 'redis.yaml isn’t applied, because this run never reads it. It runs.'],
  [
    `if (false) await cluster.kubectl('apply -f redis.yaml');${APPLY}`,
    'redis.yaml isn’t applied, because this run never reads it. It runs.',
  ],
  ["await cluster.kubectl('apply -f nginx.yaml,redis.yaml');", 'It runs.'],
  ["await cluster.kubectl('apply -f .');", 'It runs.'],
])('the card first says if an edited file is never read: %s', async (line, sentence) => {
  const text = withFile(editCard(15, [APPLY, line]), 'redis.yaml', pod('redis', URGENT));
  const source = { key: 'steps/bind.ts', original: editCard(15) } as CellSource;
  const facts = explainMistakes({ source, kind: STEP_CARD }, text, {
    outputs: [],
    events: (await runText(text)).events,
  });
  expect(chooseFeedback({ ...facts, verdict: { text: 'It runs.', notes: [] } }).sentence.join('')).toBe(
    sentence,
  );
});
