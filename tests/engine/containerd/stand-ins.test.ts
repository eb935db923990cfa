/** Tests aliases of known images, and unknown images, for which the engine runs a generic stand-in. */
import { beforeAll, expect, test } from 'vitest';
import { TestPrompt } from '../workstation/paste.ts';

const DIGEST = 'sha256:7c41e09b5d2a86f3c0be914d7a5f2368e1c90b4da7f5632e8b0c19d4a6f7e352';
const probe = (...command: string[]) => ({ readinessProbe: { exec: { command } } });
const READY = /1\/1 +Running +0 /;

const pods: readonly (readonly [name: string, container: object, status: RegExp])[] = [
  ['short', { image: 'docker.io/nginx', resources: { requests: { cpu: '10m' } } }, READY],
  ['flags', { image: 'example.com/shop', args: ['--port=80'] }, READY],
  ['verb', { image: 'example.com/shop', args: ['install', '--all'] }, READY],
  ['script', { image: 'example.com/shop', command: ['sh', '-c', 'exec shop --port 80'] }, READY],
  ['command', { image: 'example.com/shop', args: ['echo', 'hi'] }, /Completed/],
  ['tool', { image: 'example.com/shop', ...probe('/bin/shopctl', 'check') }, READY],
  ['tool-in-sh', { image: 'example.com/shop', ...probe('sh', '-c', 'shopctl check') }, READY],
  ['failing', { image: 'example.com/shop', ...probe('cat', '/tmp/ready') }, /0\/1 +Running/],
  ['lacking', { image: 'nginx', ...probe('shopctl') }, /0\/1 +Running/],
  ['mongo', { image: 'mongo', args: ['--bind_ip_all'], ...probe('mongosh', '--eval', '1') }, READY],
  ['redis', { image: 'redis', args: ['--port', '7000'], ...probe('redis-cli', '-p', '7000', 'ping') }, READY],
  ['pinned', { image: `example.com/shop@${DIGEST}` }, READY],
  ['mirror', { image: 'public.ecr.aws/docker/library/nginx:1.23' }, READY],
  ['echo', { image: 'hashicorp/http-echo', args: ['-listen=:80', '-text', 'hi'] }, READY],
];

const prompt = new TestPrompt();
let printed = '';

beforeAll(async () => {
  const items = pods.map(([name, container]) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { restartPolicy: 'OnFailure', containers: [{ name, ...container }] },
  }));
  prompt.files.write('pods.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  printed = await prompt.paste(
    'kubectl apply -f pods.json\nsleep 45\nkubectl run again --image example.com/shop:latest',
  );
});

test.each(pods)('the Pod "%s" has the expected status', async (name, _container, status) => {
  expect(await prompt.paste(`kubectl get pod ${name}`)).toMatch(status);
});

test('the prompt says once that an image is a stand-in', () => {
  expect(printed.match(/(?<=This page can't run )\S+(?=, so a stand-in)/g)).toEqual(['example.com/shop']);
});

test.each([
  ['exec mirror -- nginx -v', 'nginx version: nginx/1.23.4\n'],
  ['exec mirror -- printenv NGINX_VERSION', '1.23.4\n'],
  ['exec mirror -- curl -sI localhost', 'Server: nginx/1.23.4\r\n'],
  ['kubectl port-forward echo 8080:80; curl -s localhost:8080', 'hi\n'],
  ['exec tool -- shopctl', "shopctl may be in this image, but it doesn't run on this page."],
  ['exec redis -- redis-server --version', "this page doesn't know the version"],
  ['get pod pinned -o jsonpath={..imageID}', `example.com/shop@${DIGEST}`],
])('the output of `%s` contains %j', async (line, text) => {
  expect(await prompt.paste(line)).toContain(text);
});
