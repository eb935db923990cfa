// @module-tag slow
/** Tests terminal commands at an earlier moment of a run, as shown by a step's picture or the cluster map. */

import { expect, test } from 'vitest';
import type { TraceEvent } from '#engine';
import type { RunRequest } from '../../../../src/browser/state/run/run.ts';
import { APPROVED } from '../../../../src/browser/state/run/run.ts';
import type { ClusterStorage, SavedCluster } from '../../../../src/browser/state/run/saved-cluster.ts';
import { runText } from '../../../content/run-cell.ts';
import { nodeStore } from './node-sandbox.ts';

const PROGRAM = `import { Cluster } from '#engine';
const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.sleep('3s');`;
const firstRun: RunRequest = {
  program: { files: { 'a.ts': PROGRAM }, entry: 'a.ts' },
  purpose: 'page',
  origin: APPROVED,
  title: 'a.ts',
};

const { events } = await runText(PROGRAM);
const lastOf = (kind: TraceEvent['kind']): number => events.findLast((event) => event.kind === kind)?.id ?? 0;
/** Positions in the run's trace, from kubectl building the Pod to the end of the run. */
const at = {
  built: lastOf('object.built'),
  scored: lastOf('nodes.scored'),
  starting: lastOf('runc.called'),
  started: lastOf('container.state'),
  end: events.length,
};

function openLesson(position: number, storage?: ClusterStorage) {
  const { store } = nodeStore(storage);
  store.setClusterSource({ firstRun: () => firstRun });
  const scrollTo = (to: number): void => {
    store.pictureMoment.value = { position: to, isStored: to > at.built, section: 'lesson' };
  };
  scrollTo(position);
  const type = async (line: string): Promise<string> => {
    const { stdout, stderr } = await store.command({ kind: 'kubectl', line });
    return stdout + stderr;
  };
  return { store, scrollTo, type };
}

test('read-only commands see the node at the picture’s moment, even when repeated', async () => {
  const { store, scrollTo, type } = openLesson(at.starting);
  for (let round = 0; round < 3; round++) {
    expect(await type('logs nginx')).toContain('is waiting to start: ContainerCreating');
    expect(await type('ssh node-1 crictl ps -a;')).toMatch(/Created +nginx/);
  }
  expect(await type('ssh node-1 ps -ef;')).toContain('a real node also lists runc init');
  scrollTo(at.started);
  expect(await type('ssh node-1 crictl ps;')).toMatch(/Running +nginx/);
  expect(await type('get pods')).toContain('ContainerCreating');
  scrollTo(at.end);
  expect(await type('logs nginx')).toContain('start worker process');
  expect(await type('exec nginx -- hostname')).toBe('nginx\n');
  expect(await type('run web --image nginx --dry-run=server')).toContain('(server dry run)');
  expect([store.latest.value, store.isAtPicture.value]).toEqual([undefined, true]);
});

test('kubectl wait advances time, but the next command runs at the picture’s moment again', async () => {
  const { store, type } = openLesson(at.scored);
  expect(await type('wait --for=condition=Ready pod/nginx')).toContain('condition met');
  expect(store.answer.value?.hasPassedTime).toBe(true);
  expect(await type('ssh node-1 crictl ps;')).not.toContain('nginx');
  expect(await type('get pods')).toContain('Pending');
  store.jumpToEnd();
  expect(await type('get pods')).toContain('Running');
});

test('a shell variable survives scrolling to another moment', async () => {
  const { store, scrollTo, type } = openLesson(at.scored);
  await type('pod=nginx;');
  scrollTo(at.end);
  expect([await type('echo $pod;'), store.isAtPicture.value]).toEqual(['nginx\n', true]);
});

test('an ssh session keeps its working directory after scrolling, and when a command changes the cluster', async () => {
  const { store, scrollTo, type } = openLesson(at.scored);
  await type("ssh -S login node-1 'cd /etc';");
  scrollTo(at.started);
  expect(await type('ssh -S login node-1 pwd;')).toBe('/etc\n');
  await type("ssh -S login node-1 'touch note; cd /tmp';");
  expect(await type('ssh -S login node-1 ls /etc/note;')).toBe('/etc/note\n');
  store.returnToPicture();
  expect(await type('ssh -S login node-1 pwd;')).toBe('/tmp\n');
});

test('a changed cluster survives scrolling and a reload, until the reader returns to the picture', async () => {
  let saved: SavedCluster | undefined;
  const storage: ClusterStorage = { read: () => saved, write: (cluster) => void (saved = cluster) };
  const { scrollTo, type } = openLesson(at.scored, storage);
  expect(await type('label pod nginx a=b -o jsonpath={.status.phase}')).toBe('Pending');
  scrollTo(at.built);
  expect(await type('get pods --show-labels')).toContain('a=b');

  const reloaded = openLesson(at.built, storage);
  expect(await reloaded.type('get pods --show-labels')).toContain('a=b');
  reloaded.store.returnToPicture();
  expect([await reloaded.type('get pods -o name'), saved]).toEqual(['', undefined]);
});

test('if the Pod isn’t stored yet in the picture, a command that writes runs at the end of the run', async () => {
  expect(await openLesson(at.built).type('label pod nginx a=b -o jsonpath={.status.phase}')).toBe('Running');
});

test.each(['-n default delete pod nginx', 'verb=delete; kubectl $verb pod nginx'])(
  '`%s` deletes a Pod that the picture hasn’t stored yet',
  async (line) => {
    expect(await openLesson(at.built).type(line)).toContain('"nginx" deleted');
  },
);

test.each([
  ['ssh node-1 sudo systemctl stop kubelet;', true],
  ["ssh node-1 'echo hi > /tmp/a';", true],
  ['exec nginx -- sh -c "rm /etc/nginx/nginx.conf"', true],
  ['kubectl logs nginx && kubectl label pod nginx a=b', true],
  ['config set-context --current --namespace kube-system', true],
  ["ssh node-1 'journalctl -u kubelet 2>/dev/null | grep kill';", false],
  ['ssh node-1 ip route > routes.txt', false],
  ['exec nginx -- /bin/sh -c "rm /etc/nginx/nginx.conf"', true],
  ['echo hi > a.txt; kubectl cp -c nginx a.txt nginx:/tmp/a.txt', true],
  ['echo "touch /tmp/a" | kubectl exec -i nginx -- sh', true],
  ['exec nginx -- curl -so /tmp/page localhost', true],
  ['exec nginx -- nginx -s reload', true],
  ['exec nginx -- sh -c "kill 1"', true],
  ["ssh node-1 'crictl stop $(crictl ps -q)';", true],
  ['ssh node-1 ip route del 10.244.1.2;', true],
  ['ssh node-1 sysctl -w net.ipv4.ip_unprivileged_port_start=80;', true],
  ['ssh node-1 vi /etc/hosts;', true],
  ['-n default port-forward nginx 8080:80 &', true],
  ['exec nginx -- grep "<h1>Welcome" /usr/share/nginx/html/index.html', false],
  ['exec nginx -- cat /etc/hosts | tee hosts.txt', false],
  ['exec nginx -- nginx -T', false],
  ['exec nginx -- curl -s localhost', false],
  ['exec nginx -- rm /missing', false],
  ['cp nginx:/etc/hosts hosts.txt', false],
  ['ssh node-1 systemctl status kubelet;', false],
  ['auth can-i create pods', false],
])('whether `%s` counts as changing the cluster: %s', async (line, isChange) => {
  const { store, type } = openLesson(at.end);
  await type(line);
  expect(store.isClusterChanged.value).toBe(isChange);
});

test('with the map open, ssh sees the node at the map’s moment, without replacing the run', async () => {
  const { store, type } = openLesson(at.end);
  const run = await store.start(firstRun);
  store.isMapOpen.value = true;
  store.moment.value = { position: at.starting, time: '1 s', words: '' };
  expect(await type('ssh node-1 crictl ps -a;')).toMatch(/Created +nginx/);
  expect(store.run.value).toBe(run);
});
