/**
 * Tests the driver, which runs the compact control plane's components together and logs their writes and bugs.
 */
import { expect, test } from 'vitest';
import { check, storeLogIn } from '../../src/compact/driver/check.ts';
import { replicaSet } from '../../src/compact/driver/manifests.ts';
import { startCluster } from '../../src/compact/driver/terminal.ts';
import { runAtBuild } from '../../src/generator/programs/prerender.ts';
import { readProgramFile } from '../../src/generator/programs/program-file.ts';

const RUN = 'kubectl run nginx --image nginx';

test('the log shows what admission changed or rejected, and the cluster continues after a rejection', async () => {
  const cluster = await startCluster({
    files: { 'miner.yaml': [replicaSet('miner', 1, { team: 'crypto' })] },
  });
  const { entries } = await cluster.type('kubectl apply -f miner.yaml');
  expect(entries[1]).toMatchObject({ kind: 'refusal', sender: 'controller', byAdmission: true });
  expect((await cluster.type(RUN)).entries[0]).toMatchObject({ admission: '+team=web' });
  expect(await cluster.type(RUN)).toMatchObject({ failed: true, entries: [{ byAdmission: false }] });
  await cluster.type('kubectl run bad --image broken');
  expect(cluster.objects('Pod').map(({ status }) => status?.phase)).toEqual(['Running', 'Pending']);
  expect(cluster.network.thrown).toBeUndefined();
  expect(await cluster.type('kubectl get all')).toMatchObject({
    failed: false,
    printed: [expect.stringMatching(/pod\/nginx.*replicaset.apps\/miner/s)],
  });
});

test('a finished Pod doesn’t count toward a node’s capacity', async () => {
  const cluster = await startCluster({ nodes: ['node-1'] });
  for (const name of 'abc') await cluster.type(`kubectl run ${name} --image nginx`);
  for (const [at, pod] of cluster.objects('Pod').entries())
    cluster.store.put(`pods/${pod.metadata.name}`, {
      ...pod,
      status: { phase: at ? 'Succeeded' : 'Failed' },
    });
  for (const name of 'def') await cluster.type(`kubectl run ${name} --image nginx`);
  const { printed } = await cluster.type('kubectl describe node node-1');
  expect(printed.join().match(/(?<=default +)\w/g)).toEqual(['d', 'e', 'f']);
});

test('if two ReplicaSets fight over the same Pods, the driver stops the controller, and other Pods still run', async () => {
  const sets = [replicaSet('web', 1), replicaSet('shop', 2, { app: 'web' })];
  const cluster = await startCluster({ files: { 'sets.yaml': sets } });
  await cluster.type('kubectl create -f sets.yaml');
  expect(cluster.network.thrown?.bug.hint).toContain('web also counts the Pods of shop');
  await cluster.type(RUN);
  expect(cluster.store.get('pods/nginx')?.status?.phase).toBe('Running');
});

async function runEdited(name: string, from: string, to: string) {
  const part = `content/cells/small/${name}.ts`;
  const text = readProgramFile(part);
  const { outputs } = await runAtBuild(part, { text: text.replace(from, to) });
  return { outputs, file: part, line: text.slice(0, text.indexOf(from)).split('\n').length };
}

test.each([
  ['reconcile', 'await api.list', 'api.list', "didn't wait for api.list. Write await"],
  ['reconcile', 'await api.create', 'api.create', "didn't wait for api.create. Write await"],
  ['reconcile', 'delete(extra)', 'delete(pods[pods.length])', 'api.delete needs a Pod, and got undefined'],
  ['reconcile', 'if (pods.length <', 'while (pods.length <', 'A list is a copy'],
  ['reconcile', 'if (pods.length < replicas) await', 'while (pods.length < replicas)', 'A list is a copy'],
  ['reconcile', 'hasLabels(pod,', 'hasLabels(undefined,', 'undefined'],
  [
    'schedule',
    'if (best) await api.bind(pod, best.node)',
    'fitting.forEach(async (c) => await api.bind(pod, c.node))',
    "forEach doesn't wait",
  ],
  ['schedule', 'best.node', 'best', 'got a candidate. Pass its node'],
  ['update', 'stored.metadata.', 'stored.meta.', 'resourceVersion'],
])(
  'in %s.ts, changing %s to %s is reported on its line',
  { tags: ['slow'] },
  async (name, from, to, message) => {
    const { outputs, file, line } = await runEdited(name, from, to);
    expect(outputs).toMatchObject([{ kind: 'error', error: { file, line } }, { kind: 'view' }]);
    expect(outputs[0]).not.toHaveProperty('error.kind');
    expect(check([], outputs).find(({ passed }) => !passed)?.words).toContain(message);
  },
);

test('the check accepts an update that skips writing an unchanged object', { tags: ['slow'] }, async () => {
  const { outputs } = await runEdited(
    'update',
    'store.put',
    'if (JSON.stringify(stored) !== JSON.stringify(sent)) $&',
  );
  expect(check([], outputs).filter(({ passed }) => !passed)).toEqual([]);
});

test('console.log output appears in the log, in order with the writes', { tags: ['slow'] }, async () => {
  const { outputs, line } = await runEdited(
    'schedule',
    'if (best)',
    "console.log('best', { room: best?.room }); $&",
  );
  expect(outputs).toHaveLength(1);
  expect(outputs.map(storeLogIn)[0]?.commands[2]?.rows).toMatchObject([
    { words: 'creates nginx' },
    { kind: 'log', words: 'best { "room": 3 }', column: 1, file: 'schedule.ts', line },
    { words: 'nginx → node-1' },
  ]);
});

test('a failing random run is shrunk to a few commands', { tags: ['slow'] }, async () => {
  const { outputs } = await runEdited('reconcile', 'if (extra)', 'if (extra && replicas > 0)');
  const log = outputs.map(storeLogIn)[0];
  expect(log?.problem).toMatch(/asks for 0 Pods/);
  expect(log?.commands.slice(log.folded).length).toBeLessThanOrEqual(3);
});
