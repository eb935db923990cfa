// @module-tag slow
/**
 * Tests that unusual configurations, plugins, policies and patches behave as in real Kubernetes, or else get
 * a note that they aren't simulated. `npm run interop` has more cases.
 */
import { expect, test } from 'vitest';
import { Cluster, host, type PatchOperation, Status } from '#engine';
import { Pods } from '../containerd/pods.ts';

const rules = [
  { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE' as const], resources: ['pods'] },
];

async function schedulingMessage(cluster: Cluster, flags = ''): Promise<string | undefined> {
  await cluster.kubectl(`run web --image nginx ${flags}`);
  await cluster.sleep('500ms');
  const line = 'get events --field-selector reason=FailedScheduling -o jsonpath={..message}';
  return (await cluster.kubectl(line)).stdout || undefined;
}

function collectNotes(): string[] {
  const notes: string[] = [];
  host.note = (note) => void notes.push(note);
  return notes;
}

test.for([
  ['preScore', '*', 'failed to read "PreScoreTaintToleration" from cycleState: not found'],
  ['preFilter', '*', 'reading "PreFilterNodePorts" from cycleState: not found'],
  ['preFilter', 'VolumeBinding', 'running "VolumeBinding" filter plugin: not found'],
  ['preFilter', 'VolumeZone', undefined],
  ['preScore', 'NodeResourcesBalancedAllocation', undefined],
] as const)('disabling the %s of %s gives the real scheduler’s result', async ([point, name, error]) => {
  const config = { profiles: [{ plugins: { [point]: { disabled: [{ name }] } } }] };
  expect(await schedulingMessage(new Cluster({ scheduler: { config } }))).toEqual(
    error && expect.stringContaining(error),
  );
});

test('the running total of score weights may be 0, but not negative', async () => {
  const start = (weight: number): Promise<void> => {
    const plugins = { multiPoint: { enabled: [{ name: 'NodeAffinity', weight }] } };
    return new Cluster({ scheduler: { config: { profiles: [{ plugins }] } } }).sleep('1s');
  };
  await start(-3);
  await expect(start(-4)).rejects.toThrow('score plugins: total score of Score plugins could overflow');
});

test.for([
  [undefined, 'expected at least one victim pod on node "node-1"'],
  [Status.error('broken'), 'running "Moody" filter plugin: broken'],
] as const)('preemption fails if a filter changes its answer (%#)', async ([second, error]) => {
  const answers = [Status.unschedulable('cold'), second];
  const plugin = { name: 'Moody', filter: () => answers.shift() };
  const { cluster } = await new Pods({
    nodes: [{ name: 'node-1' }],
    scheduler: { plugins: [{ plugin }] },
  }).run('low');
  await cluster.kubectl('create priorityclass urgent --value 100');
  expect(await schedulingMessage(cluster, `--overrides '{"spec":{"priorityClassName":"urgent"}}'`)).toContain(
    `preemption: ${error}`,
  );
});

test.for([
  ["timestamp('2030-07-01T12:00:00Z').getHours('Europe/Berlin') == 14", /^$/],
  ["timestamp('2020-01-01T12:00:00Z').getHours('Europe/Berlin') == 13", /^This.* past rules[^:]*$/],
  ["timestamp(0).getHours('Europe/Berln') == 1", /unknown time zone/],
  ['has(object.metadata.managedFields)', /doesn't simulate managedFields/],
] as const)('the policy expression %s gets the real result or a note', async ([expression, expected]) => {
  const [notes, cluster] = [collectNotes(), new Cluster()];
  const common = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name: 'rule' } };
  await cluster.create({
    ...common,
    kind: 'ValidatingAdmissionPolicy',
    spec: { matchConstraints: { resourceRules: rules }, validations: [{ expression }] },
  });
  await cluster.create({
    ...common,
    kind: 'ValidatingAdmissionPolicyBinding',
    spec: { policyName: 'rule', validationActions: ['Deny'] },
  });
  await cluster.sleep('2s');
  expect((await cluster.kubectl('run web --image nginx')).stderr + notes.join()).toMatch(expected);
});

test.for<[PatchOperation, string]>([
  [{ op: 'remove', path: '/metadata/labels/a~1b' }, 'Unable to remove nonexistent key: a/b'],
  [{ op: 'remove', path: '/metadata/annotations/a' }, 'doc is missing path'],
  [{ op: 'add', path: '/spec/containers/2', value: {} }, 'Unable to access invalid index: 2'],
  [{ op: 'move', from: '/metadata/labels/run', path: '/a/b' }, 'doc is missing destination path: /a/b'],
])('a hook’s invalid patch %j gets the real error', async ([operation, error]) => {
  const hook = { name: 'tidy.example.com', rules, review: () => ({ allowed: true, patch: [operation] }) };
  expect(await new Pods({ admission: { mutating: [hook] } }).kubectl('run web --image nginx')).toContain(
    error,
  );
});

test('a TokenReview says why a token is invalid', async () => {
  const pods = new Pods({ nodes: 1 });
  await pods.kubectl('create serviceaccount robot');
  const token = await pods.kubectl('create token robot --audience vault --duration 10m');
  const review = async (audience: string): Promise<string> => {
    const text = JSON.stringify({
      apiVersion: 'authentication.k8s.io/v1',
      kind: 'TokenReview',
      spec: { token, audiences: [audience] },
    });
    return (
      await pods.cluster.kubectl('create -f a.json -o jsonpath={.status.error}', {
        files: { 'a.json': text },
      })
    ).stdout;
  };
  expect(await review('shop')).toBe(
    '[invalid bearer token, token audiences ["vault"] is invalid for the target audiences ["shop"]]',
  );
  await pods.kubectl('delete serviceaccount robot');
  expect(await review('vault')).toContain('serviceaccounts "robot" not found');
  await pods.cluster.sleep('12m');
  expect(await review('vault')).toContain('service account token has expired');
});

test('ps says which flags it ignores', async () => {
  const [notes, pods] = [collectNotes(), new Pods()];
  for (const line of ['ps -ef', 'ps -eo pid,comm', 'ps axo pid']) await pods.ssh(line);
  expect(notes).toEqual([expect.stringContaining('the flag -o of ps'), expect.stringContaining('ps axo')]);
});

test('without the ServiceAccount plugin, a Pod with no account can get a debug container', async () => {
  const cluster = new Cluster({ admission: { disabled: ['ServiceAccount'] } });
  await cluster.kubectl('run nginx --image nginx');
  await cluster.kubectl('debug nginx --image busybox -c helper');
  const { stdout } = await cluster.kubectl('get pod nginx -o jsonpath={.spec.ephemeralContainers[0].name}');
  expect(stdout).toBe('helper');
});

test('VolumeBinding fails in PreBindPreFlight if its Reserve is disabled', async () => {
  const plugins = { reserve: { disabled: [{ name: 'VolumeBinding' }] } };
  const cluster = new Cluster({ nodes: 1, scheduler: { config: { profiles: [{ plugins }] } } });
  await cluster.kubectl('run nginx --image nginx');
  await cluster.sleep('5s');
  const { stdout } = await cluster.kubectl('get pod nginx -o jsonpath={.status.conditions[0].message}');
  expect(stdout).toBe('running PreBindPreFlight "VolumeBinding": no pod volume found for node "node-1"');
});
