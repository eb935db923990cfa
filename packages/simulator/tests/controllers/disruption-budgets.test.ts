/** Tests PodDisruptionBudgets, which limit how many Pods may be evicted at a time. */
import { expect, test } from 'vitest';
import { Cluster, type PodDisruptionBudget } from '#engine';
import { apply, eventsAbout, get } from './test-cluster.ts';

const budget = (spec: string): string => `
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {selector: {matchLabels: {app: web}}, ${spec}}`;

const status = async (cluster: Cluster): Promise<PodDisruptionBudget['status']> =>
  (await get<PodDisruptionBudget>(cluster, '/apis/policy/v1/namespaces/default/poddisruptionbudgets/web'))
    .status;

async function deployWithBudget(replicas: number, spec: string): Promise<Cluster> {
  const cluster = new Cluster({ nodes: 2 });
  await cluster.kubectl(`create deployment web --image nginx --replicas ${replicas}`);
  await apply(cluster, budget(spec));
  await cluster.sleep('5s');
  return cluster;
}

test.each([
  ['minAvailable: 2', { desiredHealthy: 2, disruptionsAllowed: 1 }],
  ['minAvailable: 50%', { desiredHealthy: 2, disruptionsAllowed: 1 }],
  ['maxUnavailable: 1', { desiredHealthy: 2, disruptionsAllowed: 1 }],
  ['maxUnavailable: 0', { desiredHealthy: 3, disruptionsAllowed: 0 }],
])('a budget with %s counts the allowed disruptions of three Pods', async (spec, expected) => {
  const counted = await status(await deployWithBudget(3, spec));
  expect(counted).toMatchObject({ ...expected, currentHealthy: 3, expectedPods: 3, observedGeneration: 1 });
  const isAllowed = expected.disruptionsAllowed > 0;
  expect(counted?.conditions).toMatchObject([
    {
      type: 'DisruptionAllowed',
      status: isAllowed ? 'True' : 'False',
      reason: isAllowed ? 'SufficientPods' : 'InsufficientPods',
    },
  ]);
});

test('kubectl drain evicts one Pod after the other, and waits until each has been replaced', async () => {
  const cluster = await deployWithBudget(4, 'minAvailable: 3');
  await cluster.kubectl('drain node-1 --ignore-daemonsets');
  const healthy = cluster.trace
    .ofKind('etcd.put')
    .filter(({ data }) => data.key.startsWith('/registry/poddisruptionbudgets/'))
    .map(({ data }) => (data.value as PodDisruptionBudget).status?.currentHealthy ?? 0);
  expect(Math.min(...healthy.slice(healthy.indexOf(4)))).toBe(3);
  await cluster.sleep('10s');
  const { stdout } = await cluster.kubectl('get pods -o wide --no-headers');
  expect(
    stdout
      .trim()
      .split('\n')
      .map((line) => /node-\d/.exec(line)?.[0]),
  ).toEqual(Array(4).fill('node-2'));
  expect(await status(cluster)).toMatchObject({ currentHealthy: 4, disruptionsAllowed: 1 });
});

test('maxUnavailable allows no disruptions of Pods that have no controller', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('run web --image nginx --labels app=web');
  await apply(cluster, budget('maxUnavailable: 1'));
  await cluster.until({ pod: 'web', condition: 'Ready' });
  await cluster.sleep('1s');
  expect(await status(cluster)).toMatchObject({ expectedPods: 0, disruptionsAllowed: 0 });
  expect(eventsAbout(cluster, 'PodDisruptionBudget')[0]).toMatch(
    /^UnmanagedPods: Pods selected by this PodDisruptionBudget \(selector: &LabelSelector{MatchLabels:map\[string\]string{app: web,},MatchExpressions:\[\]LabelSelectorRequirement{},}\) were found to be unmanaged\./,
  );
});

test('a budget without a number expects no Pods, and blocks a drain', async () => {
  const cluster = await deployWithBudget(3, '');
  expect(await status(cluster)).toMatchObject({ currentHealthy: 3, expectedPods: 0, disruptionsAllowed: 0 });
  expect((await cluster.kubectl('drain node-1 --timeout 3s')).stderr).toContain('would violate');
});

test('a Pod that two budgets select gets a warning', async () => {
  const cluster = await deployWithBudget(1, 'minAvailable: 1');
  await cluster.kubectl('create pdb other --selector app --min-available 1');
  await cluster.kubectl('label pods --all touched=yes');
  await cluster.sleep('1s');
  expect(eventsAbout(cluster, 'Pod').at(-1)).toMatch(/^MultiplePodDisruptionBudgets: Pod "default"\/"web-/);
});

test("a patch replaces a budget's whole selector, so apply never says unchanged", async () => {
  const cluster = new Cluster();
  const files = { 'budget.yaml': budget('minAvailable: 1') };
  await cluster.kubectl('apply -f budget.yaml', { files });
  expect((await cluster.kubectl('apply -f budget.yaml', { files })).stdout).toMatch(/ configured\n$/);
  const patch = '{"spec":{"selector":{"matchLabels":{"tier":"front"}}}}';
  const { stdout } = await cluster.kubectl(`patch pdb web -p '${patch}' -o jsonpath={..matchLabels}`);
  expect(stdout).toBe('{"tier":"front"}');
});
