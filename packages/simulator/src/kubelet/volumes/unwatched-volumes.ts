/**
 * Reproduces the mount error `object "namespace"/"name" not registered`. The kubelet starts watching a Pod's
 * ConfigMaps and Secrets partway through the Pod's sync. The volume manager doesn't wait for that, so volumes
 * that need those objects fail until then.
 * Source: pkg/kubelet/util/manager/watch_based_manager.go, 1.36.4.
 */

import type { Volume } from '../../api/generated/core-v1.ts';
import { type DeepReadonly, objectKey } from '../../api/object.ts';
import { joinErrors, succeeds } from '../../api/status.ts';
import { tokenIn } from '../../api/token-volume.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { millis } from '../../sim/time.ts';
import { containersOf } from '../containers/restart-rules.ts';
import type { Worker, WorkerContext } from '../worker-context.ts';
import { retryMount } from './mount-retries.ts';

/** The approximate delay before the volume manager first tries to mount a new Pod's volumes. */
const FIRST_TRY_MICROS = millis(300);

/** The names of the ConfigMaps and Secrets in a volume. */
const objectsIn = ({ configMap, secret, projected }: DeepReadonly<Volume>): string[] =>
  [
    configMap?.name,
    secret?.secretName,
    ...(projected?.sources ?? []).map((source) => (source.configMap ?? source.secret)?.name),
  ].filter((name) => name !== undefined);

/**
 * Returns true if the kubelet already watches the volume's ConfigMaps and Secrets for other Pods. Otherwise
 * records a FailedMount Event and returns false.
 */
export function checkObjectsWatched(
  { workers, volumes, events, networkError }: WorkerContext,
  pod: ReadonlyPod,
  volume: DeepReadonly<Volume>,
): boolean {
  const { namespace, uid } = pod.metadata;
  const watched = [...workers.values()]
    .filter((other) => other.uid !== uid && !other.terminating && other.pod.metadata.namespace === namespace)
    .filter((other) => !networkError || volumes.mounted.has(other.uid))
    .flatMap((other) => other.pod.spec.volumes?.flatMap(objectsIn) ?? []);
  const errors = objectsIn(volume)
    .filter((name) => !watched.includes(name))
    .map((name) => `object "${namespace}"/"${name}" not registered`);
  if (errors.length === 0) return true;
  const message = `MountVolume.SetUp failed for volume "${volume.name}" : ${joinErrors(errors)}`;
  events.record(pod, 'Warning', 'FailedMount', message);
  return false;
}

/** Simulates the failing mount attempts of a Pod that waits for the node's network, with their Events. */
export function mountWithoutNetwork(context: WorkerContext, worker: Worker): void {
  const { sim, name, volumes } = context;
  const { pod, uid } = worker;
  const used = containersOf(pod).flatMap(({ volumeMounts = [] }) => volumeMounts.map((mount) => mount.name));
  const wanted = (pod.spec.volumes ?? []).filter((volume) => used.includes(volume.name));
  const isOver = (): boolean => context.isStopped || worker.terminating || volumes.mounted.has(uid);
  const tryAll = async (): Promise<boolean> =>
    isOver() || wanted.map((volume) => checkObjectsWatched(context, pod, volume)).every(Boolean);
  sim.spawn(`${name} volumes of ${objectKey(pod)}`, async () => {
    await sim.sleep(FIRST_TRY_MICROS);
    const token = tokenIn(wanted);
    if (token && !isOver()) await succeeds(volumes.requestToken(pod, token));
    if (!(await tryAll())) await retryMount(sim, tryAll, isOver);
  });
}
