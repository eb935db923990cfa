/** Tests `kubectl exec -it`, `attach -it` and `run -it` with an interactive terminal. */
import { expect, test } from 'vitest';
import { Cluster, type PromptAnswer, type Terminal } from '#engine';
import { replayCommand } from '../../../src/runtime/replay/rewind.ts';
import type { TypedCommand } from '../../../src/runtime/replay/typed-commands.ts';

async function clusterAfter(...lines: readonly string[]): Promise<Cluster> {
  const cluster = new Cluster({ nodes: 1 });
  for (const line of lines) await cluster.kubectl(line);
  await cluster.kubectl('wait --for=condition=Ready pod --all');
  return cluster;
}

/** Types `line` at the prompt, and the next of `lines` for each read. Interrupts when none are left. */
async function typeAtPrompt(cluster: Cluster, line: string, ...lines: readonly string[]) {
  const left = [...lines];
  const readAt: number[] = [];
  let screen = '';
  const pace: Terminal['pace'] = async ({ now, stdout, stderr, reads }) => {
    screen += stdout + stderr;
    if (!reads) return 'go on';
    readAt.push(now);
    const next = left.shift();
    return next === undefined ? 'interrupt' : { typed: next };
  };
  const answer = (await cluster.prompt({ kind: 'kubectl', line }, pace)) as PromptAnswer;
  return { ...answer, screen, readAt, left };
}

test('a shell in a container shows its prompt and runs line after line', async () => {
  const cluster = await clusterAfter('run box --image busybox -- sleep 1000');
  const { stdout, stderr, exitCode, stdin, screen } = await typeAtPrompt(
    cluster,
    'exec -it box -- sh',
    'cd /tmp\n',
    'ls nope; echo $HOSTNAME > name\n',
    'cat name\n',
    'exit\n',
  );
  expect(stdout).toBe(`\
/ # cd /tmp
/tmp # ls nope; echo $HOSTNAME > name
ls: nope: No such file or directory
/tmp # cat name
box
/tmp # exit
`);
  expect({ stderr, exitCode, stdin }).toEqual({
    stderr: '',
    exitCode: 0,
    stdin: 'cd /tmp\nls nope; echo $HOSTNAME > name\ncat name\nexit\n',
  });
  expect(stdout.startsWith(screen)).toBe(true);
  expect(screen).toMatch(/box\n\/tmp # $/);
});

test('Ctrl-D, an interrupt and exit end the shell, and kubectl returns its exit code', async () => {
  const cluster = await clusterAfter('run box --image busybox -- sleep 1000');
  expect(await typeAtPrompt(cluster, 'exec -it box -- sh', '\x04')).toMatchObject({
    stdout: '/ # \n',
    exitCode: 0,
  });
  expect(await typeAtPrompt(cluster, 'exec -it box -- sh')).toMatchObject({ stdout: '/ # ', exitCode: 130 });
  expect(await typeAtPrompt(cluster, 'exec -it box -- sh', 'exit 3\n')).toMatchObject({
    stderr: 'command terminated with exit code 3\n',
    exitCode: 3,
  });
  expect((await cluster.kubectl('exec box -- ps')).stdout).not.toContain('sh');
});

test('Ctrl-D closes the running program’s input without ending the shell', async () => {
  const cluster = await clusterAfter('run box --image busybox -- sleep 1000');
  const lines = ['cat > /tmp/a\n', 'hello\n', '\x04', 'cat /tmp/a\n', '\x04'];
  const { stdout, stdin } = await typeAtPrompt(cluster, 'exec -it box -- sh', ...lines);
  expect(stdout).toBe('/ # cat > /tmp/a\nhello\n/ # cat /tmp/a\nhello\n/ # \n');
  const again = await clusterAfter('run box --image busybox -- sleep 1000');
  expect((await again.kubectl('exec -i box -- sh', { stdin: stdin ?? '' })).stdout).toBe('hello\n');
});

test('the terminal doesn’t ask for input if the program reads none', async () => {
  const cluster = await clusterAfter('run web --image nginx');
  const { stdout, left, stdin } = await typeAtPrompt(cluster, 'exec -it web -- cat /etc/hostname', 'never\n');
  expect({ stdout, left, stdin }).toEqual({ stdout: 'web\n', left: ['never\n'], stdin: undefined });
});

test('exec -it is interactive in a line that uses a shell variable', async () => {
  const cluster = await clusterAfter('run box --image busybox -- sleep 1000');
  const { stdout, screen } = await typeAtPrompt(
    cluster,
    'POD=box; kubectl exec -ti $POD -- sh',
    'hostname\n',
    'exit\n',
  );
  expect(stdout).toBe('/ # hostname\nbox\n/ # exit\n');
  expect(screen).toBe('/ # hostname\nbox\n/ # ');
});

test('run -it starts a shell, and attach -it reconnects to one', async () => {
  const cluster = await clusterAfter();
  const once = await typeAtPrompt(cluster, 'run -it --rm box --image busybox -- sh', 'hostname\n', 'exit\n');
  expect(once.stdout).toMatch(/try pressing enter\.\n\/ # hostname\nbox\n\/ # exit\n/);
  expect(once.stdout).toMatch(/pod "box" deleted from default namespace\n$/);
  await cluster.kubectl('apply -f -', {
    stdin:
      'apiVersion: v1\nkind: Pod\nmetadata: {name: shell}\nspec: {containers: [{name: shell, image: busybox, stdin: true, tty: true}]}',
  });
  await cluster.kubectl('wait --for=condition=Ready pod/shell');
  await typeAtPrompt(cluster, 'attach -it shell -q', 'name=me\n');
  expect((await typeAtPrompt(cluster, 'attach -it shell -q', 'echo $name\n')).stdout).toBe(
    '/ # echo $name\nme\n/ # ',
  );
  expect((await cluster.kubectl('logs shell')).stdout).toBe('/ # name=me\n/ # echo $name\nme\n');
});

test.each(['exec -it box -- sh', 'POD=box; kubectl exec -it $POD -- sh'])(
  'replaying %s repeats the typed input',
  async (line) => {
    const [first, second] = [
      await clusterAfter('run box --image busybox -- sleep 1000'),
      await clusterAfter('run box --image busybox -- sleep 1000'),
    ];
    const { startedAt, endedAt, exitCode, stdin } = await typeAtPrompt(
      first,
      line,
      'echo a > /tmp/a\n',
      'exit\n',
    );
    const command: TypedCommand = {
      kind: 'kubectl',
      line,
      startedAt,
      endedAt,
      exitCode,
      ...(stdin !== undefined && { stdin }),
    };
    await replayCommand(second, command);
    expect(second.now).toBe(first.now);
    expect((await second.kubectl('exec box -- cat /tmp/a')).stdout).toBe('a\n');
  },
);

test('with -it, a program and its children have a terminal, except on redirected streams', async () => {
  const cluster = await clusterAfter('run box --image busybox -- sleep 1000');
  expect(await typeAtPrompt(cluster, 'exec -i box -- tty')).toMatchObject({
    stdout: 'not a tty\n',
    exitCode: 1,
  });
  expect(await typeAtPrompt(cluster, 'exec -it box -- tty')).toMatchObject({
    stdout: '/dev/pts/0\n',
    exitCode: 0,
  });
  for (const [script, printed] of [
    ['echo $TERM $(tty)', 'xterm /dev/pts/0\n'],
    ['tty -s && [ -t 0 -a -t 1 -a -t 2 ] && echo yes', 'yes\n'],
    ['echo | tty; tty < /dev/null', 'not a tty\nnot a tty\n'],
    ['([ -t 1 ] || echo pipe) | cat', 'pipe\n'],
    ['(echo hello > /dev/tty) > /dev/null', 'hello\n'],
    ['echo echo no prompt | sh', 'no prompt\n'],
  ])
    expect((await typeAtPrompt(cluster, `exec -it box -- sh -c '${script}'`)).stdout, script).toBe(printed);
  expect((await typeAtPrompt(cluster, `exec -it box -- sh -c 'sh; true'`, 'exit\n')).stdout).toBe(
    '/ # exit\n',
  );
});

test('a container with tty: true gets /dev/pts/0, and waits for input even without stdin', async () => {
  const containers = [
    { name: 'box', image: 'busybox', tty: true, command: ['sh', '-c', 'tty; cat; echo end'] },
  ];
  const cluster = await clusterAfter(
    `run box --image busybox --overrides '${JSON.stringify({ spec: { containers } })}'`,
  );
  expect((await cluster.kubectl('logs box')).stdout).toBe('/dev/pts/0\n');
  expect((await typeAtPrompt(cluster, 'exec -it box -- tty')).stdout).toBe('/dev/pts/1\n');
  expect((await typeAtPrompt(cluster, 'exec box -- tty')).stdout).toBe('not a tty\n');
});
