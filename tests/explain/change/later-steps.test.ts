/** Tests the row that lists the later steps that an edit affects, and what their pictures highlight. */
import { describe, expect, test } from 'vitest';
import { read as readRestarts } from '../../../src/browser/pictures/close-ups/steps/pleg/facts.ts';
import type { FollowedEdit } from '../../../src/browser/state/run/follow-edit.ts';
import { compareLives, pickUnfolded } from '../../../src/explain/change/later-steps/edit-summary.ts';
import { drawStep, followEdit, inWebhook, suggestedEditsOf, type TextEdit } from './follow-edit.ts';

const STILL_RUNS = 'nginx still runs on node-1. It answers on port 80.';
const NO_IMAGE = 'can’t start: its node can’t get the image';
const LIMITS = "nginx.resources = { limits: { cpu: '1500m', memory: '64Mi' } }";
const SIDECAR = "spec.containers.push({ name: 'cache', image: 'redis' })";
const DROP_ALL = "nginx.securityContext = { capabilities: { drop: ['ALL'] } }";
const PROBE = 'nginx.livenessProbe = { httpGet: { port: 81 } }';
const NODE_NAME = "spec.nodeName = 'node-3'";

async function follow(step: number, ...edits: readonly TextEdit[]): Promise<FollowedEdit> {
  const edit = await followEdit(step, ...edits);
  if (!edit) throw new Error('The edit has no Pod to follow.');
  return edit;
}

const rowOf = ({ verdict, later }: FollowedEdit): string[] => [
  verdict,
  ...later.map(({ step, lastStep, title }) => `${step}${lastStep > step ? `-${lastStep}` : ''}: ${title}`),
];

async function expectRow(edit: FollowedEdit, row: readonly string[]): Promise<void> {
  expect(rowOf(edit)).toEqual(row);
  for (const { step } of edit.later)
    expect((await drawStep(edit, step)).outlined, `step ${step}`).not.toEqual([]);
}

describe('adding a line to step 7’s webhook lists the later steps whose result changes', () => {
  test.each([
    ["metadata.labels.tier = 'gold'", [STILL_RUNS]],
    [
      LIMITS,
      [
        STILL_RUNS,
        '8: The limits become requests',
        '13: node-2 is too small',
        '21: Linux enforces the limits',
      ],
    ],
    ["nginx.env = [{ name: 'REGION', value: 'eu' }]", [STILL_RUNS, '20: The container gets REGION']],
    [SIDECAR, [STILL_RUNS, '17: Two containers share the sandbox', '19: A second image is pulled']],
    [
      NODE_NAME,
      [
        'nginx now runs on node-3. It answers on port 80.',
        '13-15: The scheduler is skipped',
        '18: It gets an address on node-3',
      ],
    ],
    ['spec.hostNetwork = true', [STILL_RUNS, '18: It uses the node’s address']],
    [
      "nginx.resources = { requests: { cpu: '64' } }",
      ["nginx gets no node: 3 nodes don't have enough CPU.", '13: No node fits'],
    ],
    ["nginx.image = 'ngnix'", [`nginx ${NO_IMAGE} ngnix.`, '19: The pull fails']],
    [
      'spec.securityContext = { runAsNonRoot: true }',
      [
        'nginx can’t start: the Pod forbids root, and the container would run as root.',
        '20: The kubelet refuses',
      ],
    ],
    [
      DROP_ALL,
      [
        'nginx crashes with the error “Operation not permitted”.',
        '21: It starts without privileges, and exits',
        '22: nginx keeps crashing',
      ],
    ],
    [PROBE, ['nginx is killed by its liveness probe.', '22: The probe keeps restarting nginx']],
  ])('%s', async (line, row) => expectRow(await follow(7, inWebhook(line)), row));

  test.each([
    [
      "metadata.name = 'web'",
      ['web runs on node-1. It answers on port 80.', '17: It gets a different hostname'],
    ],
    [
      "nginx.name = 'Bad'",
      [
        'nginx is rejected. The Pod is invalid: spec.containers[0].name: Invalid value: "Bad".',
        '8: The Pod is invalid',
      ],
    ],
    [
      "spec.nodeName = 'node-9'",
      [
        'nginx stays Pending: there’s no node called node-9.',
        '13-15: The scheduler is skipped',
        '16: There’s no node-9',
      ],
    ],
    [
      "spec.schedulerName = 'mine'",
      [
        'nginx gets no node: the scheduler that it names, mine, hasn’t looked at it.',
        '13: No scheduler takes it',
      ],
    ],
    [
      `${NODE_NAME}; nginx.resources = { requests: { cpu: '64' } }`,
      [
        "nginx has failed: the node doesn't have enough cpu left.",
        '13-15: The scheduler is skipped',
        '16: node-3 rejects it',
      ],
    ],
    [
      "nginx.resources = { limits: { 'nvidia.com/gpu': 1 } }",
      [
        "nginx gets no node: 3 nodes don't have enough nvidia.com/gpu.",
        '8: The limit becomes a request',
        '13: No node fits',
      ],
    ],
    [
      "nginx.resources = { limits: { memory: '1Mi' } }",
      [
        'nginx can’t start: its memory limit is too low.',
        '8: The limit becomes a request',
        '17: The sandbox fails',
      ],
    ],
    [
      "nginx.resources = { limits: { memory: '4Mi' } }",
      [
        'nginx runs out of memory, and is killed.',
        '8: The limit becomes a request',
        '21: It runs out of memory',
        '22: nginx keeps crashing',
      ],
    ],
    [
      "spec.volumes.push({ name: 'empty' }); nginx.volumeMounts.push({ name: 'empty', mountPath: '/etc/nginx' })",
      [
        'nginx crashes with the error “No such file or directory”.',
        '16: A volume is added',
        '20: The container gets a volume',
        '21: nginx exits at once',
        '22: nginx keeps crashing',
      ],
    ],
    ["nginx.image = 'NGINX'", [`nginx ${NO_IMAGE} NGINX.`, '19: The image’s name is invalid']],
    [
      "nginx.image = 'team/shop'",
      ['Your Pod runs a made-up image on node-1.', '19: A different image is pulled'],
    ],
    [
      "spec.dnsPolicy = 'Default'; spec.securityContext = { fsGroup: 2000 }",
      [STILL_RUNS, '17: It gets a different DNS server', '21: It joins another group'],
    ],
    ["spec.hostname = 'shop'", [STILL_RUNS, '17: It gets a different hostname']],
    [
      "spec.volumes.push({ name: 'data', persistentVolumeClaim: { claimName: 'none' } })",
      ['nginx gets no node: persistentvolumeclaim "none" not found.', '13: No node fits'],
    ],
    [
      "nginx.command = ['nope']",
      [
        'nginx can’t start: the image has no program nope.',
        '20: Its command is replaced',
        '21: The process can’t start',
      ],
    ],
    [
      "nginx.lifecycle = { postStart: { exec: { command: ['false'] } } }",
      ['nginx is killed by its postStart hook.', '22: The hook keeps restarting nginx'],
    ],
    [
      'nginx.readinessProbe = { httpGet: { port: 81 } }',
      ['nginx isn’t ready: its readiness probe fails.', '22: The probe fails', '23: It isn’t ready'],
    ],
    [
      'nginx.livenessProbe = { httpGet: { port: 81 }, initialDelaySeconds: 3600 }',
      ['nginx runs for the 2 minutes that we watched. It answers on port 80.'],
    ],
    [
      "spec.containers.push({ name: 'log', image: 'ngnix' })",
      [`The container log ${NO_IMAGE} ngnix.`, '19: The pull fails'],
    ],
  ])('%s', { tags: ['slow'] }, async (line, row) => expectRow(await follow(7, inWebhook(line)), row));
});

test.each<[number, TextEdit, string[]]>([
  [
    14,
    ["'none'", "'node-2'"],
    [
      'nginx now runs on node-2. It answers on port 80.',
      '15: It’s bound to node-2',
      '18: It gets an address on node-2',
    ],
  ],
  [
    1,
    ['--image nginx', '--image nginx:1.27'],
    [
      'Your Pod runs nginx:1.27 on node-1.',
      '8: It gets a different default',
      '19: A different image is pulled',
    ],
  ],
  [3, ['new Cluster()', 'new Cluster({ nodes: 1 })'], [STILL_RUNS, '13: It has fewer nodes to go to']],
  [
    4,
    ['web --image nginx', 'web --image ngnix'],
    [`1 of 2 Pods runs, on node-1. web ${NO_IMAGE} ngnix.`, '19: The pull fails'],
  ],
  [
    5,
    ['O=system:masters', 'O=dev'],
    ["nginx is rejected. You aren't allowed to create Pods.", '6: The request isn’t allowed'],
  ],
  [13, ['image: nginx', 'image: ngnix'], [`nginx ${NO_IMAGE} ngnix.`, '19: The pull fails']],
])(
  'followEdit finds later effects of an edit on step %i, even after the step’s program has ended',
  async (step, edit, row) => expectRow(await follow(step, edit), row),
);

test('a later picture only outlines what the edit caused, and has captions that fit the edited run', async () => {
  const limits = await follow(7, ...suggestedEditsOf(7));
  expect(limits.later[1]?.summary).toBe('nginx requests 1.5 CPUs, and node-2 only has 1.');
  expect((await drawStep(limits, 13)).outlined).toEqual(['node-2 NodeResourcesFit']);
  expect((await drawStep(limits, 8)).caption).toContain('because the API server copied your limits');
  expect((await drawStep(await follow(7, inWebhook(NODE_NAME)), 14)).caption).toContain(
    'skips the scheduler',
  );
  expect((await drawStep(await follow(7, inWebhook(SIDECAR)), 19)).html).toContain('>redis<');
  expect((await drawStep(await follow(7, inWebhook(PROBE)), 23)).caption).toMatch(/counts \d restarts/);
});

test('a delayed probe makes both the edited and the original run last longer', async () => {
  const edit = await follow(7, inWebhook(`${PROBE}; nginx.livenessProbe.initialDelaySeconds = 200`));
  const { verdict, edited, original } = edit;
  expect(verdict).toBe('nginx is killed by its liveness probe.');
  expect((await drawStep(edit, 22)).caption).toContain('The liveness probe got nginx restarted');
  expect([edited, original].map(({ life }) => life.run.outcome.minutes)).toEqual([4, 4]);
});

test('a hostname and a host port aren’t listed if the original Pod has them, too', async () => {
  const { later, edited } = await follow(
    7,
    inWebhook("spec.hostname = 'shop'; nginx.ports = [{ containerPort: 80, hostPort: 8080 }]"),
  );
  expect(later.map(({ step }) => step)).toEqual([17, 18]);
  expect(compareLives(edited.life, edited.life, 7).later).toEqual([]);
});

test('a failing readiness probe is explained, and its failures are drawn until the run ends', async () => {
  const edit = await follow(7, inWebhook('nginx.readinessProbe = { httpGet: { port: 8080 } }'));
  expect(edit.later[0]?.detail).toBe('Nothing listens on port 8080.');
  const { run, key } = edit.edited.life;
  expect(readRestarts(run, key)?.lives[0]?.failureTimes.at(-1)).toBeGreaterThan(110_000);
});

test('a collapsed list keeps the step where the Pod stops, and the selected step', async () => {
  const { later } = await follow(7, inWebhook([LIMITS, SIDECAR, DROP_ALL].join(';')));
  expect(later.map(({ step }) => step)).toEqual([8, 13, 17, 19, 21, 22]);
  expect(pickUnfolded(later).map(({ step }) => step)).toEqual([8, 13, 17, 22]);
  expect(pickUnfolded(later, later[4]).map(({ step }) => step)).toEqual([8, 13, 21, 22]);
});

test('a Pod that doesn’t get past the edited step has a verdict, and no later steps', async () => {
  expect(await follow(9, ...suggestedEditsOf(9))).toMatchObject({
    verdict: 'nginx is rejected by no-privileged: No nginx here.',
    later: [],
    notes: ['Your policy sees image “nginx”, and rejects the Pod.'],
  });
});

test.each<[string, number, TextEdit]>([
  ['creates no Pod', 1, ["'run nginx --image nginx'", "'get pods'"]],
  ['fails', 14, ['await cluster.until', "throw new Error('Oops');\nawait cluster.until"]],
  ['reads the real clock', 7, inWebhook('metadata.labels.at = String(performance.now())')],
])('followEdit returns undefined if the program %s', async (_, step, edit) => {
  expect(await followEdit(step, edit)).toBeUndefined();
});

test.each(Array.from({ length: 22 }, (_, index) => index + 1))(
  'adding a comment to the program of step %i affects no later step',
  { tags: ['slow'] },
  async (step) => {
    expect(await follow(step, ['import ', '// A comment\nimport '])).toMatchObject({
      verdict: step === 4 ? `Both Pods run, on node-1. ${STILL_RUNS}` : STILL_RUNS,
      here: undefined,
      later: [],
      earlier: [],
      notes: [],
    });
  },
);

test('if a policy that’s meant for risky also rejects nginx, the verdict says that first', async () => {
  const edit = await followEdit(
    9,
    ['spec.containers', 'spec.initContainers'],
    ["--image nginx'));", "--image nginx'));\nawait cluster.kubectl('create -f risky.yaml');"],
  );
  expect(edit?.verdict).toMatch(/^Neither Pod runs\. nginx is rejected by no-privileged/);
});

test.each<[string, number, TextEdit, boolean]>([
  ['a command, and the Pod fares as before', 1, ['--image nginx', '--image nginx --labels a=b'], true],
  ['a command, and the Pod fails', 1, ['--image nginx', '--image ngnix'], false],
  ['the Pod', 7, inWebhook("metadata.labels.a = 'b'"), false],
])('`isVerdictIdle` if the step draws %s', async (_, step, edit, isIdle) => {
  expect((await follow(step, edit)).isVerdictIdle).toBe(isIdle);
});
