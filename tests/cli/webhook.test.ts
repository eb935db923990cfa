// @module-tag slow
import { X509Certificate } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Cluster } from '#engine';
import { STOPPED_EXIT_CODE } from '../process-group.ts';
import { sendRandomRequests } from './random-requests.ts';
import { loadRecording } from './recorded.ts';
import { objectsIn, type RunningService, readCellFile, runOnePod, startService } from './running-service.ts';

const exchanges = loadRecording('webhook');

describe('one-pod webhook with the book’s add-team.ts', () => {
  let webhook: RunningService;
  beforeAll(async () => {
    webhook = await startService('webhook add-team.ts', { 'add-team.ts': readCellFile('gate/add-team.ts') });
  });
  afterAll(async () => expect(await webhook.stop()).toBe(STOPPED_EXIT_CODE));
  const [{ path, request, response }] = exchanges;

  test("gives the recorded responses to a real API server's requests", async () => {
    for (const each of exchanges) expect(await webhook.post(each.path, each.request)).toEqual(each.response);
    expect(JSON.parse(atob(response.response.patch))).toEqual([
      { op: 'add', path: '/metadata/labels/team', value: 'web' },
    ]);
  });

  test('has health checks, metrics and a log', async () => {
    await webhook.post(path, request);
    for (const check of ['/healthz', '/readyz'])
      expect(await webhook.send(check)).toEqual({ status: 200, body: 'ok' });
    expect((await webhook.send('/metrics')).body).toMatch(
      /^one_pod_webhook_requests_total\{path="\/mutate\/add-team.example.com",result="patched"\} [1-9]/m,
    );
    await expect
      .poll(() => webhook.log.at(-1))
      .toMatchObject({ level: 'info', result: 'patched', uid: request.request.uid, name: 'nginx' });
  });

  test('only covers the namespace default, and says so at the start', async () => {
    expect(webhook.log[0].msg).toContain('only cover objects in the namespace default');
    const cluster = new Cluster();
    await cluster.kubectl('apply -f webhook.yaml', { files: { 'webhook.yaml': webhook.printed } });
    const teamIn = async (namespace: string) => {
      await cluster.kubectl(`run nginx --image nginx -n ${namespace}`);
      return cluster.pod(`${namespace}/nginx`)?.metadata.labels;
    };
    expect(await teamIn('default')).toEqual({ run: 'nginx', team: 'web' });
    expect(await teamIn('kube-public')).toEqual({ run: 'nginx' });
    expect(await teamIn('kube-system')).toEqual({ run: 'nginx' });
    expect(await teamIn('kube-node-lease')).toEqual({ run: 'nginx' });
  });

  test('rejects a body of more than 7 MiB', async () => {
    expect((await webhook.send(path, ' '.repeat(7 * 2 ** 20 + 1))).status).toBe(413);
  });

  test('survives random requests', async () => {
    expect(await sendRandomRequests(webhook, [path], request)).toEqual([200, 400, 404, 405, 415]);
    expect(await webhook.post(path, request)).toEqual(response);
    expect(webhook.log.slice(1).filter(({ msg }) => msg !== 'request' && msg !== 'listening')).toEqual([]);
  });
});

test.skipIf(process.platform === 'win32').each([
  ['Add_Team.ts', 'one-pod-add-team'],
  ['Add_Team.ts --name mine', 'one-pod-mine'],
])('when the server for %s stops, it prints the command that removes %s', async (args, name) => {
  const webhook = await startService(`webhook ${args}`, {
    'Add_Team.ts': readCellFile('gate/add-team.ts'),
  });
  await webhook.stop();
  const cluster = new Cluster();
  await cluster.kubectl('apply -f -', { stdin: webhook.printed });
  const { stdout, exitCode } = await cluster.kubectl(webhook.log.at(-1).command.replace('kubectl ', ''));
  expect([stdout, exitCode]).toEqual([expect.stringContaining(`"${name}" deleted`), 0]);
});

describe('a hook that misbehaves', () => {
  const source = `
    const review = async ({ name, userInfo }) => {
      if (name === 'throws') throw new Error('no database');
      if (name === 'returns nothing') return;
      if (name === 'misspells') return { allowed: true, patches: [] };
      if (name === 'never answers') await new Promise(() => {});
      if (name === 'exits') process.exit(3);
      while (name === 'loops');
      return { allowed: true, warnings: [JSON.stringify([name, userInfo.groups])], patch: [{ op: 'remove', path: '/a' }] };
    };
    export default [
      { name: 'fail.example.com', rules: [], review, sideEffects: 'Some', timeoutSeconds: 30 },
      { name: 'ignore.example.com', rules: [], review, failurePolicy: 'Ignore' },
      { name: 'quick.example.com', rules: [], review, timeoutSeconds: 1 },
    ];`;
  let webhook: RunningService;
  beforeAll(async () => {
    webhook = await startService('webhook hooks.ts --validating', { 'hooks.ts': source });
  });
  afterAll(() => webhook.stop());
  const ask = async (hook: string, request: object = {}) => {
    const review = {
      apiVersion: 'admission.k8s.io/v1',
      kind: 'AdmissionReview',
      request: { uid: 'u', ...request },
    };
    return (await webhook.post(`/validate/${hook}.example.com`, review)).response;
  };
  const failure = (message: string) => ({
    uid: 'u',
    allowed: false,
    status: { code: 500, message: expect.stringContaining(message) },
  });

  test('gets defaults for omitted request fields, and has its patch dropped if it’s validating', async () => {
    expect(await ask('fail')).toEqual({ uid: 'u', allowed: true, warnings: ['["",[]]'] });
  });

  test('gets a warning if it misspells a field of the response', async () => {
    expect(await ask('fail', { name: 'misspells' })).toEqual({
      uid: 'u',
      allowed: true,
      warnings: [expect.stringMatching(/^fail.example.com: .*“patches”.*Did you mean “patch”/)],
    });
  });

  test.each([
    ['throws', 'hooks.ts:3:36: Error: no database'],
    ['returns nothing', 'review returned undefined'],
  ])('is handled by its failurePolicy if it %s', async (name, message) => {
    expect(await ask('fail', { name })).toMatchObject(failure(message));
    expect(await ask('ignore', { name })).toMatchObject({
      allowed: true,
      warnings: [expect.stringContaining('ignored')],
    });
  });

  test.each([
    ['never answers', 'quick', 'within 800 ms'],
    ['loops', 'quick', 'within 800 ms'],
    ['exits', 'fail', 'exited with code 3'],
  ])('fails only the current request if it %s', async (name, hook, message) => {
    expect(await ask(hook, { name })).toMatchObject(failure(message));
    expect(await ask('fail')).toMatchObject({ allowed: true });
  });

  test("isn't called in a dry run if it has side effects", async () => {
    expect(await ask('fail', { dryRun: true })).toMatchObject({ allowed: false, status: { code: 400 } });
  });
});

test("--image prints manifests with all of the program's files, and a certificate for the Service", async () => {
  const files = {
    'hooks/My Hook.ts': '',
    'hooks/Add_Team.ts': "import './My Hook.ts'; import '../team.ts';",
    'team.ts': readCellFile('gate/add-team.ts'),
  };
  const { stdout } = await runOnePod(
    'webhook hooks/Add_Team.ts --image example.com/one-pod --all-namespaces',
    files,
  );
  const [, , secret, deployment, , , configuration] = objectsIn(stdout);
  const { containers, volumes } = deployment.spec.template.spec;
  expect(configuration.webhooks[0].namespaceSelector.matchExpressions).toMatchObject([
    { operator: 'NotIn', values: ['kube-system', 'kube-node-lease', 'one-pod-add-team'] },
  ]);
  expect(containers[0].args[1]).toBe('/app/program/hooks/Add_Team.ts');
  expect(volumes[0].configMap.items.map(({ path }: { path: string }) => path).sort()).toEqual(
    Object.keys(files).sort(),
  );
  const certificate = new X509Certificate(atob(secret.data['tls.crt']));
  const { service, caBundle } = configuration.webhooks[0].clientConfig;
  expect(certificate.checkHost(`${service.name}.${service.namespace}.svc`)).toBe(
    'add-team.one-pod-add-team.svc',
  );
  expect(certificate.verify(new X509Certificate(atob(caBundle)).publicKey)).toBe(true);
  expect(await new Cluster().kubectl('apply -f all.yaml', { files: { 'all.yaml': stdout } })).toMatchObject({
    exitCode: 0,
    stderr: '',
  });
});

describe('a hook that queries the simulated cluster', () => {
  const program = `import { Cluster } from '#engine';
    const review = async () => {
      try { await cluster.kubectl('get ingress'); } catch {}
      return { allowed: true };
    };
    const rules = [{ operations: ['CREATE'], resources: ['pods'] }];
    const cluster = new Cluster({ admission: { mutating: [{ name: 'add-team.example.com', rules, review }] } });`;

  test('is rejected at startup, if the program itself triggers it', async () => {
    const files = { 'hook.ts': `${program} await cluster.kubectl('run nginx --image nginx');` };
    const { stdout, stderr } = await runOnePod(
      'webhook hook.ts --image example.com/one-pod --all-namespaces',
      files,
    );
    expect([stdout, stderr]).toEqual(['', expect.stringContaining("calls cluster.kubectl('get ingress')")]);
  });

  test('fails when it gets a review, even if it catches the error', async () => {
    const webhook = await startService('webhook hook.ts', { 'hook.ts': program });
    const [{ path, request }] = exchanges;
    const answer = await webhook.post(path, request).finally(() => webhook.stop());
    expect(answer).toMatchObject({
      response: { allowed: false, status: { message: expect.stringContaining('simulated cluster') } },
    });
  });
});

test('a syntax error inside a callback is reported on its line', async () => {
  const { stderr } = await runOnePod('webhook hook.ts', {
    'hook.ts': '[].map(({ spec }) => {\n  spec spec;\n});',
  });
  expect(stderr).toMatch(/hook.ts:2:\d+: SyntaxError/);
});
