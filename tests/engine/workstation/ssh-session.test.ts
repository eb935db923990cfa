/** Tests the engine's support for the terminal: ssh sessions, `vi` on a node, `watch` and tab completion. */
import { expect, test } from 'vitest';
import { Cluster, type Completions, type PromptAnswer, type Terminal } from '#engine';
import { parseTerminalCommand } from '../../../src/browser/state/terminal/command-lines.ts';

const goOn: Terminal['pace'] = async () => 'go on';

/** Types a line as the page does, on a node if `host` names one. */
async function enterLine(cluster: Cluster, line: string, host?: string, pace = goOn): Promise<PromptAnswer> {
  const typed = parseTerminalCommand(line, host);
  if (typed.kind !== 'kubectl') throw new Error(`The page doesn't send ${line} to the cluster.`);
  return (await cluster.prompt({ kind: 'kubectl', line: typed.line }, pace)) as PromptAnswer;
}

async function complete(cluster: Cluster, line: string): Promise<string[]> {
  const { from, candidates } = (await cluster.prompt({ kind: 'complete', line }, goOn)) as Completions;
  return candidates.map(({ text }) => line.slice(0, from) + text);
}

test('an ssh session keeps its working directory, variables and exit code until exit', async () => {
  const cluster = new Cluster();
  expect(await enterLine(cluster, 'ssh root@node-1')).toMatchObject({
    stdout: '',
    exitCode: 0,
    login: { host: 'node-1', sign: 'root@node-1:~#' },
  });
  const moved = await enterLine(cluster, "cd /etc; A='a b'; export B=c; false", 'node-1');
  expect(moved.login?.sign).toBe('root@node-1:/etc#');
  const echoed = await enterLine(cluster, `echo $? "$A" $(hostname); sh -c 'echo $B $A'; pwd`, 'node-1');
  expect(echoed.stdout).toBe('1 a b node-1\nc\n/etc\n');
  expect((await enterLine(cluster, 'fi', 'node-1')).login).toBeDefined();
  expect((await enterLine(cluster, 'ssh node-1 pwd')).stdout).toBe('/root\n');
  await enterLine(cluster, 'sudo -i', 'node-1');
  expect((await enterLine(cluster, 'exit', 'node-1')).login).toBeDefined();
  const left = await enterLine(cluster, 'exit', 'node-1');
  expect([left.login, left.stderr]).toEqual([undefined, 'logout\nConnection to node-1 closed.\n']);
  expect((await enterLine(cluster, 'ssh -o ConnectTimeout=1 node-1')).login?.sign).toBe('root@node-1:~#');
});

test('ssh says that keys, options and users other than root aren’t simulated', async () => {
  const cluster = new Cluster();
  for (const [login, note] of [
    ['-l root node-1', /^$/],
    ['-i key node-1', /flag -i of ssh/],
    ['node-1 -o Port=2', /flag -o of ssh/],
    ['-l ada node-1', /ssh as the user ada/],
    ['jane@node-1', /ssh as the user jane/],
  ] as const)
    expect(await enterLine(cluster, `ssh ${login} hostname`)).toMatchObject({
      stdout: 'node-1\n',
      stderr: expect.stringMatching(note),
    });
});

test('ssh fails for an unknown or unreachable node', async () => {
  const cluster = new Cluster({ faults: [{ node: 'node-2' }] });
  for (const line of ['ssh nowhere', 'ssh node-2', 'ssh']) {
    const { login, exitCode } = await enterLine(cluster, line);
    expect([login, exitCode], line).toEqual([undefined, 255]);
  }
});

test('minikube turns a node off and on', async () => {
  const cluster = new Cluster();
  await enterLine(cluster, 'minikube node stop node-2');
  expect((await enterLine(cluster, 'ssh node-2 true')).stderr).toContain('No route to host');
  await enterLine(cluster, 'minikube node start node-2');
  expect((await enterLine(cluster, 'ssh node-2 true')).exitCode).toBe(0);
  for (const line of ['minikube node stop', 'minikube node stop registry'])
    expect((await enterLine(cluster, line)).stderr).toContain('name one of the nodes');
});

test('ssh forwards stdin to the remote shell or command', async () => {
  const cluster = new Cluster();
  expect((await enterLine(cluster, 'echo hostname | ssh node-2')).stdout).toBe('node-2\n');
  expect(
    (await enterLine(cluster, "echo hi | ssh node-2 'cat > /tmp/a'; ssh node-2 cat /tmp/a")).stdout,
  ).toBe('hi\n');
});

test('kubectl on a node reads and writes that node’s files, with the workstation’s kubeconfig', async () => {
  const cluster = new Cluster();
  await enterLine(cluster, 'config set-context --current --namespace kube-public');
  await enterLine(cluster, 'ssh node-1');
  await enterLine(cluster, 'k create configmap a --dry-run=client -o yaml > a.yaml', 'node-1');
  expect((await enterLine(cluster, 'kubectl apply -f a.yaml', 'node-1')).stdout).toBe(
    'configmap/a created\n',
  );
  expect((await enterLine(cluster, 'get cm a -n kube-public -o name')).stdout).toBe('configmap/a\n');
  expect((await enterLine(cluster, 'ssh node-1 ls /root/a.yaml')).exitCode).toBe(0);
});

test.each(['/etc/hosts', '/tmp/new.txt'])(
  'vi on a node saves %s, and the edit can be replayed',
  async (path) => {
    const [cluster, again] = [new Cluster(), new Cluster()];
    const line = `ssh node-1 sudo vi ${path}`;
    const before = (await cluster.ssh('node-1', `cat ${path}`)).stdout;
    const { saved, exitCode } = await enterLine(cluster, line, undefined, async ({ opens }) =>
      opens ? { saved: `${opens.text}# ${opens.name}\n` } : 'go on',
    );
    expect(exitCode).toBe(0);
    await again.kubectl(`${line};`, saved);
    for (const each of [cluster, again])
      expect((await each.ssh('node-1', `cat ${path}`)).stdout).toBe(`${before}# node-1:${path}\n`);
  },
);

test.each([
  [
    'watch -n1 kubectl get ns default -o name',
    undefined,
    'Every 1.0s: kubectl get ns default -o name\n\nnamespace/default\n',
  ],
  ['watch -d hostname', 'node-1', 'Every 2.0s: hostname\n\nnode-1\n'],
])('%s shows whole frames until Ctrl-C', async (line, host, frame) => {
  const shown: string[] = [];
  const answer = await enterLine(new Cluster(), line, host, async ({ streams, stdout }) => {
    if (streams && stdout) shown.push(stdout);
    return shown.length < 2 ? 'go on' : 'interrupt';
  });
  expect(shown).toEqual([frame, frame]);
  expect(answer.login?.host).toBe(host);
  expect(answer.endedAt - answer.startedAt).toBeLessThan(5_000_000);
});

test('tab completion uses the current namespace, and completes node names and paths on a node', async () => {
  const cluster = new Cluster();
  for (const line of ['create ns shop', 'create cm web', 'create cm warehouse -n shop'])
    await enterLine(cluster, line);
  expect(await complete(cluster, 'get cm w')).toEqual(['get cm web']);
  await enterLine(cluster, 'k config set-context --current --namespace=shop');
  expect(await complete(cluster, 'watch -n 1 k get cm w')).toEqual(['watch -n 1 k get cm warehouse']);
  expect(await complete(cluster, 'get cm -n default w')).toEqual(['get cm -n default web']);
  expect(await complete(cluster, 'ssh con')).toEqual(['ssh control-plane']);
  expect(await complete(cluster, 'ssh node-1 ls /et')).toEqual(['ssh node-1 ls /etc/']);
  await enterLine(cluster, 'cd /etc', 'node-1');
  expect(await complete(cluster, 'ssh node-1 vi hosts')).toEqual(['ssh node-1 vi hosts']);
  expect(await complete(cluster, 'ssh node-1 k get cm w')).toEqual(['ssh node-1 k get cm warehouse']);
});

test.each([
  ["-n '/^spec/,/^status/p'", 'spec a status spec b'],
  ["-n '/a/,/a/p'", 'a status'],
  ["-n '2,/s/p'", 'spec a status'],
  ["-n '/^spec/,+1p'", 'spec a spec b'],
  ["-n '/^status/,$p'", 'status spec b'],
  ["-n '4,2p'", 'status'],
  ["'/^spec/,/^status/!d'", 'spec a status spec b'],
  ["'/^status/q'", 'kind spec a status'],
])('sed %s selects a range', async (script, lines) => {
  const { stdout } = await enterLine(
    new Cluster(),
    `printf '%s\\n' kind spec a status spec b | sed ${script}`,
  );
  expect(stdout).toBe(`${lines.replaceAll(' ', '\n')}\n`);
});

test('debug node shows what its command printed, even if it ended before kubectl attached', async () => {
  const { stdout } = await enterLine(new Cluster(), 'k debug node/node-1 -it --image=busybox -- ls /host');
  expect(stdout).toMatch(/\betc\b/);
});

test('logs -f works right after a restart of the kubelet', async () => {
  const cluster = new Cluster();
  await enterLine(cluster, 'run web --image nginx');
  await cluster.until({ pod: 'web', phase: 'Running' });
  await enterLine(cluster, 'ssh node-1 systemctl restart kubelet');
  const { stdout, stderr } = await enterLine(cluster, 'k logs -f web', undefined, async ({ stdout }) =>
    stdout ? 'interrupt' : 'go on',
  );
  expect(stderr).toBe('');
  expect(stdout).toContain('nginx');
});
