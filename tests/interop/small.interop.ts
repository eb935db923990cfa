/** The small control plane with the real kubectl, and its scheduler with the real API server. */
import { expect, onTestFinished, test } from 'vitest';
import { Client } from '../../content/cells/small/client.ts';
import { scheduler } from '../../content/cells/small/scheduler.ts';
import { serveDownload } from '../content/small-download.ts';
import { realCluster } from './real-cluster.ts';
import { kubectl, needs, start } from './real-programs.ts';

test('the real kubectl → the small control plane', async (context) => {
  needs(context, 'kubectl');
  const { kubeconfig, stop } = await serveDownload();
  onTestFinished(stop);
  const run = (line: string): Promise<string> => kubectl(kubeconfig, line);
  expect(await run('run first --image nginx')).toBe('pod/first created\n');
  const watch = start('kubectl', [
    `--kubeconfig=${kubeconfig}`,
    `--cache-dir=${kubeconfig}.cache`,
    'get',
    'pods',
    '-w',
  ]);
  onTestFinished(async () => void (await watch.stop()));
  await watch.printed(/first +Running +node-1/);

  expect(await run('run nginx --image nginx')).toBe('pod/nginx created\n');
  await watch.printed(/nginx +Pending +<none>\nnginx +Pending +node-2\nnginx +Running +node-2\n/);
  expect(await run('get po nginx')).toMatch(/^NAME +STATUS +NODE\nnginx +Running +node-2\n$/);
  expect(await run('get nodes')).toBe('NAME\nnode-1\nnode-2\n');
  expect(await run('describe pod nginx')).toMatch(/Node: +node-2.*team=web.*Status: +Running/s);
  await expect(run('run miner --image busybox --labels team=crypto')).rejects.toThrow('no team "crypto"');
  await expect(run('label pod nginx a=b')).rejects.toThrow("doesn't support PATCH");
  await expect(run('logs nginx')).rejects.toThrow("doesn't support GET");
  expect(await run('delete pod nginx')).toContain('pod "nginx" deleted');
  await expect(run('get pod nginx')).rejects.toThrow('(NotFound)');
});

test('the small scheduler → the real API server', async (context) => {
  const cluster = await realCluster(context, [{ name: 'node-1' }, { name: 'node-2' }]);
  const proxy = start('kubectl', [
    `--kubeconfig=${cluster.kubeconfig}`,
    'proxy',
    '--address=127.0.0.1',
    '--port=0',
  ]);
  const [, address] = await proxy.printed(/Starting to serve on (\S+)\n/);
  const errors: unknown[] = [];
  const running = scheduler(new Client(`http://${address}`, fetch)).catch((error) => errors.push(error));
  onTestFinished(async () => void (await Promise.all([proxy.stop(), running])));
  const bound = (pod: string, node: string) =>
    cluster.kubectl(`wait pod/${pod} --for jsonpath={.spec.nodeName}=${node}`);

  await cluster.kubectl('run nginx --image nginx');
  await bound('nginx', 'node-1');
  await cluster.kubectl('run second --image nginx');
  await bound('second', 'node-2');
  await cluster.kubectl('run picky --image nginx --overrides {"spec":{"nodeSelector":{"disk":"ssd"}}}');
  await cluster.kubectl('label node node-2 disk=ssd');
  await bound('picky', 'node-2');
  expect(errors).toEqual([]);
});
