// @module-tag slow
/**
 * Tests our server with the real @kubernetes/client-node. Needs no Kubernetes binaries, so it runs in both
 * `npm test` and `npm run interop`.
 */
import { PassThrough } from 'node:stream';
import {
  CoreV1Api,
  Exec,
  KubeConfig,
  makeInformer,
  PortForward,
  type V1Status,
} from '@kubernetes/client-node';
import { expect, test } from 'vitest';
import { LONG_TIMEOUT, PODS, startTestServer } from './served.ts';

function captureOutput() {
  let text = '';
  const stream = new PassThrough().on('data', (bytes) => {
    text += bytes;
  });
  return { stream, shows: (part: string) => expect.poll(() => text, LONG_TIMEOUT).toContain(part) };
}

test('@kubernetes/client-node can create, watch, exec and port-forward through our API server', async () => {
  const config = new KubeConfig();
  config.loadFromFile((await startTestServer()).kubeconfig);
  const api = config.makeApiClient(CoreV1Api);
  const [namespace, name] = ['default', 'nginx'];
  const informer = makeInformer(config, PODS, () => api.listNamespacedPod({ namespace }));
  await informer.start();
  const body = { metadata: { name }, spec: { containers: [{ name, image: 'nginx' }] } };
  await api.createNamespacedPod({ namespace, body });
  await expect(api.createNamespacedPod({ namespace, body })).rejects.toMatchObject({ code: 409 });
  await expect.poll(() => informer.get(name, namespace)?.status?.phase, LONG_TIMEOUT).toBe('Running');
  await informer.stop();
  expect(await api.readNamespacedPodLog({ namespace, name })).toContain('ready for start up');

  const [keys, screen] = [new PassThrough(), captureOutput()];
  const ended = new Promise<V1Status>((resolve) => {
    void new Exec(config).exec(namespace, name, name, 'bash', screen.stream, null, keys, true, resolve);
  });
  await screen.shows('root@nginx:/# ');
  keys.write('wrong\x03hostnamx\x7fe\r');
  await screen.shows('nginx\r\nroot@nginx:/# ');
  keys.write('exit 7\r');
  expect((await ended).details?.causes).toEqual([{ reason: 'ExitCode', message: '7' }]);

  const [request, page, errors] = [new PassThrough(), captureOutput(), captureOutput()];
  await new PortForward(config).portForward(namespace, name, [80], page.stream, null, request);
  request.write('GET / HTTP/1.1\r\nHost: nginx\r\n\r\n');
  await page.shows('Welcome to nginx!');
  await new PortForward(config).portForward(
    namespace,
    name,
    [81],
    page.stream,
    errors.stream,
    new PassThrough(),
  );
  await errors.shows('connection refused');
});
