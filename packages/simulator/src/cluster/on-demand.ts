/** The code behind the Cluster's rarely used methods. It loads when one of them is first called. */
import { statusError, type Transport } from '../api/client/client.ts';
import type { KubeObject } from '../api/object.ts';
import type { StoredValue } from '../apiserver/storage/stored-value.ts';
import { type SystemCalls, systemCallsOf } from '../runc/container-system-calls.ts';
import type { Simulation } from '../sim/simulation.ts';
import { type Duration, formatDuration, type Micros, parseDuration } from '../sim/time.ts';
import type { Trace } from '../trace/trace.ts';
import type { Certificate } from '../wire/certificates/certificate.ts';
import type { ProxyOptions } from '../wire/http/proxy.ts';
import type { ClusterParts } from './parts.ts';

export { readPodVersions } from '../apiserver/storage/pod-versions.ts';
export { readPulls } from '../containerd/images/pulls.ts';
export { specOfContainer } from '../containerd/tasks/made-containers.ts';
export { controlEtcd, ensureEtcdOperator } from './etcd-members.ts';
export { answerPrompt } from './prompt.ts';
export { readRequestLog } from './request-log.ts';
export { openWatchLog, readWholeWatch } from './watch-log.ts';

/** Creates an object, and returns it as it was stored. Throws a StatusError if the API server rejects it. */
export async function create<T extends KubeObject>(
  sim: Simulation,
  transport: Transport,
  object: T,
): Promise<T> {
  const { apiVersion, kind, metadata } = object;
  const group = apiVersion.includes('/') ? `.${apiVersion.slice(0, apiVersion.indexOf('/'))}` : '';
  const { findType, resourcePath } = await sim.load(() => import('../kubectl/resource/resources.ts'));
  const path = resourcePath({ type: findType(`${kind}${group}`) }, metadata.namespace ?? 'default');
  const response = await transport.roundTrip({ method: 'POST', path, body: object });
  if (response.status >= 400) throw statusError(response.body);
  return response.body as T;
}

export async function stored(parts: ClusterParts, key: string, revision?: number): Promise<StoredValue> {
  const { readStoredValue } = await parts.sim.load(() => import('../apiserver/storage/stored-value.ts'));
  return readStoredValue(parts.server, parts.etcd, key, revision);
}

export function systemCalls(trace: Trace, pod: string, key: string, container?: string): SystemCalls {
  const calls = systemCallsOf(trace, key, container);
  if (calls) return calls;
  throw new Error(
    `runc hasn't created ${container ? `the container ${container}` : 'a container'} for ${pod} yet. Wait for it with await cluster.until({ pod: '${pod}', phase: 'Running' }).`,
  );
}

export async function certificate(sim: Simulation, text: string): Promise<Certificate> {
  const { readCertificate } = await sim.load(() => import('../wire/certificates/read-certificate.ts'));
  return readCertificate(text, sim);
}

export async function proxy({ network, sim }: ClusterParts, options?: ProxyOptions): Promise<void> {
  (await sim.load(() => import('../wire/http/proxy.ts'))).useProxy(network, sim, options);
}

/** Waits until the clock shows `time` and everything that's due at that instant has run. */
export async function untilTime(sim: Simulation, time: Duration): Promise<void> {
  const at = parseDuration(time);
  if (at < sim.now)
    throw new Error(
      `It's too late to wait for ${formatDuration(at)}, because the cluster's clock is already at ${formatDuration(sim.now)}.`,
    );
  await sim.sleep((at - sim.now) as Micros);
  await sim.settled();
}

export const tryFile: typeof import('../workbench/trial/trial.ts').tryFile = async (parts, ...args) =>
  (await parts.sim.load(() => import('../workbench/trial/trial.ts'))).tryFile(parts, ...args);

type NodeAccess = typeof import('./node-access.ts');
const loadNodeAccess = (sim: Simulation): Promise<NodeAccess> => sim.load(() => import('./node-access.ts'));

export const ssh: NodeAccess['ssh'] = async (sim, ...args) => (await loadNodeAccess(sim)).ssh(sim, ...args);
export const layers: NodeAccess['layers'] = async (sim, ...args) =>
  (await loadNodeAccess(sim)).layers(sim, ...args);
export const checkNetwork: NodeAccess['checkNetwork'] = async (sim, ...args) =>
  (await loadNodeAccess(sim)).checkNetwork(sim, ...args);
