/** Runs the scheduler against the engine's API server as `system:kube-scheduler`, without kubelets. */
import { ApiClient } from '../../src/api/client/client.ts';
import type { Event, Node, Pod } from '../../src/api/generated/core-v1.ts';
import type { KubeObject } from '../../src/api/object.ts';
import { createAdmissionChain } from '../../src/apiserver/admission/chain.ts';
import { ApiServer } from '../../src/apiserver/api-server.ts';
import { initialObjects } from '../../src/cluster/initial-objects.ts';
import { Etcd } from '../../src/etcd/etcd.ts';
import { Scheduler } from '../../src/scheduler/scheduler.ts';
import { Simulation } from '../../src/sim/simulation.ts';
import type { EventData } from '../../src/trace/events.ts';
import { Trace } from '../../src/trace/trace.ts';
import { Network } from '../../src/wire/dial-tcp-tls.ts';

export interface RealApi {
  readonly sim: Simulation;
  readonly trace: Trace;
  /** A client with administrator rights. */
  readonly admin: ApiClient;
  create(object: object): Promise<KubeObject>;
  patch(path: string, patch: object): Promise<unknown>;
  pod(name: string): Promise<Pod>;
  /** Returns the Events about the named Pod, oldest first. */
  events(name: string): Promise<Event[]>;
  /** Returns the scheduler's write requests. `line` is the method and path, such as `PATCH /api/v1/…`. */
  writes(): { readonly line: string; readonly body: unknown }[];
  moves(name: string): string[];
}

const paths: Readonly<Record<string, string>> = {
  Pod: '/api/v1/namespaces/default/pods',
  Node: '/api/v1/nodes',
  Namespace: '/api/v1/namespaces',
  Service: '/api/v1/namespaces/default/services',
  ReplicaSet: '/apis/apps/v1/namespaces/default/replicasets',
  PersistentVolume: '/api/v1/persistentvolumes',
  PersistentVolumeClaim: '/api/v1/namespaces/default/persistentvolumeclaims',
  StorageClass: '/apis/storage.k8s.io/v1/storageclasses',
  PriorityClass: '/apis/scheduling.k8s.io/v1/priorityclasses',
  PodDisruptionBudget: '/apis/policy/v1/namespaces/default/poddisruptionbudgets',
};

/** Starts an API server and a scheduler, and then runs `body` in the simulation. */
export async function onRealApi(
  nodes: readonly Node[],
  body: (api: RealApi) => Promise<void>,
): Promise<RealApi> {
  const sim = new Simulation();
  const trace = new Trace(sim);
  const server = new ApiServer({
    sim,
    trace,
    etcd: new Etcd(sim, trace),
    admission: createAdmissionChain({}),
  });
  server.seed([...initialObjects([]), ...nodes]);
  const network = new Network(sim, trace, server);
  const user = (commonName: string, organizations: readonly string[] = []): ApiClient =>
    new ApiClient(network.connectInstantly(commonName, { commonName, organizations }), commonName);
  const scheduler = new Scheduler({ sim, trace, client: user('system:kube-scheduler') });
  const admin = user('kubernetes-admin', ['system:masters']);
  const api: RealApi = {
    sim,
    trace,
    admin,
    create: (object) => admin.create(paths[(object as KubeObject).kind] ?? '', object),
    patch: (path, patch) => admin.patch(path, 'application/merge-patch+json', patch),
    pod: (name) => admin.get(`/api/v1/namespaces/default/pods/${name}`),
    events: async (name) => {
      const { items } = await admin.list<Event>('/api/v1/namespaces/default/events');
      return [...items]
        .filter(({ involvedObject }) => involvedObject.name === name)
        .sort((a, b) => ((a.eventTime ?? '') < (b.eventTime ?? '') ? -1 : 1));
    },
    writes: () =>
      trace.events.flatMap(({ kind, actor, data }) => {
        if (kind !== 'request.sent' || actor !== 'system:kube-scheduler') return [];
        const { method, path, body } = data as EventData['request.sent'];
        return method === 'GET' ? [] : [{ line: `${method} ${path}`, body }];
      }),
    moves: (name) =>
      trace
        .ofKind('queue.moved')
        .filter(({ data }) => data.pod === `default/${name}`)
        .map(({ data }) => `${data.event} → ${data.queue}`),
  };
  await sim.call('test', async () => {
    await scheduler.start();
    await body(api);
  });
  return api;
}

export const podOf = (name: string, spec: object = {}, metadata: object = {}): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, ...metadata },
  spec: { containers: [{ name: 'c', image: 'app:1' }], ...spec },
});

export const requesting = (cpu: string): object => ({
  containers: [{ name: 'c', image: 'app:1', resources: { requests: { cpu } } }],
});
