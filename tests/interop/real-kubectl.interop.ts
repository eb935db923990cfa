import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  kubectl,
  skipUnlessInstalled,
  start,
} from '@one-pod/simulator/internal/tests/interop/real-programs.ts';
import { expect, onTestFinished, test } from 'vitest';
import { startRecordedServer } from './recorder.ts';

const settings = (data: object, more = {}) => ({
  input: JSON.stringify({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'settings' },
    data,
    ...more,
  }),
});

test('the real kubectl can apply, edit, inspect and delete objects on our API server', async (context) => {
  skipUnlessInstalled(context, 'kubectl');
  const run = kubectl.bind(null, (await startRecordedServer('kubectl-objects')).kubeconfig);
  expect(await run('version')).toContain('Server Version: v1.36.4');
  expect(await run('get nodes')).toMatch(/node-1 +Ready +<none> +\d+s/);
  expect(await run('explain pod.spec.nodeName')).toContain('in which node this pod is scheduled');
  expect(await run('explain job.spec --output=plaintext-openapiv2')).toContain('backoffLimit');

  expect(await run('apply -f -', settings({ color: 'red' }))).toBe('configmap/settings created\n');
  await expect(run('diff -f -', settings({ color: 'blue' }))).rejects.toThrow(
    '-  color: red\n+  color: blue',
  );
  expect(await run('apply -f -', settings({ color: 'blue' }))).toBe('configmap/settings configured\n');
  await expect(run('create -f -', settings({}, { date: {} }))).rejects.toThrow('unknown field "date"');
  await run('edit configmap settings', { env: { KUBE_EDITOR: 'sed -i.bak s/blue/green/' } });
  const serverSide = 'apply --server-side --field-manager=test -f -';
  await expect(run(serverSide, settings({ color: 'pink' }))).rejects.toThrow('conflict with "kubectl-edit"');
  await run(serverSide, settings({ color: 'green', size: 'large' }));
  await run('label configmap settings team=web');
  expect(await run('get configmaps -l team=web -o jsonpath={..data}')).toBe(
    '{"color":"green","size":"large"}',
  );

  await run('create deployment web --image=nginx');
  await run('scale deployment web --replicas=2');
  await run('expose deployment web --port=80');
  expect(await run('rollout status deployment web')).toContain('successfully rolled out');
  expect(await run('describe deployment web')).toContain('2 available');
  expect(await run('events --for deployment/web')).toContain('ScalingReplicaSet');
  await run('delete deployment web');

  await expect(run('get pods --as=jane')).rejects.toThrow('User "jane" cannot list resource "pods"');
  await run('create rolebinding jane --clusterrole=view --user=jane');
  expect(await run('auth can-i list pods --as=jane')).toBe('yes\n');
});

test('the real kubectl can run logs, exec, port-forward, cp and attach on our API server', async (context) => {
  skipUnlessInstalled(context, 'kubectl');
  const { kubeconfig, folder } = await startRecordedServer('kubectl-containers');
  const run = kubectl.bind(null, kubeconfig);
  const inBackground = (line: string, env = {}) => {
    const program = start('kubectl', [`--kubeconfig=${kubeconfig}`, ...line.split(' ')], {
      HOME: folder,
      ...env,
    });
    onTestFinished(async () => void (await program.stop()));
    return program;
  };
  expect(await run('run nginx --image nginx')).toBe('pod/nginx created\n');
  await run('run shell --image=busybox --stdin --attach=false --restart=Never');
  await run('wait --for=condition=Ready pod/nginx pod/shell');
  await expect(run(['exec', 'nginx', '--', 'sh', '-c', 'exit 3'])).rejects.toThrow('ended with 3');
  expect(await run('logs nginx')).toContain('ready for start up');
  const log = inBackground('logs -f nginx');
  await log.waitForOutput(/ready for start up/);

  // Without WebSockets, kubectl uses SPDY.
  for (const webSockets of ['true', 'false']) {
    const env = {
      KUBECTL_REMOTE_COMMAND_WEBSOCKETS: webSockets,
      KUBECTL_PORT_FORWARD_WEBSOCKETS: webSockets,
    };
    const input = `héllo ${webSockets}\n`;
    expect(await run('exec -i nginx -- cat', { input, env })).toBe(input);
    const [address] = await inBackground('port-forward nginx :80', env).waitForOutput(/127\.0\.0\.1:\d+/);
    expect(await (await fetch(`http://${address}/`)).text()).toContain('Welcome to nginx!');
  }
  await log.waitForOutput(/"GET \/ HTTP\/1.1" 200/);

  writeFileSync(join(folder, 'there.txt'), 'copied text ✓\n');
  await run('cp there.txt nginx:/tmp/file.txt', { cwd: folder });
  await run('cp nginx:tmp/file.txt back.txt', { cwd: folder });
  expect(readFileSync(join(folder, 'back.txt'), 'utf8')).toBe('copied text ✓\n');
  expect(await run('attach -i shell', { input: 'echo answer $((6 * 7))\n' })).toContain('answer 42');
});
