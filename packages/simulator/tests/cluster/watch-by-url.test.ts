/** Tests that a URL with `?watch=true` opens a watch, from kubectl, curl, wget and `cluster.request`. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

const PATH = '/api/v1/namespaces/default/configmaps';
const ONLY_W = 'fieldSelector=metadata.name=w';

async function withConfigMap(): Promise<Cluster> {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.kubectl('create configmap w --from-literal=a=b');
  return cluster;
}

/** Returns the type and object name of each watch event in the text, such as `ADDED w`. */
const eventsIn = (text: string): string[] =>
  text
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line))
    .map(({ type, object }) => `${type} ${object.metadata.name}`);

test.each([
  `kubectl get --raw '${PATH}?watch=true&timeoutSeconds=5&${ONLY_W}'`,
  `kubectl get --raw '/api/v1/configmaps?watch=1&timeoutSeconds=5&${ONLY_W}'`,
  `kubectl get --raw '/api/v1/watch/namespaces/default/configmaps/w?timeoutSeconds=5'`,
  `curl -s 'localhost:8001${PATH}?watch=true&timeoutSeconds=5&${ONLY_W}'`,
  `curl -s -o out 'localhost:8001${PATH}?watch=true&timeoutSeconds=5&${ONLY_W}'; cat out`,
])('%s prints a line for each change', async (line) => {
  const cluster = await withConfigMap();
  await cluster.kubectl('proxy');
  const changes = 'sleep 1; kubectl label configmap w a=b; kubectl delete configmap w';
  const { stdout, exitCode } = await cluster.kubectl(`(${changes}) > /dev/null & ${line}`);
  expect(eventsIn(stdout)).toEqual(['ADDED w', 'MODIFIED w', 'DELETED w']);
  expect(stdout).toContain('"managedFields":');
  expect(exitCode).toBe(0);
});

test.each([
  `get --raw '${PATH}?watch=true&${ONLY_W}'`,
  `curl -s 'localhost:8001${PATH}?watch=true&${ONLY_W}' | cat`,
])('at a terminal, %s shows the events before Ctrl-C, which closes the watch', async (line) => {
  const cluster = await withConfigMap();
  await cluster.kubectl('proxy');
  let shown = '';
  await cluster.kubectl(line, {
    terminal: { pace: async ({ stdout }) => ((shown += stdout) ? 'interrupt' : 'go on') },
  });
  expect(eventsIn(shown)).toEqual(['ADDED w']);
  expect(cluster.trace.events.filter(({ kind }) => kind === 'watch.closed')).toHaveLength(1);
});

test("curl's time limit ends a watch, and keeps what has arrived", async () => {
  const cluster = await withConfigMap();
  await cluster.kubectl('proxy');
  const { stdout, stderr, exitCode } = await cluster.kubectl(
    `curl -m 2 'localhost:8001${PATH}?watch&${ONLY_W}';`,
  );
  expect(eventsIn(stdout)).toEqual(['ADDED w']);
  expect(stderr).toContain(`with ${stdout.length} bytes received`);
  expect(exitCode).toBe(28);
});

test('cluster.request with watch=true returns the events as JSON lines once the watch ends', async () => {
  const cluster = await withConfigMap();
  const query = { watch: 'true', fieldSelector: 'metadata.name=w', timeoutSeconds: '2' };
  const { status, body } = await cluster.request({ method: 'GET', path: PATH, query });
  expect([status, eventsIn(String(body))]).toEqual([200, ['ADDED w']]);
  expect(await cluster.request({ method: 'GET', path: PATH, query }, {})).toMatchObject({ status: 403 });
});

test('a watch that would never end fails and suggests timeoutSeconds', async () => {
  const cluster = await withConfigMap();
  expect((await cluster.kubectl(`get --raw '${PATH}?watch=true'`)).stderr).toContain('timeoutSeconds');
  await expect(cluster.request({ method: 'GET', path: PATH, query: { watch: 'true' } })).rejects.toThrow(
    'timeoutSeconds',
  );
});

test.each([
  [`${PATH}?watch=false`, 'ConfigMapList'],
  [`${PATH}/w?watch=true`, 'ConfigMap'],
  ['/api/v1/namespaces/default?watch=true', 'Namespace'],
  ['/api/v1/namespaces/default/status?watch=true', 'Namespace'],
])("%s isn't a watch", async (url, kind) => {
  const { stdout } = await (await withConfigMap()).kubectl(`get --raw '${url}'`);
  expect(JSON.parse(stdout).kind).toBe(kind);
});

test('a Pod can watch with its token once RBAC allows it', async () => {
  const cluster = await withConfigMap();
  await cluster.kubectl('run client --image busybox --command -- sleep 1000');
  await cluster.until({ pod: 'client', phase: 'Running' });
  const token = '$(cat /var/run/secrets/kubernetes.io/serviceaccount/token)';
  const url = `https://kubernetes.default${PATH}?watch=true&timeoutSeconds=1&${ONLY_W}`;
  const watch = `exec client -- sh -c 'wget -qO- --header "Authorization: Bearer ${token}" "${url}"'`;
  expect((await cluster.kubectl(watch)).stderr).toContain('403');
  await cluster.kubectl('create rolebinding view --clusterrole view --serviceaccount default:default');
  expect(eventsIn((await cluster.kubectl(watch)).stdout)).toEqual(['ADDED w']);
});

test('curl streams a Pod’s log with follow=true', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.kubectl(`run a --image busybox --restart Never -- sh -c 'echo one; sleep 9; echo two'`);
  await cluster.until({ pod: 'a', phase: 'Running' });
  await cluster.kubectl('proxy');
  const url = 'localhost:8001/api/v1/namespaces/default/pods/a/log?follow=true';
  expect((await cluster.kubectl(`curl -s '${url}' | cat`)).stdout).toBe('one\ntwo\n');
});
