/**
 * Replays a schedule (a timed list of etcd faults, reads and writes) on a whole cluster. Each key is a
 * ConfigMap, which is read and written through the API server.
 */
import { Cluster, type ConfigMap } from '#engine';
import { Violation } from './invariants.ts';
import { findNonLinearizableKey, type Operation } from './linearizability.ts';
import type { Call, Schedule } from './schedule.ts';
import { KEYS } from './trial.ts';

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';

export async function replayThroughApiServer({
  seed,
  etcd,
  steps,
}: Schedule): Promise<{ readonly history: readonly Operation[]; readonly violation?: Violation }> {
  const cluster = new Cluster({ seed, etcd, nodes: [] });
  const watch = await cluster.watch(CONFIG_MAPS, { labelSelector: 'checked' });
  for (const name of KEYS)
    await cluster.create({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name, labels: { checked: 'yes' } },
    });
  const history: Operation[] = [];
  const start = cluster.now;
  const calls: Promise<void>[] = [];
  for (const { at, call } of steps) {
    await cluster.until({ time: `${start + at}us` });
    calls.push(perform(cluster, call, history));
  }
  await cluster.etcd.heal();
  for (const { name } of await cluster.etcd.status()) {
    await cluster.etcd.slowDisk(name, '2ms');
    await cluster.start(name);
  }
  await Promise.all(calls);
  await cluster.sleep('6s');
  for (const key of KEYS) await perform(cluster, ['get', key], history);

  const failed = (...violation: ConstructorParameters<typeof Violation>) => ({
    history,
    violation: new Violation(...violation),
  });
  if (history.at(-1)?.end === Infinity) return failed('recovery', "the API server doesn't answer");
  const key = findNonLinearizableKey(history);
  if (key) return failed('linearizability', `no order explains the API requests for ${key}`);
  const stored = cluster.trace
    .ofKind('etcd.put')
    .filter(({ data }) => KEYS.some((name) => data.key.endsWith(`/${name}`)))
    .map(({ data }) => data.revision);
  const seen = watch.events.map(({ object }) => object.metadata.resourceVersion);
  return `${seen}` === `${stored}`
    ? { history }
    : failed('watch without gaps', `got ${seen} instead of ${stored}`);
}

async function perform(cluster: Cluster, call: Call, history: Operation[]): Promise<void> {
  if (call[0] !== 'get' && call[0] !== 'put') {
    // The timing differs from the run that generated the schedule, so a call may name a missing member.
    return Reflect.apply(cluster.etcd[call[0]], undefined, call.slice(1)).catch((error: Error) => {
      if (error.name !== 'EtcdError' && !/no etcd member|has been removed|at most 7/.test(error.message))
        throw error;
    });
  }
  const [type, key, value] = call;
  const operation: Operation = { type, key, value, start: cluster.now, end: Infinity };
  history.push(operation);
  const path = `${CONFIG_MAPS}/${key}`;
  const headers = { 'content-type': 'application/merge-patch+json' };
  const { status, body } = await cluster.request(
    type === 'get' ? { method: 'GET', path } : { method: 'PATCH', path, headers, body: { data: { value } } },
  );
  if (status >= 500) return;
  operation.end = cluster.now;
  operation.value = status === 200 ? (body as ConfigMap).data?.['value'] : `status ${status}`;
}
