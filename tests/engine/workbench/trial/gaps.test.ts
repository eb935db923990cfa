/** Tests the search for requests that get around an admission rule. tests/interop/gaps.interop.ts repeats some. */
import { describe, expect, test } from 'vitest';
import type { Pod, ValidatingHook } from '#engine';
import { MEMORY_CAP, policyFor, readWorkbenchFile, searchGaps, withFix } from './gaps.ts';
import { fileOf, object, pod, policy, rule, runTrial, template, workload } from './trial.ts';

const SAMPLES = readWorkbenchFile('objects.yaml');

const specWith = (fields: object): object => ({
  containers: [{ name: 'app', image: 'nginx:1.30', ...fields }],
});
const limits = (amounts: object): object => specWith({ resources: { limits: amounts } });

const hookFor = (isAllowed: (pod: Pod) => unknown): ValidatingHook => ({
  name: 'yours.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  review: ({ object }) => ({ allowed: Boolean(isAllowed(object as Pod)) }),
});

test.each([
  ['no privileged containers', readWorkbenchFile('policy.yaml'), ['ephemeralcontainers']],
  ['no latest', readWorkbenchFile('starter-1-latest.yaml'), ['update', 'ephemeralcontainers']],
  ['a required label', readWorkbenchFile('starter-2-label.yaml'), ['update']],
  ['a memory cap that no sample exceeds', MEMORY_CAP, ['resize']],
])(
  'with %s, each command works, and the fixes leave no gap',
  { timeout: 120_000 },
  async (_, text, requests) => {
    const { cluster, gaps } = await searchGaps(text, SAMPLES);
    expect(gaps.map(({ request }) => request)).toEqual(requests);
    const fixed = await searchGaps(gaps.reduce(withFix, text), SAMPLES);
    expect(fixed.gaps).toEqual([]);
    expect(fixed.output).not.toContain('Type check');
    for (const { command, rule } of gaps) {
      expect((await cluster.kubectl(command)).stdout).toContain('patched');
      expect((await fixed.cluster.kubectl(command)).stderr).toContain(`ValidatingAdmissionPolicy '${rule}'`);
    }
  },
);

describe.each<[string, string, (pod: Pod) => unknown, object, object, string[]]>([
  [
    'an immutable field',
    '!object.spec.?hostPID.orValue(false)',
    ({ spec }) => !spec.hostPID,
    {},
    { hostPID: true },
    [],
  ],
  [
    'a resize that changes the QoS class',
    'object.spec.containers.all(c, !c.resources.?limits.hasValue())',
    ({ spec }) => spec.containers.every(({ resources }) => !resources?.limits),
    {},
    limits({ memory: '8Gi' }),
    [],
  ],
  [
    'a limit, which a resize can’t remove and an ephemeral container can’t have',
    'object.spec.containers.all(c, c.resources.?limits.hasValue())',
    ({ spec }) => spec.containers.every(({ resources }) => resources?.limits),
    limits({ memory: '1Gi' }),
    {},
    [],
  ],
  [
    'a probe, which an ephemeral container can’t have',
    'object.spec.containers.all(c, has(c.readinessProbe))',
    ({ spec }) => spec.containers.every(({ readinessProbe }) => readinessProbe),
    specWith({ readinessProbe: { tcpSocket: { port: 80 } } }),
    {},
    [],
  ],
  [
    'a port, which an ephemeral container can’t have',
    'object.spec.containers.all(c, !has(c.ports))',
    ({ spec }) => spec.containers.every(({ ports }) => !ports),
    {},
    specWith({ ports: [{ containerPort: 22 }] }),
    [],
  ],
  [
    'the number of containers',
    'size(object.spec.containers) == 1',
    ({ spec }) => spec.containers.length === 1,
    {},
    { containers: ['a', 'b'].map((name) => ({ name, image: 'busybox' })) },
    [],
  ],
  [
    'a toleration',
    "object.spec.tolerations.all(t, t.key != 'gpu')",
    ({ spec }) => spec.tolerations?.every(({ key }) => key !== 'gpu'),
    {},
    { tolerations: [{ key: 'gpu', operator: 'Exists' }] },
    ['update'],
  ],
  [
    'a required security setting',
    'object.spec.containers.all(c, c.?securityContext.?runAsNonRoot.orValue(false))',
    ({ spec }) => spec.containers.every(({ securityContext }) => securityContext?.runAsNonRoot),
    specWith({ securityContext: { runAsNonRoot: true } }),
    {},
    ['ephemeralcontainers'],
  ],
  [
    'a CPU limit',
    'object.spec.containers.all(c, !c.resources.?limits.?cpu.hasValue())',
    ({ spec }) => spec.containers.every(({ resources }) => !resources?.limits?.['cpu']),
    specWith({ resources: { requests: { memory: '1Gi' } } }),
    limits({ cpu: '1' }),
    ['resize'],
  ],
])('a rule about %s', (_, expression, isAllowed, good, bad, requests) => {
  const objects = fileOf(pod('good', good), pod('bad', bad));
  test.each(['policy', 'webhook'])(`has the gaps [${requests}] as a %s`, async (kind) => {
    const { gaps, allowed, rejected } = await (kind === 'policy'
      ? searchGaps(policyFor(expression), objects)
      : searchGaps('', objects, [hookFor(isAllowed)]));
    expect({ allowed, rejected }).toEqual({ allowed: 1, rejected: 1 });
    expect(gaps.map(({ request }) => request)).toEqual(requests);
    for (const { fix } of gaps) expect(fix.map(([, code]) => code)).not.toContain(undefined);
  });
});

test('a second copy of a Pod supplies the rejected value, although its own update is invalid', async () => {
  const objects = fileOf(pod('web', limits({ memory: '1Gi' })), pod('web', limits({ memory: '8Gi' })));
  expect((await searchGaps(MEMORY_CAP, objects)).gaps.map(({ command }) => command)).toEqual([
    `kubectl patch pod web --subresource resize -p '{"spec":{"containers":[{"name":"app","resources":{"limits":{"memory":"8Gi"}}}]}}'`,
  ]);
});

test('a gap that takes two edits is found among workloads, and its command names their Pod', async () => {
  const text = policyFor(
    "object.metadata.labels.app != 'prod' || object.spec.containers[0].image != 'nginx'",
  );
  const inShop = { namespace: 'shop' };
  const objects = [
    workload('Deployment', 'dev', {}, {}, inShop),
    workload('Deployment', 'prod', {}, specWith({ image: 'nginx' }), inShop),
  ];
  const { cluster, gaps } = await searchGaps(text, fileOf(...objects));
  expect(gaps).toHaveLength(1);
  expect(gaps[0]?.command).toMatch(/pod dev-\S+ -n shop -p .*"app":"prod".*"image":"nginx"/);
  expect((await cluster.kubectl(`${gaps[0]?.command}`)).stdout).toContain('patched');
});

test('no fix is offered if a match condition would still skip the request', async () => {
  const condition = `  matchConditions: [{ name: new, expression: "request.operation == 'CREATE'" }]\n`;
  const { gaps } = await searchGaps(MEMORY_CAP + condition, fileOf(pod('web', limits({ memory: '1Gi' }))));
  expect(gaps.map(({ fix }) => fix)).toEqual([[[expect.stringContaining("isn't enough")]]]);
});

test('a fix warns if it would reject every ephemeral container', async () => {
  const text = policyFor("object.spec.containers.all(c, has(c.resources.limits) && c.image != 'evil')");
  const objects = fileOf(pod('good', limits({ cpu: '1' })), pod('bad', specWith({ image: 'evil' })));
  const { gaps } = await searchGaps(text, objects);
  expect(gaps.map(({ request, fix }) => [request, /also rejects/.test(`${fix}`)])).toEqual([
    ['update', false],
    ['ephemeralcontainers', true],
  ]);
});

test('the request `resize` doubles the resources, or takes them from a second copy', async () => {
  const cap = policy(
    "object.spec.containers[0].resources.limits.memory in ['1Gi', '2Gi']",
    rule('pods/resize'),
  );
  const objects = [
    pod('small', limits({ memory: '1Gi' })),
    pod('large', limits({ memory: '2Gi' })),
    pod('edited', limits({ memory: '1Gi' })),
    pod('edited', limits({ memory: '8Gi' })),
    workload('Deployment', 'shop', {}, limits({ memory: '2Gi' })),
  ];
  expect((await runTrial(cap, objects, { request: 'resize' })).rows).toEqual([
    'Pod small (resize): allowed',
    'Pod large (resize): denied',
    'Pod edited (resize): denied',
    'Deployment shop (resize): denied',
  ]);
});

test('a note names each object whose Pod template doesn’t run', async () => {
  const objects = [
    object('Rollout argoproj.io/v1alpha1', 'web', { spec: { template: template('web') } }),
    object('ScaledJob keda.sh/v1alpha1', 'job', { spec: { jobTargetRef: { template: template('job') } } }),
    object('Certificate cert-manager.io/v1', 'tls', { spec: { secretName: 'tls' } }),
    workload('Deployment', 'shop'),
  ];
  const { notes } = await runTrial(policy('true', rule('pods')), objects);
  expect(
    notes.flatMap((note) => /^The (.*) has a Pod template.*went unchecked/.exec(note)?.[1] ?? []),
  ).toEqual(['Rollout web', 'ScaledJob job']);
});
