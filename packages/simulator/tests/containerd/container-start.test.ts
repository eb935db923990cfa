/** Tests the last steps of a container's start: mounts, environment, execve and the service account token. */
import { describe, expect, test } from 'vitest';
import { type Container, host, type Pod, type PromptAnswer } from '#engine';
import { Pods } from './pods.ts';

const TOKEN = '/var/run/secrets/kubernetes.io/serviceaccount/..data/token';

/** Runs the Pod `a` once. It can mount the ConfigMap `files`, and the emptyDirs `one` and `two`. */
async function runOnce(
  container: Partial<Container>,
  data: Record<string, string> = { key: 'a' },
): Promise<Pods> {
  const pods = new Pods();
  const configMap = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'files' }, data };
  await pods.cluster.create(configMap);
  const volumes = [
    { name: 'files', configMap: { name: 'files', defaultMode: 0o755 } },
    { name: 'one', emptyDir: {} },
    { name: 'two', emptyDir: {} },
  ];
  return pods.run('a', container, { restartPolicy: 'Never', volumes });
}

const terminatedStateOf = (pods: Pods) => pods.status('a')?.state?.terminated;
const files = (mountPath: string) => ({ name: 'files', mountPath });
const nested = { name: 'two', mountPath: '/a/b/c' };

const typeAtPrompt = async ({ cluster }: Pods, line: string, files = {}) =>
  (await cluster.prompt({ kind: 'kubectl', line, files }, async () => 'go on')) as PromptAnswer;

function collectNotes(): string[] {
  const notes: string[] = [];
  host.note = (note) => void notes.push(note);
  return notes;
}

describe('a mount inside a read-only mount', () => {
  test.each<[Partial<Container>, RegExp]>([
    [
      { image: 'nginx', volumeMounts: [files('/run/secrets')] },
      /rootfs\/run\/secrets\/kubernetes.io: read-only file system$/,
    ],
    [{ volumeMounts: [files('/etc')] }, /make mountpoint "\/etc\/hosts": read-only file system$/],
    [
      { volumeMounts: [{ name: 'one', mountPath: '/a', readOnly: true }, nested] },
      /rootfs\/a\/b: read-only file system$/,
    ],
    [{ volumeMounts: [files('/a')], workingDir: '/a/b' }, /mkdir \/a\/b: read-only file system$/],
    [{ volumeMounts: [files('/a'), { ...files('/a/b'), subPath: 'key' }] }, /not a directory$/],
  ])('causes a StartError with %j', async (container, message) => {
    expect(terminatedStateOf(await runOnce(container))).toMatchObject({
      reason: 'StartError',
      message: expect.stringMatching(message),
    });
  });

  test.each<Partial<Container>>([
    { image: 'nginx', volumeMounts: [files('/var/run/secrets')] },
    { volumeMounts: [files('/run/secrets')] },
    { volumeMounts: [files('/a'), nested] },
    { volumeMounts: [files('/sys/fs/bpf')] },
    { volumeMounts: [nested], securityContext: { readOnlyRootFilesystem: true } },
  ])('lets the container start with %j', async (container) => {
    expect((await runOnce(container)).status('a')?.ready).toBe(true);
  });

  test('survives a change to the outer ConfigMap', async () => {
    const pods = await runOnce({ volumeMounts: [files('/a'), nested] });
    await pods.sh('a', 'echo kept > /a/b/c/file');
    await pods.kubectl(`patch configmap files -p '{"data":{"key":"new"}}'`);
    await pods.cluster.sleep('2m');
    expect(await pods.sh('a', 'cat /a/b/c/file /a/key')).toBe('kept\nnew');
  });
});

test.each([
  ['debian', 'timeout 5 nope', 127, "timeout: failed to run command 'nope': No such file or directory"],
  ['debian', 'timeout 5 /etc/passwd', 126, "timeout: failed to run command '/etc/passwd': Permission denied"],
  ['debian', 'nice nope', 127, "nice: 'nope': No such file or directory"],
  ['debian', 'env nope', 127, "env: 'nope': No such file or directory"],
  ['alpine', 'timeout 5 nope', 127, "timeout: can't execute 'nope': No such file or directory"],
])('in %s, `%s` names the program that it can’t run', async (image, line, exitCode, log) => {
  const pods = await runOnce({ image, command: line.split(' ') }, {});
  expect([terminatedStateOf(pods)?.exitCode, await pods.kubectl('logs a')]).toEqual([exitCode, log]);
});

describe("a script's shebang line", () => {
  const runScript = (image: string, script: string, command = ['/s/run']) =>
    runOnce({ image, command, volumeMounts: [files('/s')] }, { run: script });
  const missing = 'exec /s/run: no such file or directory';

  test.each([
    ['alpine', '#!/bin/bash\necho hi', 255, missing],
    ['debian', '#!/bin/sh\r\necho hi\r\n', 255, missing],
    ['debian', '#!/usr/bin/python3\n', 255, missing],
    ['debian', '#!bin/nope\n', 255, missing],
    ['alpine', '#!/usr/bin/env bash\necho hi', 127, "env: can't execute 'bash': No such file or directory"],
    ['alpine', 'echo hi', 255, 'exec /s/run: exec format error'],
    ['alpine', '\n#!/bin/sh\necho hi', 255, 'exec /s/run: exec format error'],
    ['alpine', '#! /bin/sh -e\necho $0\nfalse\necho no', 1, '/s/run'],
    ['debian', '#!/usr/bin/env bash\n[[ a == a ]] && echo hi', 0, 'hi'],
    ['debian', '#!/usr/bin/env -S bash -e\necho hi', 0, 'hi'],
    ['debian', '#!/bin/cat\nhi', 0, '#!/bin/cat\nhi'],
  ])('in %s, the script %j exits with %i', async (image, script, exitCode, log) => {
    const pods = await runScript(image, script);
    expect([terminatedStateOf(pods)?.exitCode, await pods.kubectl('logs a')]).toEqual([exitCode, log]);
  });

  test.each([
    ['#!/bin/bash\necho hi', ['sh', '-c', '/s/run'], 'sh: /s/run: not found'],
    ['#!/bin/bash\necho hi', ['sh', '/s/run'], 'hi'],
    ['echo hi', ['sh', '-c', '/s/run'], 'hi'],
  ])('the script %j, run as %j, logs %j', async (script, command, log) => {
    expect(await (await runScript('alpine', script, command)).kubectl('logs a')).toBe(log);
  });

  test("gets a note if it's unknown whether the image has the interpreter", async () => {
    const notes = collectNotes();
    await (await runScript('node:alpine', '#!/bin/bash\necho hi')).cluster.sleep('1m');
    expect(notes.join()).toContain('whether node has /bin/bash');
  });
});

describe('a container’s environment', () => {
  const withValue = (value: string) => runOnce({ image: 'nginx', env: [{ name: 'A', value }] });

  test("can't hold a nul byte", async () => {
    expect(terminatedStateOf(await withValue('a\0b'))?.message).toContain(
      'variable "A": contains nul byte (\\x00)',
    );
  });

  test('allows 128 KiB per variable, including its name', async () => {
    expect((await withValue('a'.repeat(131_069))).status('a')?.ready).toBe(true);
    const pods = await withValue('a'.repeat(131_070));
    expect(await pods.kubectl('logs a')).toBe('exec /docker-entrypoint.sh: argument list too long');
  });
});

test.each<[Partial<Pod['spec']>, RegExp]>([
  [{}, /^-rw-r--r-- +1 root +root /],
  [{ securityContext: { runAsUser: 1000 } }, /^-rw------- +1 1000 +root /],
  [{ securityContext: { fsGroup: 2000 } }, /^-rw-r----- +1 root +2000 /],
  [
    {
      securityContext: { runAsUser: 1000 },
      initContainers: [
        { name: 'init', image: 'busybox', command: ['true'], securityContext: { runAsUser: 0 } },
      ],
    },
    /^-rw-r--r-- +1 root +root /,
  ],
])("the token file's mode and owner follow the Pod spec %j", async (spec, line) => {
  expect(await (await new Pods().run('a', {}, spec)).sh('a', `ls -l ${TOKEN}`)).toMatch(line);
});

test.each(['pod a', 'serviceaccount default'])(
  'a token becomes invalid a minute after %s is deleted',
  async (object) => {
    const pods = await new Pods().run('a', { image: 'nginx' });
    const token = await pods.sh('a', `cat ${TOKEN}`);
    await pods.kubectl(`patch ${object} -p '{"metadata":{"finalizers":["example.com/keep"]}}'`);
    await pods.kubectl(`delete ${object} --wait=false`);
    await pods.kubectl(`config set-credentials app --token ${token}`);
    await pods.cluster.sleep('50s');
    expect(await pods.kubectl('auth whoami --user app')).toContain('system:serviceaccount:default:default');
    await pods.cluster.sleep('20s');
    expect(await pods.kubectl('auth whoami --user app')).toContain('Unauthorized');
  },
);

test('a bandwidth annotation gets a note that it isn’t simulated', async () => {
  const notes = collectNotes();
  const { cluster } = new Pods();
  await cluster.kubectl('run a --image nginx --annotations kubernetes.io/egress-bandwidth=10Mbps');
  await cluster.sleep('1s');
  expect(notes).toEqual([expect.stringContaining('the annotation kubernetes.io/egress-bandwidth')]);
});

test('nginx without workers accepts connections, and never answers', async () => {
  const pods = await runOnce({
    image: 'nginx',
    securityContext: { capabilities: { drop: ['ALL'], add: ['CHOWN'] } },
    readinessProbe: { httpGet: { port: 80 } },
  });
  expect(await pods.sh('a', 'curl -sS -m 3 localhost')).toMatch(/^curl: \(28\) Operation timed out/);
  expect(await pods.kubectl('events')).toContain('context deadline exceeded');
  const forwarded = await typeAtPrompt(
    pods,
    'kubectl port-forward a 8080:80 & sleep 1; curl -sS -m 3 localhost:8080',
  );
  expect(forwarded.stderr).toContain('curl: (28)');
});

test.each(['/bin/sh', '/bin/bash', '/usr/bin/env bash'])(
  'a script that starts with #!%s runs in the terminal',
  async (line) => {
    const { stdout } = await typeAtPrompt(new Pods(), './a.sh;', { 'a.sh': `#!${line}\necho hi` });
    expect(stdout).toBe('hi\n');
  },
);
