/** Tests container logs: partial lines, byte limits and rotation. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

async function runScript(script: string, cluster = new Cluster({ nodes: 1 })) {
  await cluster.kubectl(`run app --image busybox --restart Never -- sh -c '${script}'`);
  await cluster.sleep('5s');
  return {
    cluster,
    logs: async (flags = '') => (await cluster.kubectl(`logs app ${flags}`)).stdout,
    onNode: async (line: string) => (await cluster.ssh('node-1', `cd /var/log/pods/*/app; ${line}`)).stdout,
  };
}

test('a log turns CRLF into LF, keeps a lone CR, and adds no final newline', async () => {
  const { logs, onNode } = await runScript('printf "a\\rb\\r\\n42"');
  expect(await logs()).toBe('a\rb\n42');
  expect(await onNode('cat 0.log')).toMatch(/ stdout P 42\n$/);
  expect(await onNode('crictl logs $(crictl ps -aq)')).toBe('a\rb\n42');
});

test('a long line is stored in parts, and gets one prefix and one timestamp', async () => {
  const { logs } = await runScript('printf "%21000s" a; sleep 20; echo');
  expect(await logs()).toHaveLength(16_384);
  expect(await logs('-f --prefix --timestamps')).toMatch(/^\[pod\/app\/app\] \S+ {21000}a\n$/);
  expect(await logs('--tail 1')).toHaveLength(21_001 - 16_384);
});

test('--limit-bytes counts bytes, and ends a followed log', async () => {
  const { logs } = await runScript('while true; do echo éé; sleep 10; done');
  expect(await logs('--limit-bytes 2')).toBe('é');
  expect(await logs('-f --limit-bytes 4')).toBe('éé');
  expect(await logs('-f --limit-bytes 7')).toBe('éé\né');
});

test('the kubelet rotates a log of 10 MiB, and only serves the new file', async () => {
  const { cluster, logs, onNode } = await runScript(
    'for i in $(seq 700); do printf "%15000s\\n" a; done; sleep 20; echo quiet; sleep 99',
  );
  await cluster.sleep('30s');
  expect(await logs()).toBe('quiet\n');
  expect(await onNode('ls')).toMatch(/^0\.log\n0\.log\.\d{8}-\d{6}\n$/);
});

test('log rotation keeps five files, and logs -f misses no lines', async () => {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.ssh('node-1', 'echo "containerLogMaxSize: 1Ki" >> /var/lib/kubelet/config.yaml');
  const { logs, onNode } = await runScript(
    'for i in $(seq 7); do printf "%1024s\\n" $i; sleep 10; done',
    cluster,
  );
  expect((await logs('-f')).replace(/\s/g, '')).toBe('1234567');
  expect(await onNode('ls')).toMatch(/^0\.log\n(0\.log\.[\d-]+\.gz\n){3}0\.log\.[\d-]+\n$/);
  await cluster.kubectl('delete pod app');
  await cluster.sleep('5s');
  expect((await cluster.ssh('node-1', 'ls -R /var/log/pods')).stdout).not.toContain('0.log');
});

test('a note says when --limit-bytes splits a character', async () => {
  const { cluster } = await runScript('echo éé');
  const typeAtPrompt = (line: string) => cluster.prompt({ kind: 'kubectl', line }, async () => 'go on');
  expect(await typeAtPrompt('logs app --limit-bytes 2')).toMatchObject({ stdout: 'é', stderr: '' });
  expect(await typeAtPrompt('logs app --limit-bytes 3')).toMatchObject({
    stdout: 'é',
    stderr: expect.stringContaining('splits a character'),
  });
});
