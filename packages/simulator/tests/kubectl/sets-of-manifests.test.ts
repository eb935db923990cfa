/** Tests the commands that sync a cluster with a set of files: apply, diff, kustomize and auth reconcile. */
import { beforeEach, expect, test } from 'vitest';
import { Cluster } from '#engine';

let cluster: Cluster;

beforeEach(() => {
  cluster = new Cluster({ nodes: 1 });
});

async function run(line: string, files: Record<string, string> = {}): Promise<string> {
  const { stdout, stderr } = await cluster.kubectl(line, { files });
  return stdout + stderr;
}

const configMap = (name: string, more = ''): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}, labels: {app: web}}\n${more}\n---\n`;

test('--prune deletes only what was applied before and is no longer in the files', async () => {
  await run('apply -f all', { all: configMap('kept') + configMap('old') });
  await run('create -f other', { other: configMap('created') });
  const files = { all: configMap('kept') };
  expect(await run('diff -f all --prune -l app=web', files)).toContain('\n-  name: old\n');
  expect(await run('apply -f all --prune -l app=web', files)).toMatch(
    /^configmap\/kept unchanged\nconfigmap\/old pruned\n/,
  );
  expect(await run('get cm -l app=web -o name')).toBe('configmap/created\nconfigmap/kept\n');
});

test("--force replaces an object that can't be patched", async () => {
  await run('apply -f a', { a: configMap('a', 'immutable: true') });
  const a = configMap('a', 'immutable: true\ndata: {k: v}');
  expect(await run('apply -f a', { a })).toContain('is invalid');
  expect(await run('apply -f a --force -o jsonpath={.data.k}', { a })).toBe('v');
});

test('the first server-side apply removes omitted fields that client-side apply had set', async () => {
  await run('apply -f a', { a: configMap('a', 'data: {k: v, old: v}') });
  expect(
    await run('apply -f a --server-side -o jsonpath={.data}', { a: configMap('a', 'data: {k: v}') }),
  ).toBe('{"k":"v"}');
});

test('a kustomize overlay patches and renames objects, and updates references to them', async () => {
  const files = {
    'base/kustomization.yaml': 'resources: [pod.yaml]\nconfigMapGenerator: [{name: cfg, literals: [A=1]}]',
    'base/pod.yaml':
      'apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: {containers: [{name: c, image: nginx}]}',
    'dev/kustomization.yaml': 'resources: [../base]\nnamePrefix: dev-\npatches: [{path: env.yaml}]',
    'dev/env.yaml':
      'kind: Pod\nmetadata: {name: web}\nspec: {containers: [{name: c, envFrom: [{configMapRef: {name: cfg}}]}]}',
  };
  expect(await run('apply -k dev', files)).toMatch(
    /^configmap\/dev-cfg-\w{10} created\npod\/dev-web created\n$/,
  );
  await cluster.until({ pod: 'dev-web', condition: 'Ready' });
  expect(await run('exec dev-web -- printenv A')).toBe('1\n');
});

test.each([
  ['resources: [.]', 'cycle detected'],
  ['resources: pod.yaml', 'must be of type array'],
  ['helmCharts: []', "Kustomization.helmCharts isn't simulated"],
])('kustomize says what is wrong with %s', async (text, why) => {
  expect(await run('kustomize', { 'kustomization.yaml': text })).toContain(why);
});

test('auth reconcile adds rules, and only removes others if asked to', async () => {
  await run('create role r --verb list --resource pods');
  const r =
    'apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: r, namespace: default}\nrules: [{apiGroups: [""], resources: [pods], verbs: [get]}]';
  const verbs = () => run('get role r -o jsonpath={.rules[*].verbs[*]}');
  await run('auth reconcile -f r', { r });
  expect(await verbs()).toBe('list get');
  await run('auth reconcile -f r --remove-extra-permissions', { r });
  expect(await verbs()).toBe('get');
});
