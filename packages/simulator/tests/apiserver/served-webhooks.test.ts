// @module-tag slow
/** Tests admission webhooks that the engine calls over real HTTP, on local servers. */
import type { ServerResponse } from 'node:http';
import { expect, test } from 'vitest';
import { Cluster, host, type MutatingWebhook } from '../../src/index.ts';
import { type ReceivedRequest, withServer } from '../local-server.ts';

const rules = [{ operations: ['CREATE'], resources: ['pods'] }] as const;
const hook = (url: string, more: Partial<MutatingWebhook> = {}): MutatingWebhook => ({
  name: 'add-team.example.com',
  clientConfig: { url },
  rules,
  ...more,
});
const patchOf = (operations: object[]) => ({
  patchType: 'JSONPatch',
  patch: btoa(JSON.stringify(operations)),
});
const answer = ({ body }: ReceivedRequest, response: object) => ({
  kind: 'AdmissionReview',
  apiVersion: 'admission.k8s.io/v1',
  response: { uid: body.request.uid, allowed: true, ...response },
});
const addTeam = (asked: ReceivedRequest) =>
  answer(asked, patchOf([{ op: 'add', path: '/metadata/labels/team', value: 'web' }]));
const run = (cluster: Cluster) => cluster.kubectl('run nginx --image nginx');

test('the API server posts the AdmissionReview, and applies the patch', async () => {
  await withServer(addTeam, async (url, asked) => {
    const cluster = new Cluster({ admission: { mutating: [hook(`${url}/pods?a=b`)] } });
    expect((await run(cluster)).stdout).toBe('pod/nginx created\n');
    const pod = await cluster.kubectl('get pod nginx -o jsonpath={.metadata.labels}');
    expect(JSON.parse(pod.stdout)).toEqual({ run: 'nginx', team: 'web' });
    expect(asked).toHaveLength(1);
    const [{ path, headers, body }] = asked as [ReceivedRequest];
    expect(path).toBe('/pods?a=b&timeout=10s');
    expect(headers['content-type']).toBe('application/json');
    expect(Object.keys(body)).toEqual(['kind', 'apiVersion', 'request']);
    expect(Object.keys(body.request)).toEqual([
      ...['uid', 'kind', 'resource', 'requestKind', 'requestResource', 'name', 'namespace', 'operation'],
      ...['userInfo', 'object', 'oldObject', 'dryRun', 'options'],
    ]);
    expect(body.request).toMatchObject({ name: 'nginx', object: { kind: 'Pod' }, oldObject: null });
    expect(cluster.trace.ofKind('hook.answered')[0]?.data).toMatchObject({
      hook: 'add-team.example.com',
      status: 200,
      body: { response: { allowed: true } },
    });
  });
});

test('the trace is the same however long the webhook’s server takes', async () => {
  const texts: string[] = [];
  for (const ms of [0, 60]) {
    const slow = async (asked: ReceivedRequest) => {
      await new Promise((resolve) => setTimeout(resolve, ms));
      return addTeam(asked);
    };
    await withServer(slow, async (url) => {
      const cluster = new Cluster({ admission: { mutating: [hook(url)] } });
      await run(cluster);
      await cluster.until({ pod: 'nginx', phase: 'Running' });
      texts.push(String(cluster.trace).replaceAll(url, 'URL'));
    });
  }
  expect(texts[1]).toBe(texts[0]);
});

test('a webhook only receives requests that match its rules and objectSelector', async () => {
  await withServer(addTeam, async (url, asked) => {
    const objectSelector = { matchLabels: { team: 'none' } };
    const cluster = new Cluster({ admission: { mutating: [hook(url, { objectSelector })] } });
    await run(cluster);
    await cluster.kubectl('create configmap settings');
    expect(asked).toHaveLength(0);
    await cluster.kubectl('run other --image nginx --labels team=none');
    expect(asked).toHaveLength(1);
  });
});

test('a webhook can query the cluster before it responds', async () => {
  let cluster: Cluster | undefined;
  const count = async (asked: ReceivedRequest) => {
    const { stdout } = (await cluster?.kubectl('get nodes -o name')) ?? { stdout: '' };
    const message = `there are ${stdout.trim().split('\n').length} nodes`;
    return answer(asked, { allowed: false, status: { message } });
  };
  await withServer(count, async (url) => {
    cluster = new Cluster({ admission: { validating: [hook(url)] } });
    expect((await run(cluster)).stderr).toContain('denied the request: there are 4 nodes');
  });
});

test.each([
  ['nothing listens', 'refused', 'dial tcp 127.0.0.1:PORT: connect: connection refused'],
  ['the connection breaks', 'closed', 'EOF'],
  ['the answer is late', 'late', 'context deadline exceeded'],
])('a webhook’s failurePolicy decides the outcome if %s', async (_what, kind, message) => {
  const fail = (_asked: ReceivedRequest, response: ServerResponse) => {
    if (kind === 'closed') response.destroy();
  };
  let closed = '';
  if (kind === 'refused') await withServer(fail, async (url) => void (closed = url));
  await withServer(fail, async (open) => {
    const url = closed || open;
    const make = (failurePolicy: 'Fail' | 'Ignore') =>
      new Cluster({ admission: { mutating: [hook(url, { failurePolicy, timeoutSeconds: 1 })] } });
    const { stderr } = await run(make('Fail'));
    const port = url.split(':').at(-1) ?? '';
    expect(stderr.replaceAll(port, 'PORT')).toContain(
      `failed calling webhook "add-team.example.com": failed to call webhook: Post "http://127.0.0.1:PORT/?timeout=1s": ${message}`,
    );
    const ignored = make('Ignore');
    expect((await run(ignored)).stdout).toBe('pod/nginx created\n');
    const [created] = ignored.trace.ofKind('response.sent').slice(-1);
    expect(created && created.at >= 1_000_000).toBe(kind === 'late');
  });
});

test.each([
  [{ uid: 'another' }, 'expected response.uid='],
  [{ patch: 'W10=' }, 'webhook returned response.patch but not response.patchType'],
  [
    { patchType: 'JSONPatch', patch: 'e30=' },
    'cannot unmarshal object into Go value of type jsonpatch.Patch',
  ],
])('a webhook response with %j fails the request', async (response, message) => {
  await withServer(
    (asked) => answer(asked, response),
    async (url) => {
      const { stderr } = await run(new Cluster({ admission: { mutating: [hook(url)] } }));
      expect(stderr).toContain(message);
    },
  );
});

test.each([
  [500, 'an error on the server ("no database") has prevented the request from succeeding'],
  [403, 'no database'],
  [404, 'the server could not find the requested resource'],
  [410, 'the server responded with the status code 410 but did not return more information'],
  [415, 'no database'],
])('a webhook’s HTTP error %i gets the same message as in Kubernetes', async (status, message) => {
  const fail = (_asked: ReceivedRequest, response: ServerResponse) =>
    void response.writeHead(status).end('no database');
  await withServer(fail, async (url) => {
    const { stderr } = await run(new Cluster({ admission: { mutating: [hook(url)] } }));
    expect(stderr).toContain(`failed to call webhook: ${message}`);
  });
});

const sent: string[] = [];
const noteUrl = async ({ url }: { url: string }) => {
  sent.push(url);
  return { failure: 'refused' };
};

test.each([
  ['http://localhost:9443', null, 'this program runs without a network'],
  ['localhost:9443', noteUrl, "isn't on this machine. Start the server here, and use http://localhost."],
  ['http://another.test', noteUrl, "http://another.test/?timeout=10s isn't on this machine"],
])('the unusable webhook URL %s gets an explanation, and nothing is sent', async (url, send, message) => {
  const { send: before, readerError } = host;
  const errors: unknown[] = [];
  Object.assign(host, { send, readerError: (_name: string, error: unknown) => errors.push(error) });
  try {
    const { stderr } = await run(new Cluster({ admission: { mutating: [hook(url)] } }));
    expect(stderr).toContain('connection refused');
    expect(String(errors[0])).toContain(message);
    expect(sent).toEqual([]);
  } finally {
    Object.assign(host, { send: before, readerError });
  }
});
