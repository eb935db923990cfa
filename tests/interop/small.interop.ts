/**
 * Tests the compact control plane, a minimal Kubernetes that readers can download, with the real kubectl and
 * Docker. Also tests its scheduler with the real API server.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  kubectl,
  runToEnd,
  skipUnlessInstalled,
  start,
} from '@one-pod/simulator/internal/tests/interop/real-programs.ts';
import { expect, onTestFinished, test } from 'vitest';
import { Client } from '../../src/compact/client.ts';
import { scheduler } from '../../src/compact/scheduler.ts';
import { serveDownload } from '../content/small-download.ts';
import { followLastPage } from '../content/small-last-page.ts';
import { startRealCluster } from './real-cluster.ts';

test("the real kubectl's common commands work on the compact control plane", async (context) => {
  skipUnlessInstalled(context, 'kubectl');
  const { kubeconfig, folder } = await serveDownload();
  const run = (line: string, env = {}): Promise<string> => kubectl(kubeconfig, line, { cwd: folder, env });
  const edit = (file: string, from: string, to: string): void =>
    writeFileSync(join(folder, file), readFileSync(join(folder, file), 'utf8').replace(from, to));
  expect(await run('run first --image nginx')).toBe('pod/first created\n');
  const watch = start('kubectl', [
    `--kubeconfig=${kubeconfig}`,
    `--cache-dir=${kubeconfig}.cache`,
    'get',
    'pods',
    '-w',
  ]);
  onTestFinished(async () => void (await watch.stop()));
  await watch.waitForOutput(/first +Running +node-1/);

  expect(await run('run nginx --image nginx')).toBe('pod/nginx created\n');
  await watch.waitForOutput(/nginx +Pending +<none>\nnginx +Pending +node-2\nnginx +Running +node-2\n/);
  expect(await run('wait pod/nginx --for=condition=Ready')).toBe('pod/nginx condition met\n');
  expect(await run('get nodes')).toBe('NAME     STATUS\nnode-1   Ready\nnode-2   Ready\n');
  expect(await run('describe node node-2')).toMatch(/1 in total.*nginx/s);
  expect(await run('version')).toContain('Server Version: v1.36');
  expect(await run('describe pod nginx')).toMatch(/Node: +node-2.*team=web.*Status: +Running/s);
  expect(await run('label pod nginx a=b')).toBe('pod/nginx labeled\n');
  expect(await run('edit pod nginx', { KUBE_EDITOR: 'sed -i.old s/web/data/' })).toContain('edited');
  writeFileSync(join(folder, 'pod.yaml'), await run('run nginx --image httpd --dry-run=client -o yaml'));
  expect(await run('replace -f pod.yaml')).toBe('pod/nginx replaced\n');
  expect(await run('get po nginx')).toMatch(/^NAME +STATUS +NODE\nnginx +Running +node-2\n$/);

  expect(await run('apply -f web.yaml')).toBe('replicaset.apps/web created\n');
  await watch.waitForOutput(/web-2 +Running/);
  edit('web.yaml', 'image: nginx', 'image: httpd');
  expect(await run('apply -f web.yaml')).toBe('replicaset.apps/web configured\n');
  expect(await run('scale replicaset web --replicas 3')).toBe('replicaset.apps/web scaled\n');
  await watch.waitForOutput(/web-3 +Running/);
  expect(await run('get pods -l app=web -o jsonpath={..image}')).toBe('nginx nginx httpd');
  expect(await run('describe rs web')).toMatch(/3 desired/);
  expect(await run('get all')).toMatch(/pod\/nginx.*replicaset.apps\/web/s);
  expect(await run('set image rs/web nginx=redis')).toContain('image updated');
  expect(await run('cordon node-1')).toBe('node/node-1 cordoned\n');
  expect(await run('delete node node-1')).toContain('deleted');
  await expect(run('apply --server-side -f web.yaml')).rejects.toThrow('Add --server-side=false');
  // `--context small` must fail with the reader's usual kubeconfig, which a renamed copy stands in for.
  const usual = join(folder, 'usual.yaml');
  writeFileSync(usual, readFileSync(kubeconfig, 'utf8').replaceAll('small', 'usual'));
  await expect(kubectl(usual, '--context small get pods')).rejects.toThrow('context was not found');

  await expect(run('run miner --image busybox --labels team=crypto')).rejects.toThrow('no team "crypto"');
  await expect(run('run . --image nginx')).rejects.toThrow("isn't a valid name");
  for (const line of ['logs nginx', 'run sh -it --image busybox', 'create deployment web --image nginx'])
    await expect(run(line)).rejects.toThrow("doesn't support");
  expect(await run('delete pod nginx')).toContain('pod "nginx" deleted');
  await expect(run('get pod nginx')).rejects.toThrow('(NotFound)');
});

test('the compact control plane runs nginx in a real Docker, and removes its containers on exit', async (context) => {
  skipUnlessInstalled(context, 'kubectl', 'docker');
  const docker = (...args: string[]) => runToEnd('docker', args);
  if ((await docker('image', 'inspect', 'nginx')).exitCode !== 0)
    context.skip('Start Docker, and pull or import an image called nginx. This test pulls nothing.');
  const { kubeconfig, url, server, folder } = await serveDownload({ flags: ['--docker'] });
  const filteredPs = `ps --filter=label=one-pod.server=${new URL(url).port}`;
  const filteredDocker = async (line: string): Promise<string> =>
    (await docker(...line.replace(/^ps/, filteredPs).split(' '))).stdout.trim();
  await followLastPage({
    // To fail without contacting a registry, use an image name that looks like an ID, which Docker rejects.
    kubectl: (line) => kubectl(kubeconfig, line.replace('nginx:typo', 'a'.repeat(64)), { cwd: folder }),
    docker: filteredDocker,
    open: async (address) => expect(await (await fetch(address)).text()).toContain('Welcome to nginx!'),
  });
  await server.stop('SIGINT');
  expect(await filteredDocker('ps -aq')).toBe('');
});

test("the compact control plane's scheduler binds Pods on the real API server", async (context) => {
  const cluster = await startRealCluster(context, [{ name: 'node-1' }, { name: 'node-2' }]);
  const proxy = start('kubectl', [
    `--kubeconfig=${cluster.kubeconfig}`,
    'proxy',
    '--address=127.0.0.1',
    '--port=0',
  ]);
  const [, address] = await proxy.waitForOutput(/Starting to serve on (\S+)\n/);
  const errors: unknown[] = [];
  const running = scheduler(new Client(`http://${address}`, fetch)).catch((error) => errors.push(error));
  onTestFinished(async () => void (await Promise.all([proxy.stop(), running])));
  const waitUntilBound = (pod: string, node: string) =>
    cluster.kubectl(`wait pod/${pod} --for jsonpath={.spec.nodeName}=${node}`);

  await cluster.kubectl('run nginx --image nginx');
  await waitUntilBound('nginx', 'node-1');
  await cluster.kubectl('run second --image nginx');
  await waitUntilBound('second', 'node-2');
  await cluster.kubectl('run picky --image nginx --overrides {"spec":{"nodeSelector":{"disk":"ssd"}}}');
  await cluster.kubectl('label node node-2 disk=ssd');
  await waitUntilBound('picky', 'node-2');
  expect(errors).toEqual([]);
});
