import { expect, test } from 'vitest';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/post.tsx';
import { draw, play, runText } from './play.ts';

const pods = '/api/v1/namespaces/default/pods';

test('kubectl run sends three requests with an empty discovery cache, and one with a full cache', async () => {
  const { facts, caption, at } = await play(closeUp);
  expect(
    facts.calls.map(({ isCached, requests }) => [isCached, ...requests.map(({ path }) => path)]),
  ).toEqual([
    [false, '/api', '/apis', pods],
    [true, pods],
  ]);
  expect(caption).toBe('Two requests filled the cache, so the second command needs only one.');
  expect(at('Again').text).toContain('pods → /api/v1');
  expect(at('Cache').text).toContain('GET /api 200 GET /apis 200');
  expect(at('Cache').text).not.toContain('POST');
  expect(at('Request').text).toContain(`POST ${pods}`);
});

test('a resource that isn’t in the cache makes kubectl repeat discovery', async () => {
  const { at, hint, isGoalMet } = await play(closeUp, { second: 'get pdos' }, 1);
  expect(at('Again').caption).toBe('The cache isn’t enough, so kubectl asks.');
  expect(at('Done').text).toContain('pdos → not found');
  expect(at('Done').caption).toBe('There’s still no “pdos,” so kubectl gives up.');
  expect([isGoalMet, hint]).toEqual([false, 'Both ask. What would spare the first?']);
});

test('apply reads the Pod, and creates it if it’s missing', async () => {
  const { facts } = await play(closeUp, { second: 'apply -f web.yaml' });
  expect(facts.calls[1]?.requests.slice(-2)).toMatchObject([
    { method: 'GET', path: `${pods}/web`, hasBody: false, status: 404 },
    { method: 'POST', path: pods, hasBody: true, status: 201 },
  ]);
});

test('repeating kubectl run fails, and repeating kubectl apply only reads', async () => {
  expect((await play(closeUp, { second: 'run nginx --image nginx' })).text).toContain('AlreadyExists');
  const { text, facts } = await play(closeUp, { first: 'apply -f web.yaml', second: 'apply -f web.yaml' });
  expect(text).toContain('GET …/web 404 POST …/pods 201');
  expect(facts.calls[1]?.outcome).toBe('unchanged');
  expect(facts.calls[1]?.requests.filter(({ hasBody }) => hasBody)).toEqual([]);
});

test('each request is attributed to the right kubectl command when two run concurrently', async () => {
  const run = await runText(`import { Cluster } from '#engine';
    const cluster = new Cluster();
    await Promise.all([cluster.kubectl('run nginx --image nginx'), cluster.kubectl('get nodes')]);`);
  expect(draw(closeUp, run).facts.calls.map(({ requests }) => requests.map(({ path }) => path))).toEqual([
    [pods],
    ['/api/v1/nodes'],
  ]);
});

test('if one apply’s list leaves out its OpenAPI requests, so does the other’s', async () => {
  const { facts } = await play(closeUp, { first: 'apply -f web.yaml', second: 'apply -f web.yaml' });
  expect(
    facts.calls.map(({ requests }) =>
      requests.map(({ method, path }) => `${method} ${path.split('/').at(-1)}`),
    ),
  ).toEqual([['GET api', 'GET apis', 'GET web', 'POST pods'], ['GET web']]);
});
