// @module-tag slow
/**
 * Tests the downloadable compact control plane, with plain Node.js, our kubectl, and a fake `docker` on the
 * PATH.
 */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { join, resolve } from 'node:path';
import { runToEnd } from '@one-pod/simulator/internal/tests/interop/real-programs.ts';
import { describe, expect, test } from 'vitest';
import { replicaSet } from '../../src/compact/driver/manifests.ts';
import { readText } from '../../src/generator/content/read-text.ts';
import { readProgramFile } from '../../src/generator/programs/program-file.ts';
import { readPartVariant } from '../../src/generator/programs/small.ts';
import { FakeDocker } from './fake-docker.ts';
import { serveDownload, unzipDownload } from './small-download.ts';
import { eventually, followLastPage, lastPage } from './small-last-page.ts';

const PODS = '/api/v1/namespaces/default/pods';

/** Runs our kubectl, and returns its output with runs of spaces collapsed. */
async function kubectl(url: string, line: string, cwd = '.'): Promise<string> {
  const args = [resolve('src/runtime/bridge/kubectl.ts'), `--server=${url}`, ...line.split(' ')];
  const { stdout, stderr } = await runToEnd(process.execPath, args, { cwd });
  return (stdout + stderr).replace(/ +/g, ' ').trim();
}

/** Fetches the rows of `kubectl get pods` directly, which is faster than starting kubectl. */
async function rowsAt(url: string): Promise<string[]> {
  const table = await (await fetch(url + PODS, { headers: { Accept: 'application/json;as=Table' } })).json();
  return table.rows.map(({ cells }: { cells: unknown[] }) => cells.join(' '));
}

const create = (url: string, name: string, image: string, spec = {}) =>
  fetch(url + PODS, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({
      kind: 'Pod',
      metadata: { name },
      spec: { containers: [{ name, image }], ...spec },
    }),
  });

test('the downloaded control plane supports kubectl run, apply, label, scale and replace', async () => {
  const other = (name: string) => [
    `${name}.ts`,
    readPartVariant(`content/cells/small/${name}.ts`, 'other-solution'),
  ];
  const folder = unzipDownload(Object.fromEntries(['update', 'schedule', 'reconcile'].map(other)));
  const { url } = await serveDownload({ folder });
  const file = join(folder, 'web.yaml');
  const names = async () => (await rowsAt(url)).flatMap((row) => /^(\S+) Running/.exec(row)?.[1] ?? []);
  expect(await kubectl(url, 'run nginx --image nginx')).toBe('pod/nginx created');
  expect(await kubectl(url, 'wait pod/nginx --for condition=Ready')).toBe('pod/nginx condition met');
  expect(await kubectl(url, `apply -f ${file}`)).toBe('replicaset.apps/web created');
  await eventually(async () => expect(await names()).toEqual(['nginx', 'web-1', 'web-2']));
  expect(await kubectl(url, 'label pod web-1 app-')).toBe('pod/web-1 unlabeled');
  await eventually(async () => expect(await names()).toEqual(['nginx', 'web-1', 'web-2', 'web-3']));
  expect(await kubectl(url, 'scale replicaset web --replicas 0')).toBe('replicaset.apps/web scaled');
  await eventually(async () => expect(await names()).toEqual(['nginx', 'web-1']));
  writeFileSync(
    file,
    readFileSync(file, 'utf8').replace('replicas: 2', 'replicas: 1').replace('image: nginx', 'image: httpd'),
  );
  expect(await kubectl(url, `apply -f ${file}`)).toBe('replicaset.apps/web configured');
  await eventually(async () => expect(await names()).toEqual(['nginx', 'web-1', 'web-4']));
  expect(await kubectl(url, 'get pods -l app=web -o jsonpath={..image}')).toBe('httpd');
  expect(await kubectl(url, `replace -f ${file}`)).toBe('replicaset.apps/web replaced');
});

const edited = (name: string, from: string, to: string) => ({
  [name]: readProgramFile(`content/cells/small/${name}`).replace(from, to),
});

const createSet = (url: string, set: object) =>
  fetch(`${url}/apis/apps/v1/replicasets`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify(set),
  });

test('the server logs writes, exceptions and rejected promises, and keeps running', async () => {
  const folder = unzipDownload({
    ...edited('reconcile.ts', 'await api.create', 'api.create'),
    ...edited('custom.ts', '// After', 'pod.no.such; //'),
    ...edited('admission.ts', 'const { team', "if (pod.metadata.name === 'odd') pod.no.such; $&"),
  });
  const { url, server } = await serveDownload({ folder });
  await createSet(url, replicaSet('miner', 1, { team: 'crypto' }));
  await server.waitForOutput(/await missing.*there's no team "crypto"/);
  await create(url, 'odd', 'nginx');
  await server.waitForOutput(/API server: .*TypeError.*\n.*admission.ts:\d+/);
  await create(url, 'nginx', 'nginx');
  await server.waitForOutput(/custom: .*TypeError.*\n.*custom.ts:8/);
  await server.waitForOutput(
    /4 kubectl: creates nginx.*5 scheduler: nginx → node-1.*6 node-1: nginx is Running/s,
  );
  expect(await (await fetch(url)).text()).toContain('kubectl --context small run nginx');
});

test('a runaway controller is paused until the next write, and its rejected writes are logged', async () => {
  const { url, server } = await serveDownload();
  await createSet(url, replicaSet('web', 1));
  await createSet(url, replicaSet('shop', 2, { app: 'web' }));
  await server.waitForOutput(/controller: paused.*web also counts the Pods of shop/);
  await fetch(`${url}/apis/apps/v1/replicasets/shop`, { method: 'DELETE' });
  await createSet(url, replicaSet('miner', 1, { team: 'crypto' }));
  await server.waitForOutput(/controller: refused: there's no team "crypto"/);
  await eventually(async () => expect(await rowsAt(url)).toEqual([expect.stringContaining('Running')]));
});

test('the download’s tests and type check pass, and both catch a mistake', async () => {
  const tsc = [
    resolve('node_modules/@typescript/native/bin/tsc'),
    '--typeRoots',
    resolve('node_modules/@types'),
  ];
  const outcomes = (cwd: string) =>
    Promise.all([['--test'], tsc].map((args) => runToEnd(process.execPath, args, { cwd })));
  expect(await outcomes(unzipDownload())).toMatchObject([
    { exitCode: 0, stdout: expect.stringContaining('pass 2') },
    { exitCode: 0, stdout: '' },
  ]);
  expect(await outcomes(unzipDownload(edited('schedule.ts', 'best.node', 'best')))).toMatchObject([
    { exitCode: 1 },
    { stdout: expect.stringMatching(/^schedule.ts.*Candidate/) },
  ]);
});

test('the download’s tests ask for a newer Node.js if it can’t run TypeScript', async () => {
  const args = ['--no-experimental-strip-types', '--test'];
  expect(await runToEnd(process.execPath, args, { cwd: unzipDownload() })).toMatchObject({
    exitCode: 1,
    stdout: expect.stringContaining('Install Node.js 26'),
  });
});

test('the README names each file, and every kubectl command has --context small', () => {
  const folder = unzipDownload();
  const readme = readText(join(folder, 'README.md'));
  const names = readdirSync(folder).filter((name) => name.endsWith('.ts'));
  expect(new Set(readme.match(/[\w.-]+\.ts/g))).toEqual(new Set(names));
  for (const text of [readme, lastPage, readText(join(folder, 'serve.ts'))])
    expect(text.match(/(?:^ *|`)kubectl (?!--context small ).*/gm)).toBeNull();
});

test('a request with an Origin header or a foreign Host gets 403', async () => {
  const { url } = await serveDownload();
  const { port } = new URL(url);
  const statusWith = (headers: Record<string, string>) =>
    new Promise((resolve) =>
      request(url + PODS, { headers }, (reply) => resolve(reply.resume().statusCode)).end(),
    );
  for (const headers of [
    { Origin: 'null' },
    { Origin: url },
    { Origin: '' },
    { Host: `book.example:${port}` },
  ])
    expect(await statusWith(headers), JSON.stringify(headers)).toBe(403);
  expect(await statusWith({ Host: `localhost:${port}` })).toBe(200);
});

/** Skipped on Windows, which can't run the shell script that fakes `docker`. */
describe.runIf(process.platform !== 'win32')('with --docker', () => {
  function withFakeDocker(overrides = {}) {
    const folder = unzipDownload(overrides);
    const docker = new FakeDocker(join(folder, 'bin'));
    mkdirSync(docker.folder);
    const script = `#!/bin/sh\nexec '${process.execPath}' '${resolve('tests/content/fake-docker.ts')}' "$@"\n`;
    writeFileSync(join(docker.folder, 'docker'), script, { mode: 0o755 });
    const env = { PATH: docker.folder, FAKE_DOCKER: docker.folder };
    return { docker, options: { folder, flags: ['--docker'], env } };
  }

  test('the commands on the course’s last page work in order', async () => {
    const { docker, options } = withFakeDocker();
    const { url, folder } = await serveDownload(options);
    await followLastPage({
      kubectl: (line) => kubectl(url, line.replace('--context small ', ''), folder),
      docker: (line) => docker.run(line.split(' ')),
    });
  });

  test('the kubelet doesn’t pass args or env to Docker, and waits for a port that’s published late', async () => {
    const { docker, options } = withFakeDocker();
    const { url, server } = await serveDownload(options);
    const warned = await kubectl(url, 'run web --image late --port 8080 --env A=b -- --privileged');
    expect(warned).toContain('Warning: our kubelet ignores args, env');
    await server.waitForOutput(/web is Running\n.*web: \+url/);
    expect(await rowsAt(url)).toEqual(['web Running node-1 0 http://127.0.0.1:32768']);
    const name = expect.stringMatching(/^--name=small_web_\w+$/);
    const label = `--label=one-pod.server=${new URL(url).port}`;
    expect(docker.calls()).toContainEqual(['create', name, label, '--publish=127.0.0.1::8080', '--', 'late']);
  });

  test('a bad image, a bad port or an exit shows in the Pod’s status, such as CrashLoopBackOff', async () => {
    const { docker, options } = withFakeDocker();
    const { url } = await serveDownload(options);
    await create(url, 'flag', '--help; true');
    await create(url, 'crash', 'crash');
    await create(url, 'retry', 'crash', { restartPolicy: 'OnFailure' });
    await create(url, 'once', 'crash', { restartPolicy: 'Never' });
    await create(url, 'port', '', {
      containers: [{ image: 'nginx', ports: [{ containerPort: '0.0.0.0:80:80' }] }],
    });
    const statuses = async () => (await rowsAt(url)).map((row) => row.split(' ')[1]);
    await eventually(async () =>
      expect(await statuses()).toEqual([
        'ImagePullBackOff',
        'CrashLoopBackOff',
        'CrashLoopBackOff',
        'Error',
        'StartError',
      ]),
    );
    const { status } = await (await fetch(`${url}${PODS}/once`)).json();
    expect(status.message).toBe('The container exited with code 3.\nLast words of crash');
    expect(docker.calls()).toContainEqual(['pull', '--', '--help; true']);
    expect(docker.calls().join()).not.toContain('0.0.0.0');
  });

  test('the server runs at most ten containers, and only removes its own', async () => {
    const everywhere = 'export const schedule = (api, pod, [{ node }]) => api.bind(pod, node);';
    const { docker, options } = withFakeDocker({ 'schedule.ts': everywhere });
    const others = { id: 'other', label: 'one-pod.server=1', image: 'nginx' };
    docker.write(others);
    const { url, server } = await serveDownload(options);
    for (let n = 0; n < 12; n++) await create(url, `pod-${n}`, 'nginx');
    const count = async (status: string) => (await rowsAt(url)).filter((row) => row.includes(status)).length;
    await eventually(async () =>
      expect([await count('Running'), await count('TooManyContainers')]).toEqual([10, 2]),
    );
    expect(docker.containers()).toHaveLength(11);

    const { port: PORT } = new URL(url);
    expect(server.output()).toContain(`In kubeconfig.yaml, change 8080 to ${PORT}.`);
    const env = { ...options.env, PORT };
    const second = await runToEnd(process.execPath, [join(options.folder, 'serve.ts'), '--docker'], { env });
    expect(second).toMatchObject({ exitCode: 1, stderr: expect.stringContaining('set PORT to another') });
    expect(docker.containers()).toHaveLength(11);

    void server.stop('SIGINT');
    await server.waitForOutput(/Removing the containers/);
    await server.stop('SIGINT');
    expect(docker.containers()).toEqual([others]);
    docker.write({ id: 'left-over', label: `one-pod.server=${PORT}`, image: 'nginx' });
    await serveDownload({ ...options, env });
    expect(docker.containers()).toEqual([others]);
  });

  test('the server exits with a hint if Docker isn’t installed', async () => {
    const folder = unzipDownload();
    const env = { PATH: folder, PORT: '0' };
    const { exitCode, stderr } = await runToEnd(process.execPath, [join(folder, 'serve.ts'), '--docker'], {
      env,
    });
    expect([exitCode, stderr]).toEqual([
      1,
      expect.stringMatching(/Couldn't use Docker.*leave out --docker/s),
    ]);
  });
});
