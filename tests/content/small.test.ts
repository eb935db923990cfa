/** The small control plane: what its chapter says about it, what our kubectl gets from it, and its download. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { apiServer } from '../../content/cells/small/api-server.ts';
import { Store } from '../../content/cells/small/store.ts';
import { readCardText } from '../../src/build/book/card-files.ts';
import { withEdits } from '../../src/build/book/placed-cells.ts';
import { readText } from '../../src/build/book/read-text.ts';
import { smallFiles } from '../../src/build/book/small.ts';
import { runAtBuild } from '../../src/build/prerender/prerender.ts';
import { withFile } from '../../src/runtime/card-text.ts';
import { runToEnd } from '../interop/real-programs.ts';
import { serveDownload } from './small-download.ts';

const chapter = readText('content/chapters/8-small.mdx');
const files = smallFiles();

test('the title has the number of lines', () => {
  const lines = Object.values(files).join('\n').split('\n').length;
  expect(/^title: .*/m.exec(chapter)?.[0]).toBe(`title: A control plane in ${lines} lines`);
});

test('the chapter shows each file once, with no lines folded away', () => {
  const shown = [...chapter.matchAll(/<(?:Cell file="small\/|SmallFile name=")([^"]+)"/g)];
  expect(shown.map(([, name]) => name).sort()).toEqual(Object.keys(files));
  expect(chapter).not.toMatch(/\blines=/);
});

test('the parts only import each other, and use no timers', () => {
  const { 'serve.ts': _, ...parts } = files;
  const code = Object.values(parts).join('\n');
  expect(code.match(/from '(?!\.\/[\w-]+\.ts').*/g)).toBeNull();
  expect(code).not.toMatch(/setTimeout|setInterval|Date\b/);
  for (const name of ['scheduler.ts', 'kubelet.ts'])
    expect(files[name]).not.toMatch(/from '\.\/(?!client|objects)/);
});

const ALL = ['start scheduler', 'start kubelet node-1', 'start kubelet node-2'];
const RUN = 'kubectl run nginx --image nginx';

/** What a card prints for these commands, with single spaces. */
async function printed(
  commands: readonly string[],
  part = 'kubelet',
  edit?: [string, string],
): Promise<string> {
  const file = `small/${part}.ts`;
  const yaml = commands.map((command) => `- ${command}`).join('\n');
  const text = withFile(withEdits(file, readCardText(file), edit ? [edit] : []), 'commands.yaml', yaml);
  const { outputs } = await runAtBuild(`content/cells/${file}`, { text });
  return outputs
    .map((output) => ('text' in output ? output.text : output.error.message))
    .join('\n')
    .replace(/ +/g, ' ');
}

describe('our kubectl', () => {
  test('runs, gets, watches, describes and deletes nginx', async () => {
    const verbs = ['get po', 'get pods -w', 'describe pod nginx', 'delete pod nginx', 'get pods'];
    const output = await printed([...ALL, RUN, ...verbs.map((verb) => `kubectl ${verb}`), 'draw nginx']);
    expect(output).toContain('pod/nginx created\n$ kubectl get po\nNAME STATUS NODE\nnginx Running node-1\n');
    expect(output).toContain('-w\nNAME STATUS NODE\nnginx Running node-1\n');
    expect(output).toMatch(/Node: node-1.*Status: Running/s);
    expect(output).toMatch(/pod "nginx" deleted.*No resources found/s);
    expect(output.split('\n').slice(-4)).toEqual([
      'kubectl wrote name: nginx, image: nginx, phase: Pending',
      'scheduler wrote nodeName: node-1',
      'kubelet node-1 wrote phase: Running',
      'kubectl wrote (deleted)',
    ]);
  });

  test('a Pod waits for a node, and then for room', { tags: ['slow'] }, async () => {
    const runs = ['a', 'b', 'c', 'd'].map((name) => `kubectl run ${name} --image nginx`);
    const look = 'kubectl get pod d --no-headers';
    const commands = ['start scheduler', ...runs, 'start kubelet big', look, 'kubectl delete pod a', look];
    expect((await printed(commands)).match(/^d .*/gm)).toEqual(['d Pending <none>', 'd Running big']);
  });
});

describe('a mistake names its line', { tags: ['slow'] }, () => {
  test.each([
    ['store', 'this.#log.push(change);'],
    ['registry', 'mutate(sent);'],
    ['admission', "pod.metadata.namespace = 'default';"],
    ['scheduler', 'if (!best) return;'],
    ['kubelet', '// A real kubelet would start the containers here.'],
  ])('an exception in %s.ts', async (part, code) => {
    const line = (files[`${part}.ts`] ?? '').split('\n').findIndex((each) => each.includes(code)) + 1;
    await expect(printed([...ALL, RUN], part, [code, "throw new Error('Oops');"])).rejects.toThrow(
      new RegExp(`small/${part}.ts:${line}:\\d+ Error: Oops`),
    );
  });

  test('a command that does not exist', async () => {
    await expect(printed([RUN, 'start etcd'])).rejects.toThrow(/^commands.yaml:2:1 .*start scheduler/);
  });

  test('a kubelet that answers its own writes is stopped', async () => {
    const edit: [string, string] = ["if (pod.status?.phase !== 'Pending') return;", ''];
    await expect(printed([...ALL, RUN], 'kubelet', edit)).rejects.toThrow(/Stopped after \d+ requests/);
  });
});

describe('the API server', () => {
  const PODS = '/api/v1/namespaces/default/pods';
  const pod = (name: string) => ({
    kind: 'Pod',
    metadata: { name },
    spec: { containers: [{ image: 'nginx' }] },
  });
  const start = () => {
    const store = new Store();
    const server = apiServer(store);
    const send = (method: string, path: string, object?: object): Promise<Response> =>
      server(
        new Request(`http://127.0.0.1${path}`, {
          method,
          headers: { 'Content-Type': 'application/json' },
          body: object ? JSON.stringify(object) : null,
        }),
      );
    return { store, send };
  };

  test.each<[string, string, object | undefined, number, string]>([
    ['GET', '/openapi/v2', undefined, 400, "doesn't support /openapi/v2"],
    ['GET', '/api/v1/namespaces/other/pods', undefined, 400, "doesn't support"],
    ['GET', `${PODS}/a/log`, undefined, 400, "doesn't support GET"],
    ['GET', `${PODS}?labelSelector=a`, undefined, 400, "doesn't support labelSelector"],
    ['GET', `${PODS}?fieldSelector=spec.nodeName!=a`, undefined, 400, "doesn't support the selector"],
    ['PATCH', `${PODS}/a`, {}, 400, "doesn't support PATCH"],
    ['POST', `${PODS}?dryRun=All`, pod('b'), 400, "doesn't support dry runs"],
    ['DELETE', `${PODS}/a`, { dryRun: ['All'] }, 400, "doesn't support dry runs"],
    ['POST', PODS, {}, 400, 'invalid kind or name'],
    ['POST', PODS, pod('b/c'), 400, 'invalid kind or name'],
    ['PUT', `${PODS}/a`, pod('b'), 400, 'invalid kind or name'],
    ['POST', PODS, { ...pod('b'), spec: {} }, 400, 'needs an image'],
    ['POST', PODS, pod('a'), 409, 'pods/a exists'],
    ['PUT', `${PODS}/b`, pod('b'), 404, 'pods/b not found'],
  ])('%s %s %j gets a Status, and writes nothing', async (method, path, object, code, words) => {
    const { store, send } = start();
    await send('POST', PODS, pod('a'));
    const response = await send(method, path, object);
    expect(response.status).toBe(code);
    expect(await response.json()).toMatchObject({
      kind: 'Status',
      code,
      message: expect.stringContaining(words),
    });
    expect(store.revision).toBe(1);
  });

  test("a node's watch sees a Pod from its one binding to its deletion", async () => {
    const { send } = start();
    for (const name of ['a', 'b']) await send('POST', PODS, pod(name));
    await send('POST', `${PODS}/a/binding`, { target: { name: 'n' } });
    expect((await send('POST', `${PODS}/a/binding`, { target: { name: 'm' } })).status).toBe(409);
    await send('PUT', `${PODS}/a/status`, await (await send('GET', `${PODS}/a`)).json());
    await send('DELETE', `${PODS}/a`);
    const watch = await send('GET', `${PODS}?watch=true&resourceVersion=1&fieldSelector=spec.nodeName=n`);
    const reader = watch.body?.pipeThrough(new TextDecoderStream()).getReader();
    for (const type of ['ADDED', 'MODIFIED', 'DELETED'])
      expect(JSON.parse((await reader?.read())?.value ?? '')).toMatchObject({ type, object: pod('a') });
    await reader?.cancel();
  });
});

test('the download runs with plain Node.js, and our kubectl runs nginx on it', {
  tags: ['slow'],
}, async () => {
  const { url, stop } = await serveDownload();
  onTestFinished(stop);
  const kubectl = (line: string) =>
    runToEnd(process.execPath, ['src/runtime/bridge/kubectl.ts', `--server=${url}`, ...line.split(' ')]);
  expect(await kubectl('run nginx --image nginx')).toMatchObject({ stdout: 'pod/nginx created\n' });
  const waited = await kubectl('wait pod/nginx --for jsonpath={.status.phase}=Running');
  expect(waited).toMatchObject({ stdout: 'pod/nginx condition met\n' });
});
