/** Checks that the card, the row of later steps, Mutate, the story and `why` name the same cause. */

import { objectsAt } from '@one-pod/simulator/history/history.ts';
import { signal } from '@preact/signals';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import type { Pod } from '#engine';
import { StartupReason } from '../../../src/browser/pictures/close-ups/steps/admission/startup-reason.tsx';
import type { FollowedEdit } from '../../../src/browser/state/run/follow-edit.ts';
import { watchPod } from '../../../src/explain/admission/startup/watch-pod.ts';
import { columnsOf } from '../../../src/explain/questions/pod-columns.ts';
import { tellStory } from '../../../src/explain/story/tell.ts';
import type { Cause } from '../../../src/explain/why/causes/cause.ts';
import { openCard } from '../../browser/widgets/close-up/open-card.ts';
import { followEdit, inWebhook, type TextEdit } from '../change/follow-edit.ts';
import { pastedInput } from '../story/manifests.ts';
import { explain } from './objects.ts';

interface BrokenPod {
  readonly container?: object;
  readonly spec?: object;
  /** Mutate runs a Pod on a cluster that has the nodes, objects and images that it asks for. */
  readonly needsCluster?: true;
}

const CLOSED = { httpGet: { port: 81 } };
const NEVER = { restartPolicy: 'Never' };
const HOOK = { lifecycle: { postStart: { exec: { command: ['sh', '-c', 'exit 1'] } } } };
const memory = (limit: string): object => ({ resources: { limits: { memory: limit } } });
const script = (line: string): object => ({ command: ['sh', '-c', line] });
const helper = (fields: object): object => ({
  initContainers: [{ name: 'helper', image: 'busybox', ...fields }],
});
const needsCluster = true;

/** Each Pod's title, its cause, the words in which the verdict must name it, and its fields. */
const brokenPods: [string, Cause['kind'], RegExp, BrokenPod][] = [
  [
    'a liveness probe on the wrong port',
    'killed by probe',
    /its liveness probe/,
    { container: { livenessProbe: CLOSED } },
  ],
  [
    'a failing postStart hook without restarts',
    'hook failed',
    /killed by its postStart hook/,
    { container: HOOK, spec: NEVER },
  ],
  ['a memory limit of 128m', 'memory unit', /128m.*128Mi/, { container: memory('128m') }],
  ['a failing postStart hook', 'hook failed', /killed by its postStart hook/, { container: HOOK }],
  [
    'a liveness probe without restarts',
    'killed by probe',
    /its liveness probe/,
    { container: { livenessProbe: CLOSED }, spec: NEVER },
  ],
  [
    'a startup probe without restarts',
    'killed by probe',
    /its startup probe/,
    { container: { startupProbe: CLOSED }, spec: NEVER },
  ],
  [
    'a readiness probe on the wrong port',
    'probe refused',
    /its readiness probe/,
    { container: { readinessProbe: CLOSED } },
  ],
  [
    'a readiness probe for a missing page',
    'probe status',
    /its readiness probe/,
    { container: { readinessProbe: { httpGet: { port: 80, path: '/up' } } } },
  ],
  ['a Pod-level memory limit of 256m', 'memory unit', /256m.*256Mi/, { spec: memory('256m') }],
  ['too little memory for the sandbox', 'out of memory', /memory limit/, { container: memory('1Mi') }],
  ['too little memory for nginx', 'out of memory', /out of memory|more memory/, { container: memory('4Mi') }],
  ['a missing program', 'no program', /nope/, { container: { command: ['nope'] } }],
  [
    'a missing program without restarts',
    'no program',
    /nope/,
    { container: { command: ['nope'] }, spec: NEVER },
  ],
  ['a missing command in a script', 'no command', /code 127/, { container: script('nope') }],
  ['a program that ends', 'program ended', /exits/, { container: script('true') }],
  [
    'a crash next to a sidecar',
    'failed',
    /nginx.* code 3/,
    {
      container: script('exit 3'),
      spec: {
        ...NEVER,
        ...helper({ ...script('sleep 1d'), restartPolicy: 'Always' }),
        terminationGracePeriodSeconds: 1,
      },
    },
  ],
  [
    'a failing init container',
    'failed',
    /helper.* code 2/,
    { spec: { ...NEVER, ...helper(script('exit 2')) } },
  ],
  ['an endless init container', 'initializing', /helper/, { spec: helper({ image: 'nginx' }) }],
  ['runAsNonRoot', 'root image', /run as root/, { spec: { securityContext: { runAsNonRoot: true } } }],
  ['a short deadline', 'turned away', /deadline/, { spec: { ...NEVER, activeDeadlineSeconds: 5 } }],
  [
    'a misspelled tag',
    'no image',
    /get the image nginx:latets/,
    { container: { image: 'nginx:latets' }, needsCluster },
  ],
  [
    'an invalid image name',
    'invalid image',
    /get the image nginx::1/,
    { container: { image: 'nginx::1' }, needsCluster },
  ],
  [
    'a missing Secret',
    'no object',
    /secret "?login/i,
    { container: { envFrom: [{ secretRef: { name: 'login' } }] }, needsCluster },
  ],
  [
    'a missing ConfigMap volume',
    'no object',
    /configmap "?pages/i,
    {
      container: { volumeMounts: [{ name: 'a', mountPath: '/a' }] },
      spec: { volumes: [{ name: 'a', configMap: { name: 'pages' } }] },
      needsCluster,
    },
  ],
  [
    'a request for 500 CPUs',
    'resources',
    /enough CPU/,
    { container: { resources: { requests: { cpu: '500' } } }, needsCluster },
  ],
  [
    'a scheduling gate',
    'gated',
    /gate a.io\/queue/,
    { spec: { schedulingGates: [{ name: 'a.io/queue' }] }, needsCluster },
  ],
  [
    'an unknown scheduler',
    'other scheduler',
    /scheduler .* batch/,
    { spec: { schedulerName: 'batch' }, needsCluster },
  ],
];

const follow = async (step: number, ...edits: TextEdit[]): Promise<FollowedEdit> =>
  (await followEdit(step, ...edits)) as FollowedEdit;

const askWhy = ({ edited: { life } }: FollowedEdit): Promise<Cause> =>
  explain([...objectsAt(life.run, life.run.events.length).values()], life.last);

/** Expects `kubectl get pods` at step 7's card to show the broken Pod of the verdict. */
async function expectTerminalToAgree(change: TextEdit, { edited: { life } }: FollowedEdit): Promise<void> {
  const card = await openCard(7, change);
  card.runs.followed.value = { life: signal(life) };
  const [, ready, status = '', restarts] = (await card.type('get pods --no-headers')).split(/ +/);
  expect({ ready, status }).toEqual(columnsOf(life.last as Pod, life.run.outcome.at));
  expect([ready, status, restarts]).not.toEqual(['1/1', 'Running', '0']);
}

for (const [index, [title, kind, words, broken]] of brokenPods.entries())
  test(`each place names the same cause for ${title}`, { tags: index < 3 ? [] : ['slow'] }, async () => {
    const spec = { ...broken.spec, containers: [{ name: 'nginx', image: 'nginx', ...broken.container }] };
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'nginx', namespace: 'default' }, spec };
    const change = inWebhook(`Object.assign(spec, ${JSON.stringify(spec)});`);
    const edit = await follow(7, change);
    expect(edit.verdict).toMatch(words);
    await expectTerminalToAgree(change, edit);
    expect((await askWhy(edit)).kind).toBe(kind);
    // Otherwise, the story would assume that the missing objects and images exist.
    const without = ['Secret', 'ConfigMap', 'registry'];
    const story = await tellStory({ ...pastedInput(JSON.stringify(pod)), without });
    expect(story.verdict?.kind).toBe(kind);
    if (broken.needsCluster) return;
    const { failures } = await watchPod(pod as Pod);
    expect(failures[0]?.cause).toBe((await askWhy(edit)).clues[0]?.kind);
    const startups = failures.map((failure) => ({ kind: 'fails' as const, ...failure }));
    expect(renderToString(h(StartupReason, { startups })).replace(/<.*?>/g, '')).toMatch(words);
  });

test('the verdict and `why` blame a Filter plugin that throws', async () => {
  const edit = await follow(13, ["['disk'] === 'broken'", "['disk'].startsWith('hdd')"]);
  expect(edit.verdict).toBe('nginx gets no node: the plugin Yours failed, so the Pod stays Pending.');
  expect((await askWhy(edit)).kind).toBe('plugin failed');
});

test.each([
  ['Fail', 'nginx is rejected, because yours.example.com failed.'],
  ['Ignore', 'nginx runs on node-1, but yours.example.com failed and was ignored. It answers on port 80.'],
])('the verdict on a webhook that throws follows failurePolicy: %s', async (policy, verdict) => {
  const withPolicy: TextEdit = ["reinvocationPolicy: 'Never'", `failurePolicy: '${policy}'`];
  expect((await follow(7, inWebhook('spec.no.such = 1;'), withPolicy)).verdict).toBe(verdict);
});

test.each([
  [`Object.assign(spec, ${JSON.stringify(helper(script('sleep 30')))});`, /, but starts 3[01] s later/],
  [
    'nginx.readinessProbe = { httpGet: { port: 80 }, initialDelaySeconds: 20 };',
    /, but is ready [23]\d s later/,
  ],
])('the verdict names the delay that an edit costs (%#)', async (line, verdict) => {
  expect((await follow(7, inWebhook(line))).verdict).toMatch(verdict);
});
