/** Tests the commands that stream to or from a Pod: port-forward, cp and attach. */
import { beforeEach, expect, test } from 'vitest';
import { Cluster, type CommandOptions, type Terminal } from '#engine';

let cluster: Cluster;

beforeEach(async () => {
  cluster = new Cluster();
  await cluster.kubectl('run web --image nginx --port 80');
  await cluster.until({ pod: 'web', condition: 'Ready' });
});

async function run(line: string, options?: CommandOptions): Promise<string> {
  const { stdout, stderr } = await cluster.kubectl(line, options);
  return stdout + stderr;
}

test('curl reaches a Pod through port-forward, until the Pod is gone', async () => {
  expect(await run('port-forward web 8080:80')).toContain('Forwarding from 127.0.0.1:8080 -> 80\n');
  expect(await run('curl -s localhost:8080;')).toContain('Welcome to nginx!');
  expect(await run('logs web --tail 1')).toMatch(/^127\.0\.0\.1 .*"GET \/ /);
  await run('delete pod web');
  expect(await run('curl -sS localhost:8080;')).toMatch(/sandbox.*lost connection to pod\ncurl: \(52\)/s);
  expect((await cluster.kubectl('curl localhost:8080;')).exitCode).toBe(7);
});

const REFUSED =
  /forwarding 9000 -> 8080: .*netns\/cni-.*connection refused.*\nerror: lost connection to pod\n/;

test('a port-forward to the wrong port shows its error once, and closes all its ports', async () => {
  await run('port-forward web 9000:8080 9001:80');
  expect(await cluster.kubectl('curl -s localhost:9000;')).toMatchObject({
    exitCode: 52,
    stderr: expect.stringMatching(REFUSED),
  });
  expect(await cluster.kubectl('curl -s localhost:9001;')).toMatchObject({ exitCode: 7, stderr: '' });
});

test('a foreground port-forward exits with an error when the Pod refuses a connection', async () => {
  const command = cluster.kubectl('port-forward web 9000:8080', { interruptAfter: '1m' });
  await cluster.sleep('1s');
  expect(await cluster.kubectl('curl -s localhost:9000;')).toMatchObject({ exitCode: 52, stderr: '' });
  expect(await command).toMatchObject({ exitCode: 1, stderr: expect.stringMatching(REFUSED) });
});

test('the prompt reports once that an idle port-forward has lost its connection', async () => {
  await run('port-forward web 9000:80');
  await cluster.stop('kube-apiserver');
  const sleep = () => cluster.prompt({ kind: 'sleep', span: '1s' }, async () => 'go on');
  expect(await sleep()).toMatchObject({ stderr: 'error: lost connection to pod\n' });
  expect(await sleep()).toMatchObject({ stderr: '' });
});

test('cp suggests tar for the first link that it skips', async () => {
  const { stderr } = await cluster.kubectl('cp web:/var/log/nginx ./logs');
  expect(stderr.trimEnd().split('\n')).toEqual([
    'warning: skipping symlink: "logs/access.log" -> "/dev/stdout" (consider using "kubectl exec -n "" "web" -- tar cf - "/var/log/nginx" | tar xf -")',
    'warning: skipping symlink: "logs/error.log" -> "/dev/stderr"',
  ]);
});

test("port-forward follows a Service's port to its target", async () => {
  await run('expose pod web --port 9000 --target-port 80');
  expect(await run('port-forward svc/web 9000 & sleep 1; curl -s localhost:9000')).toMatch(
    /9000 -> 80.*Welcome/s,
  );
  expect(await run('port-forward svc/web 80')).toBe('error: Service web does not have a service port 80\n');
});

test('cp copies files and folders in both directions', async () => {
  const files = { 'site/index.html': 'Grüße\n', 'site/a/b.txt': 'b' };
  expect(await run('cp site/index.html web:/usr/share/nginx/html/', { files })).toBe('');
  expect(await run('exec web -- curl -s localhost')).toBe('Grüße\n');
  expect(await run('cp site default/web:/tmp/copy', { files })).toBe('');
  expect((await cluster.kubectl('cp web:/tmp/copy back')).files).toEqual({
    'back/index.html': 'Grüße\n',
    'back/a/b.txt': 'b',
  });
  expect(await run('cp web:/etc/hostname /tmp/name >/dev/null && cat /tmp/name')).toBe('web\n');
  expect(await run('cp web:/nope here')).toContain('No such file or directory');
});

test('attach shows what the container writes from then on', async () => {
  await run("run clock --image busybox -- sh -c 'while sleep 1; do echo tick; done'");
  await cluster.until({ pod: 'clock', condition: 'Ready' });
  expect(await run('attach pod clock -q', { interruptAfter: '3s' })).toMatch(/^(tick\n){2,3}$/);
});

test('run -it --rm deletes its Pod after an interrupt', async () => {
  const terminal: Terminal = { types: true, pace: async ({ reads }) => (reads ? 'interrupt' : 'go on') };
  expect(await run('run box -it --rm --image busybox -- sh', { terminal })).toContain('pod "box" deleted');
  await cluster.until({ pod: 'box', deleted: true });
});

test.each(['logs deploy/two', 'logs deploy/two | head -1'])(
  'a terminal shows which Pod was chosen before the log: %s',
  async (line) => {
    await run('create deployment two --image nginx --replicas 2 && kubectl rollout status deploy/two');
    const { screen } = await cluster.kubectl(line, { terminal: { pace: async () => 'go on' } });
    expect(screen).toMatch(/^Found 2 pods, using pod\/two-\S+\n./);
  },
);

test('a watch ends when the next program in its pipeline exits', async () => {
  const { stdout } = await cluster.kubectl(
    '(sleep 3; kubectl label pod web a=b >/dev/null) & kubectl get pods -w | head -1',
  );
  expect(stdout).toMatch(/^NAME .*\n$/);
});
