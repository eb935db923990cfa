/** Runs the real scheduler and controllers against our API server, with their usual permissions. */

import type { ServerAddress } from '@one-pod/simulator/internal/tests/interop/client.ts';
import { kubeconfigFor } from '@one-pod/simulator/internal/tests/interop/real-api-server.ts';
import {
  kubectl,
  skipUnlessInstalled,
  start,
} from '@one-pod/simulator/internal/tests/interop/real-programs.ts';
import { expect, onTestFinished, test } from 'vitest';
import { startRecordedServer } from './recorder.ts';

/** Flags for a longer leader election lease, because the default one can expire on a busy machine. */
const LONG_LEASE = [
  '--leader-elect-lease-duration=120s',
  '--leader-elect-renew-deadline=100s',
  '--leader-elect-retry-period=20s',
];
const WATCH_ERRORS = /^.*(?:failed to watch|unable to decode|unexpected watch event|falling back).*$/gim;

async function startComponent(name: string, server: ServerAddress, ...flags: string[]) {
  const kubeconfig = await kubeconfigFor(server, `system:${name}`);
  const program = start(name, [`--kubeconfig=${kubeconfig}`, '--secure-port=0', ...LONG_LEASE, ...flags]);
  onTestFinished(async ({ task }) => {
    await program.stop();
    if (task.result?.state === 'fail')
      console.error(
        program
          .output()
          .match(/^[EW].*/gm)
          ?.slice(-20)
          .join('\n'),
      );
  });
  await program.waitForOutput(/successfully acquired lease/i);
  return program;
}

test('the real kube-scheduler schedules Pods on our API server', async (context) => {
  skipUnlessInstalled(context, 'kubectl', 'kube-scheduler');
  const server = await startRecordedServer('kube-scheduler', ['--without=scheduler']);
  const run = kubectl.bind(null, server.kubeconfig);
  await run('run nginx --image nginx');
  expect(await run('get pod nginx -o jsonpath={.spec.nodeName}')).toBe('');
  const scheduler = await startComponent('kube-scheduler', server);
  await run('run picky --image nginx --overrides={"spec":{"nodeSelector":{"disk":"ssd"}}}');
  await run('wait --for=condition=Ready pod/nginx --timeout=2m');
  await run('wait --for=condition=PodScheduled=false pod/picky');
  expect(await run('events')).toContain('Successfully assigned default/nginx to node-1');
  await expect.poll(() => run('events')).toContain("3 node(s) didn't match Pod's node affinity/selector");
  expect(scheduler.output().match(WATCH_ERRORS)).toBeNull();
});

test('the real kube-controller-manager runs Deployments, Services and Jobs on our API server', async (context) => {
  skipUnlessInstalled(context, 'kubectl', 'kube-controller-manager');
  const server = await startRecordedServer('kube-controller-manager', ['--without=controllers']);
  const run = kubectl.bind(null, server.kubeconfig);
  await run('create deployment web --image=nginx --replicas=2');
  expect(await run('get replicasets -o name')).toBe('');
  const manager = await startComponent(
    'kube-controller-manager',
    server,
    '--use-service-account-credentials',
    `--flex-volume-plugin-dir=${server.folder}/plugins`,
  );
  await run('expose deployment web --port=80');
  await run('create job once --image=busybox -- true');
  await run('create namespace brief');
  await run('rollout status deployment web --timeout=3m');
  await run('wait --for=condition=Complete job/once --timeout=2m');
  await expect.poll(() => run('get endpointslices -l app=web -o jsonpath={..ready}')).toBe('true true');
  await run('delete job once');
  await expect.poll(() => run('get pods -l job-name -o name')).toBe('');
  await run('delete namespace brief --timeout=2m');
  expect(manager.output().match(WATCH_ERRORS)).toBeNull();
});
