/** Runs our scheduler and kubelet against the real API server, with the real components' permissions. */
import { Agent } from 'node:https';
import {
  issueClientCertificate,
  loadOrCreateAuthority,
} from '@one-pod/simulator/internal/node/certificates.ts';
import { expect, test } from 'vitest';
import { HttpTransport } from '../../src/runtime/bridge/http-transport.ts';
import { realTimeSimulation, startKubelet, startScheduler } from '../cli/components.ts';
import { record } from '../cli/recorded.ts';
import { createRecordingTransport, type TransportEntry } from '../cli/recorded-transport.ts';
import { type RealCluster, startRealCluster } from './real-cluster.ts';

async function connect({ url, folder }: RealCluster, user: string, groups: string[] = []) {
  const authority = await loadOrCreateAuthority(folder);
  const agent = new Agent({
    keepAlive: true,
    ca: authority.cert,
    ...(await issueClientCertificate(authority, user, groups)),
  });
  const sim = await realTimeSimulation();
  const entries: TransportEntry[] = [];
  return {
    sim,
    entries,
    transport: createRecordingTransport(sim, new HttpTransport(sim, url, agent), entries),
  };
}

/** Returns the requests that failed. A 404 is normal, such as for a Lease that doesn't exist yet. */
const rejected = (entries: readonly TransportEntry[]) =>
  entries.filter(({ status = 200 }) => status >= 400 && status !== 404);

test('our scheduler binds Pods and reports Events on the real API server', async (context) => {
  const cluster = await startRealCluster(context, [
    { name: 'node-1', cpu: '8' },
    { name: 'node-2', cpu: '1' },
  ]);
  const { sim, transport, entries } = await connect(cluster, 'system:kube-scheduler');
  await startScheduler(sim, transport);
  await cluster.kubectl('run nginx --image nginx');
  await cluster.kubectl('wait pod/nginx --for jsonpath={.spec.nodeName}=node-1');
  await cluster.kubectl('run picky --image nginx --overrides {"spec":{"nodeSelector":{"disk":"ssd"}}}');
  await cluster.kubectl('wait pod/picky --for condition=PodScheduled=false');
  await cluster.kubectl('label node node-2 disk=ssd');
  await cluster.kubectl('wait pod/picky --for jsonpath={.spec.nodeName}=node-2');
  const events = await cluster.kubectl('get events');
  expect(events).toContain('Successfully assigned default/nginx to node-1');
  expect(events).toContain("0/2 nodes are available: 2 node(s) didn't match Pod's node affinity/selector");
  expect(rejected(entries)).toEqual([]);
  record('scheduler', entries);
});

test('our kubelet starts and stops a Pod on the real API server', async (context) => {
  const cluster = await startRealCluster(context, [{ name: 'node-1' }]);
  await cluster.kubectl(`create configmap kube-root-ca.crt --from-file ${cluster.folder}/ca.crt`);
  const { sim, transport, entries } = await connect(cluster, 'system:node:node-1', ['system:nodes']);
  await startKubelet(sim, transport);
  await cluster.kubectl('run nginx --image nginx --overrides {"spec":{"nodeName":"node-1"}}');
  await cluster.kubectl('wait pod/nginx --for condition=Ready');
  expect(await cluster.kubectl('get pods -o wide')).toMatch(
    /nginx +1\/1 +Running .* 10\.244\.0\.\d+ +node-1/,
  );
  expect(await cluster.kubectl('get events')).toMatch(/Pulled.*Created.*Started/s);
  await cluster.kubectl('wait -n kube-node-lease lease/node-1 --for create');
  await cluster.kubectl('delete pod nginx --timeout 25s');
  expect(rejected(entries)).toEqual([]);
  record('kubelet', entries);
});
