/** Performs a scenario on the engine, and converts the trace to the format of a recorded run. */
import { Cluster } from '#engine';
import type { KubeObject } from '../../../../src/api/object.ts';
import { type Operator, perform } from './perform.ts';
import {
  type Observation,
  outcomeOf,
  REQUESTS_PER_SECOND,
  type RecordedRun,
  type Recording,
  SERVICE,
  TIMEOUT_SECONDS,
  type TimelineEntry,
} from './recording.ts';
import { slowTeardown } from './slow-teardown.ts';
import { stateOf } from './state.ts';

const NAMESPACE = 'life';
const NODE = 'node-1';
const signalNames: Readonly<Record<string, string>> = { 3: 'SIGQUIT', 9: 'SIGKILL', 15: 'SIGTERM' };

export async function play({ given, actions, runs }: Recording, seed: number): Promise<RecordedRun> {
  const cluster = new Cluster({
    seed,
    nodes: [
      {
        name: 'control-plane',
        taints: [{ effect: 'NoSchedule', key: 'node-role.kubernetes.io/control-plane' }],
      },
      { name: NODE, images: ['nginx', 'busybox'] },
    ],
  });
  const recorded = runs[seed % runs.length];
  if (recorded) slowTeardown(cluster, recorded);
  const noted: TimelineEntry[] = [];
  const requests = { sent: 0, lost: 0 };
  const request = async (address: string, isSingle: boolean): Promise<void> => {
    const at = cluster.now / 1_000;
    const { exitCode } = await cluster.ssh(NODE, `curl -fsS -m ${TIMEOUT_SECONDS} http://${address}/`);
    requests.sent++;
    if (exitCode !== 0) requests.lost++;
    if (exitCode !== 0 || isSingle) noted.push({ at, kind: 'request', outcome: outcomeOf(exitCode) });
  };
  const operator: Operator = {
    async kubectl(line, stdin) {
      const { exitCode, stdout, stderr } = await cluster.kubectl(
        `-n ${NAMESPACE} ${line}`,
        stdin ? { stdin } : {},
      );
      if (exitCode !== 0) throw new Error(`kubectl ${line}: ${stderr}`);
      return stdout;
    },
    sleep: (seconds) => cluster.sleep(`${seconds}s`),
    request: (address) => request(address, true),
    startTraffic(address) {
      let isOn = true;
      const sending = (async () => {
        const sent: Promise<void>[] = [];
        while (isOn) {
          sent.push(request(address, false));
          await cluster.sleep(`${1_000 / REQUESTS_PER_SECOND}ms`);
        }
        await Promise.all(sent);
      })();
      return () => {
        isOn = false;
        return sending;
      };
    },
    kubelet(what) {
      noted.push({ at: cluster.now / 1_000, kind: 'kubelet', what });
      return cluster[what](`kubelet/${NODE}`);
    },
  };
  await operator.kubectl(`create namespace ${NAMESPACE}`);
  await operator.sleep(1);
  await perform(given, operator);
  // Let the setup settle, as it does on a real cluster while kubectl starts up.
  await operator.sleep(1);
  const start = cluster.now / 1_000;
  await perform(actions, operator);
  const timeline = [...readObservations(cluster), ...noted]
    .map((entry) => ({ ...entry, at: entry.at - start }))
    .sort((a, b) => a.at - b.at);
  return { requests, timeline };
}

function readObservations({ trace }: Cluster): TimelineEntry[] {
  const entries: TimelineEntry[] = [];
  const objects = new Map<string, string>();
  const containers = new Map<string, string>();
  const nameOf = (key = ''): string => key.replace(`${NAMESPACE}/`, '');
  const observeWrite = (key: string, revision: number, object: KubeObject): Observation | undefined => {
    const { name, namespace } = object.metadata ?? {};
    const state = (namespace === NAMESPACE || name === NODE) && stateOf(object);
    if (!state) return undefined;
    objects.set(key, `${object.kind}/${name}`);
    return { kind: 'object', object: `${object.kind}/${name}`, revision, state };
  };
  for (const { kv } of trace.untraced) {
    const observation = observeWrite(kv.key, kv.modRevision, kv.value as KubeObject);
    if (observation) entries.push({ at: 0, ...observation });
  }
  for (const event of trace) {
    const note = (observation: Observation | undefined): void => {
      if (observation) entries.push({ at: event.at / 1_000, ...observation });
    };
    if (event.kind === 'etcd.put')
      note(observeWrite(event.data.key, event.data.revision, event.data.value as KubeObject));
    else if (event.kind === 'etcd.deleted') {
      const object = objects.get(event.data.key);
      if (object) note({ kind: 'object', object, revision: event.data.revision, state: null });
    } else if (event.kind === 'container.state' && event.data.container !== 'pause') {
      const pod = nameOf(event.data.pod);
      containers.set(event.data.id, pod);
      if (event.data.state === 'running') note({ kind: 'node', pod, what: 'container started' });
      if (event.data.state === 'exited') note({ kind: 'node', pod, what: 'container stopped' });
    } else if (event.kind === 'runc.called' && event.data.operation === 'kill') {
      const { container, argv } = event.data;
      const pod = containers.get(container);
      const signal = signalNames[argv.at(-1) ?? ''] ?? argv.at(-1) ?? '';
      if (pod && !argv.includes('--all')) note({ kind: 'signal', pod, signal });
    } else if (event.kind === 'cni.answered' && event.data.command === 'DEL' && event.data.plugin === 'ptp') {
      const called = trace.ofKind('cni.called').findLast(({ id }) => id === event.cause);
      const pod = /K8S_POD_NAME=([^;]+)/.exec(called?.data.env['CNI_ARGS'] ?? '')?.[1];
      if (pod) note({ kind: 'node', pod, what: 'network removed' });
    } else if (event.kind === 'proxy.synced' && event.data.node === NODE) {
      const rule = event.data.rules.find(({ service }) => service === `${NAMESPACE}/${SERVICE}`);
      if (rule) note({ kind: 'rules', pods: rule.endpoints.map(({ pod }) => nameOf(pod)) });
    }
  }
  return entries;
}
