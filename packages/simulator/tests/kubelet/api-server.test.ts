/** Runs the kubelet against the engine's API server, and compares the Pod's status with a recording. */
import { expect, test } from 'vitest';
import { ApiClient } from '../../src/api/client/client.ts';
import type { Pod } from '../../src/api/generated/core-v1.ts';
import type { KubeObject } from '../../src/api/object.ts';
import { ApiServer } from '../../src/apiserver/api-server.ts';
import { initialObjects, resolveNodeOptions } from '../../src/cluster/initial-objects.ts';
import { Containerd } from '../../src/containerd/containerd.ts';
import { Registry } from '../../src/containerd/images/registry.ts';
import { Etcd } from '../../src/etcd/etcd.ts';
import { Kubelet } from '../../src/kubelet/kubelet.ts';
import type { AdmissionChain } from '../../src/plugin-api/admission/admission.ts';
import { Simulation } from '../../src/sim/simulation.ts';
import { Trace } from '../../src/trace/trace.ts';
import { Network } from '../../src/wire/dial-tcp-tls.ts';
import { boundPod } from './node.ts';
import { loadRecording, maskVaryingValues } from './recording.ts';

const admitAll: AdmissionChain = {
  admit: async ({ object }) => object as KubeObject,
  validate: async () => {},
};

test('the kubelet runs a bound Pod with the recorded status, and completes its deletion', async () => {
  const sim = new Simulation();
  const trace = new Trace(sim);
  const server = new ApiServer({ sim, trace, etcd: new Etcd(sim, trace), admission: admitAll });
  server.seed(initialObjects(resolveNodeOptions(undefined)));
  const network = new Network(sim, trace, server);
  const client = (name: string, commonName: string, organizations: string[]): ApiClient =>
    new ApiClient(network.connectInstantly(name, { commonName, organizations }), name);
  const kubelet = new Kubelet({
    sim,
    trace,
    client: client('kubelet/node-1', 'system:node:node-1', ['system:nodes']),
    nodeName: 'node-1',
    runtime: new Containerd({
      sim,
      trace,
      nodeName: 'node-1',
      podCidr: '10.244.1.0/24',
      registry: new Registry(),
    }),
  });
  const admin = client('kubectl', 'kubernetes-admin', ['system:masters']);
  const pods = '/api/v1/namespaces/default/pods';
  const { nodeName: _, ...spec } = boundPod('nginx').spec;
  await sim.call('test', async () => {
    await kubelet.start();
    await admin.create(pods, {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'nginx', labels: { run: 'nginx' } },
      spec,
    });
    const target = { apiVersion: 'v1', kind: 'Node', name: 'node-1' };
    await admin.create(`${pods}/nginx/binding`, {
      apiVersion: 'v1',
      kind: 'Binding',
      metadata: { name: 'nginx' },
      target,
    });
    await sim.sleep('3s');
    const { status } = await admin.get<Pod>(`${pods}/nginx`);
    const [recorded] = loadRecording('nginx').timeline.filter(
      ({ object }) => (object as Pod | undefined)?.status?.phase === 'Running',
    );
    expect(maskVaryingValues(status)).toEqual(
      maskVaryingValues((recorded?.object as Pod | undefined)?.status),
    );
    await admin.delete(`${pods}/nginx`);
    await sim.sleep('5s');
    await expect(admin.get(`${pods}/nginx`)).rejects.toThrow('pods "nginx" not found');
  });
});
