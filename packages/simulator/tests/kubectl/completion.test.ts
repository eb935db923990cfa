/** Tests tab completion. The expected candidates are from `kubectl __complete` in version 1.36.4. */
import { expect, test } from 'vitest';
import { Cluster, type Completions } from '#engine';

const cluster = new Cluster();

async function candidates(line: string): Promise<string[]> {
  const { candidates: completions } = (await cluster.prompt(
    { kind: 'complete', line, files: ['pod.yaml'] },
    async () => 'go on',
  )) as Completions;
  return completions.map(({ text }) => text);
}

test('completion offers the names of objects in the namespace, except those already typed', async () => {
  expect(await candidates('get pods ')).toEqual([]);
  await cluster.kubectl('run web --image nginx');
  await cluster.kubectl('run api --image nginx');
  const events = cluster.trace.events.length;
  expect(await candidates('get pods ')).toEqual(['api', 'web']);
  expect(await candidates('kubectl get pods ')).toEqual(['api', 'web']);
  expect(await candidates('get pods w')).toEqual(['web']);
  expect(await candidates('describe pod api ')).toEqual(['web']);
  expect(await candidates('delete po/')).toEqual(['po/api', 'po/web']);
  expect(await candidates('logs ')).toEqual(['api', 'web']);
  expect(await candidates('logs api -c ')).toEqual(['api']);
  expect(await candidates('get pods -n kube-system ')).toEqual([]);
  expect(await candidates('cordon node-1')).toEqual(['node-1']);
  // Completion must not add events to the trace.
  expect(cluster.trace.events).toHaveLength(events);
});

test.each([
  ['r', ['replace', 'rollout', 'run']],
  ['kubectl ge', ['get']],
  ['help dr', ['drain']],
  ['create secret t', ['tls']],
  ['rollout undo d', ['daemonsets.apps', 'deployments.apps']],
  ['config use-context k', ['kubernetes-admin@kubernetes']],
  ['get -n kube-s', ['kube-system']],
  ['get --namespace=kube-s', ['kube-system']],
  ['get po', ['poddisruptionbudgets.policy', 'pods', 'podtemplates']],
  ['get pods -o js', ['json', 'jsonpath-as-json=', 'jsonpath-file=', 'jsonpath=']],
  ['run a --image nginx --dry', ['--dry-run']],
  ['run a --dry-run=', ['none', 'server', 'client']],
  ['get --all', ['--all-namespaces', '--allow-missing-template-keys']],
  ['get -A --all-n', []],
  ['apply -f ', ['-', 'pod.yaml']],
  ['auth ', ['can-i', 'reconcile', 'whoami']],
  ['run a --image ', []],
  ['nonsense ', []],
])('completion of %j offers %j', async (line, expected) => {
  expect((await candidates(line)).sort()).toEqual([...expected].sort());
});

test('a completed flag comes with its description from the help', async () => {
  const { candidates: completions } = (await cluster.prompt(
    { kind: 'complete', line: 'taint --over' },
    async () => 'go on',
  )) as Completions;
  expect(completions).toEqual([
    {
      text: '--overwrite',
      note: "Allow replacing a value that's already there",
    },
  ]);
});

test('completion handles custom resources, logs deploy/NAME, chained commands and file names', async () => {
  const stdin = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: teas.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: teas, kind: Tea}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]`;
  await cluster.kubectl('apply -f -', { stdin });
  await cluster.kubectl('apply -f -', {
    stdin: 'apiVersion: example.com/v1\nkind: Tea\nmetadata: {name: green}',
  });
  await cluster.kubectl('create deployment shop --image nginx');
  expect(await candidates('get te')).toEqual(['teas.example.com']);
  expect(await candidates('get pods && k describe tea ')).toEqual(['green']);
  expect(await candidates('logs deploy/sh')).toEqual(['deploy/shop']);
  expect(await candidates('vi p')).toEqual(['pod.yaml']);
});
