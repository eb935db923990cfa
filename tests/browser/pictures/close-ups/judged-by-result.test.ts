/** Tests that a task counts any edit with the right result, and no edit without it. */
import { isQuickStep, slowUnless } from '@one-pod/simulator/internal/tests/soak.ts';
import { describe, expect, test } from 'vitest';
import { meetsGoal } from '../../../../src/browser/pictures/close-ups/scene.ts';
import type { Settings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { cellsIn, type Edit, withEdits } from '../../../../src/generator/content/mdx/mdx-cells.ts';
import { bookSteps } from '../../../../src/generator/content/steps.ts';
import { codeSolution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { closeUpOf } from '../../../../src/generator/stills/still-close-up.ts';
import { play } from './play.ts';

const after = (text: string, added: string): Edit => [text, text + added];
const flag = (flags: string): Edit => after('--image nginx', ` ${flags}`);
const inContainer = (...lines: string[]): Edit =>
  after('image: nginx', lines.map((line) => `\n      ${line}`).join(''));
const resources = (value: string): Edit =>
  after("team: 'web' };", `\nspec.containers[0].resources = ${value};`);
const stop = (component: string): Edit => after('new Cluster();', `\nawait cluster.stop('${component}');`);
const policy = (condition: string, message: string): Edit => [
  'has(c.securityContext) &&\n        has(c.securityContext.privileged) &&\n        c.securityContext.privileged)\n    message: No privileged containers.',
  `${condition})\n    message: ${message}`,
];

/** For each step, another way to do its warm-up, followed by near misses. */
const warmUps: Readonly<Record<string, readonly [otherWay: Edit, ...misses: Edit[]]>> = {
  'command-line': [flag('--env=TZ=Europe/Paris'), flag('--labels TZ=UTC')],
  kubeconfig: [flag('--namespace=store'), flag('-n default'), flag('--context shop')],
  'tcp-and-tls': [flag('--tls-server-name=example.org'), flag('--tls-server-name kubernetes')],
  post: [
    ["'run web --image nginx'", "'apply --filename=web.yaml'"],
    ["'run web --image nginx'", "'create -f web.yaml'"],
    ["'run web --image nginx'", "'apply -f wbe.yaml'"],
  ],
  authentication: [
    ['CN=kubernetes-admin', 'CN=alex'],
    ['issuer=CN=kubernetes', 'issuer=CN=sam'],
  ],
  authorization: [
    ['get pods --as ', 'delete pods/nginx --as='],
    ['get pods --as jane', 'delete pod nginx'],
  ],
  'mutating-admission': [
    resources("{ limits: { memory: '65536Ki', cpu: '1.5' } }"),
    resources("{ requests: { memory: '64Mi', cpu: '1.5' } }"),
    resources("{ limits: { memory: '64M', cpu: '1.5' } }"),
    resources("{ limits: { memory: '64Mi', cpu: 'lots' } }"),
    resources("{ limits: { memory: '64Mi', cpu: '1.5' }, requests: { cpu: '2' } }"),
  ],
  'defaulting-and-validation': [
    after('spec:', '\n  terminationGracePeriodSeconds: 10'),
    after('spec:', '\n  activeDeadlineSeconds: 5'),
    after('spec:', '\n  terminationGracePeriodSeconds: soon'),
  ],
  'validating-admission': [
    policy('c.image.startsWith("nginx")', 'Not nginx, please.'),
    policy("c.image == 'redis'", 'No nginx here.'),
    policy('c.securityContext.privileged', 'No nginx here.'),
  ],
  'etcd-and-raft': [
    [
      'const answer',
      'await cluster.setFaults([{ component: "etcd-1" }]);\nawait cluster.sleep("3s");\nconst answer',
    ],
    ['const answer', "await cluster.stop('etcd-2');\nconst answer"],
  ],
  created: [
    after('new Cluster();', "\nawait cluster.setFaults([{ component: 'kubelet/node-1' }]);"),
    stop('kubelet/node-2'),
    stop('kube-scheduler'),
  ],
  'watch-fan-out': [
    ["fieldSelector: ''", 'fieldSelector: "spec.nodeName==node-3"'],
    ["fieldSelector: ''", "fieldSelector: 'spec.nodeName=node-1'"],
  ],
  filter: [
    ["node.labels['disk'] === 'broken'", "node.labels['disk']?.startsWith('h')"],
    ["'broken'", "'ssd'"],
  ],
  score: [
    ['node.name === favorite', "node.labels['disk'] === 'ssd'"],
    ["'none'", "'node2'"],
  ],
  bind: [
    ['name: node }', 'name: "node-2" }'],
    ['name: node }', "name: 'node-1' }"],
    ['name: node }', "name: 'node3' }"],
  ],
  'sync-pod': [
    ['image: nginx', 'image: docker.io/library/redis:latest'],
    ['image: nginx', 'image: redis:typo'],
  ],
  'run-pod-sandbox': [
    after('image: nginx', '\n  shareProcessNamespace: true'),
    after('spec:', '\n  shareProcessNamespace: false'),
    after('spec:', '\n  hostPID: true'),
  ],
  'cni-add': [
    ['--image nginx', '--image=redis:latest'],
    ['--image nginx', '--image redis:typo'],
    ['.1.2 |', '.1.2:81 |'],
  ],
  'image-pull': [
    ['--image nginx', '--image=shop/nginx'],
    ['--image nginx', '--image example.com/team/nginx'],
  ],
  'create-container': [inContainer('command: ["nginx"]', 'args: ["-v"]'), inContainer('args: [nginx, -v]')],
  runc: [
    inContainer('resources: { limits: { memory: 65536Ki } }'),
    inContainer('resources: { requests: { memory: 64Mi } }'),
  ],
  pleg: [inContainer('command: [sh, -c, sleep 3]'), inContainer('args: [sh, -c, exit 1]')],
  'status-patch': [
    inContainer('readinessProbe:', '  tcpSocket:', '    port: 81'),
    inContainer('readinessProbe:', '  httpGet: { port: 80 }'),
  ],
  'first-request': [
    ['web-2\n  labels: {app: web}', 'web-2\n  labels:\n    app: "store"'],
    ['web-2\n  labels: {app: web}', 'web-2\n  labels: {app: web, team: shop}'],
  ],
  deleting: [
    ['- sleep 1h', '- trap exit TERM; sleep 1h'],
    ['- sleep 1h', "- trap 'exit 0' INT; sleep 1h"],
  ],
  'coming-back': [
    ['set.spec?.replicas ?? 1', '1'],
    ['count < wanted', 'count < 3'],
  ],
  rollout: [
    ['replicas: 1', 'replicas: 3'],
    ['replicas: 1', 'replicas: 1\n  minReadySeconds: 2'],
  ],
  'node-dies': [
    ["'6m'", "'180s'"],
    ["'6m'", "'3s'"],
    ["'6m'", "'7m'"],
  ],
  'logs-and-exec': [
    ['curl -sI localhost', 'sh -c "echo hello"'],
    ['curl -sI localhost', 'ehco hello'],
    ['-sI', '-s'],
  ],
};

/** Runs that were made for a goal without its usual solution, and whether they meet it. */
const goals: readonly [step: string, goal: number, isMet: boolean, settings: Settings, ...edits: Edit[]][] = [
  ['command-line', 0, true, {}, flag('--labels run=web')],
  [
    'tcp-and-tls',
    1,
    false,
    { impostor: 'impostor.crt' },
    ['run nginx --image nginx', 'get pods --insecure-skip-tls-verify'],
  ],
  ['filter', 0, true, {}, after('spec:', '\n  nodeSelector: { kubernetes.io/hostname: node-3 }')],
  [
    'filter',
    0,
    false,
    {},
    after(
      'spec:',
      '\n  affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [{ key: disk, operator: In, values: [hdd] }] }] } } }',
    ),
  ],
  ['sync-pod', 0, false, { automount: false }, ['image: nginx', 'image: busybox\n      args: [sleep, 1h]']],
  ['cni-add', 0, true, {}, flag('--image-pull-policy Never')],
  ['cni-add', 0, true, {}, flag('--command -- nope')],
  ['image-pull', 0, true, { image: 'localhost:5000/library/nginx' }],
  ['image-pull', 0, false, { image: 'example.com/nginx' }],
  ['image-pull', 0, false, { image: 'example.com/redis' }],
  ['image-pull', 1, false, { image: 'redis:7', onNode: ['redis:7'] }],
  ['create-container', 0, true, { command: ['/bin/echo', 'hello'] }],
  ['runc', 1, true, { image: 'busybox', command: ['/usr/sbin/nginx'] }],
  ['runc', 0, true, { command: ['env', 'ngnix'] }],
  ['pleg', 2, true, {}, inContainer('livenessProbe: { httpGet: { path: /no, port: 80 }, periodSeconds: 1 }')],
  ['pleg', 2, true, {}, inContainer('startupProbe: { exec: { command: [cat, /no] } }')],
  ['status-patch', 2, true, {}, ['image: nginx', 'image: redis']],
  ['sync-pod', 1, false, { automount: false, volume: 'emptyDir' }, ['image: nginx', 'image: redis']],
  ['coming-back', 0, false, {}, ['count < wanted', 'count <= wanted']],
  ['coming-back', 0, false, {}, ['count < wanted', 'count < 72']],
  ['coming-back', 0, false, { firstPod: 'relabel' }, ['count < wanted', 'count <= wanted']],
  ['coming-back', 0, false, { firstPod: 'relabel', secondPod: 'relabel' }],
  ['coming-back', 0, true, { firstPod: 'relabel', isYours: false }],
  ['coming-back', 0, true, { secondPod: 'relabel' }],
  ['coming-back', 0, true, { firstPod: 'relabel' }, ['app=debug --overwrite', 'app-']],
  ['coming-back', 1, false, { secondPod: 'relabel' }, ['count < wanted', 'count < 0']],
  [
    'node-dies',
    0,
    true,
    {},
    ["sleep('6m');", "sleep('2m');\nawait cluster.setFaults([]);\nawait cluster.sleep('15s');"],
  ],
  ['node-dies', 1, false, { failure: 'network', isRepaired: true }, ['replicas 2', 'replicas 4']],
  // These runs end before they can show what the goal claims.
  ['cni-add', 0, false, {}, ["until({ pod: 'nginx', settled: true })", "sleep('500ms')"]],
  ['status-patch', 2, false, { startSeconds: 3 }, ['tries <= 12', 'tries <= 1']],
  ['coming-back', 0, false, { firstPod: 'relabel' }, ["sleep('2s')", "sleep('100ms')"]],
  ['rollout', 0, false, {}, ['seq 65', 'seq 12']],
  ['node-dies', 0, false, {}, ["sleep('6m');", "sleep('2m');\nawait cluster.setFaults([]);"]],
  ['logs-and-exec', 1, false, { isDeleted: true }, ['--timeout 5s', '--wait=false']],
];

for (const { name, text } of bookSteps())
  describe(name, slowUnless(isQuickStep(name)), async () => {
    const closeUp = await closeUpOf(name);
    const isDoneBy = async (...edits: readonly Edit[]): Promise<boolean | undefined> => {
      const { facts } = await play(closeUp, (program) => withEdits(name, program, edits));
      return facts !== undefined && closeUp.isWarmUpDone?.(facts);
    };

    test('the warm-up is done by the suggested change and by another way, but not by a near miss', async () => {
      const suggested = cellsIn(text).find(({ file }) => file === closeUp.program)?.edits ?? [];
      const [otherWay, ...misses] = warmUps[name] ?? expect.unreachable('Add this step to `warmUps`.');
      expect.soft(await isDoneBy(), 'no change').toBe(false);
      expect.soft(await isDoneBy(...suggested), 'the suggested change').toBe(true);
      expect.soft(await isDoneBy(otherWay), otherWay[1]).toBe(true);
      for (const miss of misses) expect.soft(await isDoneBy(miss), miss[1]).toBe(false);
    });

    for (const [, goal, isMet, settings, ...edits] of goals.filter(([step]) => step === name))
      test(`goal ${goal + 1} is ${isMet ? 'met' : 'not met'} by an unusual solution`, async () => {
        const { scene } = await play(closeUp, codeSolution(settings, ...edits));
        expect(scene.facts).toBeDefined();
        expect(meetsGoal(closeUp.goals[goal], scene)).toBe(isMet);
      });
  });
