/**
 * Puts the files of a Pod's volumes on the node's disk.
 * Source: pkg/volume/{configmap,secret,projected,downwardapi,emptydir,csi,util/atomic_writer.go}, 1.36.4.
 */

import type { ConfigMapProjection, Volume, VolumeProjection } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import { ownValue } from '../../api/own-value.ts';
import { wholePodTotals } from '../../api/pod-totals.ts';
import { quantityValue } from '../../api/quantities.ts';
import { isNotFound, joinErrors, StatusError } from '../../api/status.ts';
import {
  type Directory,
  directory,
  type FileNode,
  file,
  makeDirectories,
  nodeAt,
  place,
} from '../../linux/files.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { seconds } from '../../sim/time.ts';
import { fieldValue } from '../containers/field-references.ts';
import { containerNotFound, resourceFile } from '../containers/resource-references.ts';
import { volumePath } from '../pods/pod-paths.ts';
import type { WorkerContext } from '../worker-context.ts';
import { writeAtomically } from './atomic-writer.ts';
import { setUpClaim } from './claimed-volumes.ts';
import { setUpHostPath } from './host-path.ts';
import { requireDriver } from './missing-drivers.ts';
import { MountError } from './mount-error.ts';
import { retryMount } from './mount-retries.ts';
import { makeNestedMountPoints } from './nested-mount-points.ts';
import { fetchObjectData } from './object-data.ts';
import { requiresRefresh } from './token-rotation.ts';
import { setGroup, tokenFile } from './volume-ownership.ts';

/** Sets up a volume, and keeps any files from before a restart of the kubelet. Pass its errors to `handleMountError`. */
export async function setUpVolume(
  context: WorkerContext,
  pod: ReadonlyPod,
  volume: DeepReadonly<Volume>,
): Promise<void> {
  const { disk } = context;
  const path = volumePath(pod, volume.name);
  if (volume.hostPath) return setUpHostPath(context, volume.hostPath);
  requireDriver(context.sim, volume);
  const sources = sourcesOf(volume);
  if (sources) await setUpProjectedVolume(context, pod, volume, makeDirectories(disk, path), sources);
  else if (volume.persistentVolumeClaim ?? volume.ephemeral) await setUpClaim(context, pod, volume);
  else if (!nodeAt(disk, path)) place(disk, path, emptyDir(pod, volume));
  const folder = nodeAt(disk, path);
  if (folder) setGroup(folder, pod.spec.securityContext?.fsGroup);
}

/**
 * Creates an emptyDir. With `medium: Memory`, it's a tmpfs, capped by `sizeLimit` and the Pod's memory limit.
 */
function emptyDir(
  pod: ReadonlyPod,
  { emptyDir: { medium = '', sizeLimit } = {} }: DeepReadonly<Volume>,
): Directory {
  if (/^HugePages(-|$)/.test(medium)) {
    const requested = Object.keys(wholePodTotals(pod.spec, 'requests'));
    if (!requested.some((resource) => resource.startsWith(medium.replace('HugePages', 'hugepages'))))
      throw new MountError(
        `medium ${medium}: hugePages storage requested, but there is no hugePages request in the Pod`,
      );
  } else if (medium && medium !== 'Memory') throw new MountError(`unknown storage medium "${medium}"`);
  const hasLimit =
    pod.spec.resources?.limits?.['memory'] ??
    [...pod.spec.containers, ...(pod.spec.initContainers ?? [])].every(
      ({ resources }) => resources?.limits?.['memory'],
    );
  const limits = [sizeLimit, hasLimit ? wholePodTotals(pod.spec, 'limits')['memory'] : 0];
  const capacity = Math.min(...limits.map((limit) => quantityValue(limit ?? 0) || Number.POSITIVE_INFINITY));
  return { ...directory([], 0o777), ...(medium === 'Memory' && { capacity }) };
}

/** Records a failed mount in an Event. Rethrows a StartError, which ends the sync, and any bug in the engine. */
export function handleMountError(
  { events }: WorkerContext,
  pod: ReadonlyPod,
  { name }: DeepReadonly<Volume>,
  error: unknown,
): void {
  if (!(error instanceof MountError || error instanceof StatusError)) throw error;
  const message = `MountVolume.SetUp failed for volume "${name}" : ${error.message}`;
  events.record(pod, 'Warning', 'FailedMount', message);
}

interface Source {
  readonly projection: DeepReadonly<VolumeProjection>;
  readonly mode: number;
  issued?: { readonly token: string; readonly at: number };
}

/**
 * Lists the sources of a projected volume. A configMap, secret or downwardAPI volume is treated as a
 * projected volume with one source. Returns undefined for other types.
 */
function sourcesOf(volume: DeepReadonly<Volume>): Source[] | undefined {
  const { configMap, secret, downwardAPI, projected } = volume;
  if (configMap) return [{ projection: { configMap }, mode: configMap.defaultMode ?? 0o644 }];
  if (secret) {
    const { secretName, defaultMode = 0o644, ...rest } = secret;
    return [
      { projection: { secret: { ...rest, ...(secretName && { name: secretName }) } }, mode: defaultMode },
    ];
  }
  if (downwardAPI) return [{ projection: { downwardAPI }, mode: downwardAPI.defaultMode ?? 0o644 }];
  return projected?.sources?.map((projection) => ({ projection, mode: projected.defaultMode ?? 0o644 }));
}

type Files = Map<string, FileNode>;

/** Fetches the files of all sources. If any fail, throws one MountError with all of their messages. */
async function fetchFiles(
  context: WorkerContext,
  pod: ReadonlyPod,
  sources: readonly Source[],
): Promise<Files> {
  const files: Files = new Map();
  const errors: Error[] = [];
  const { namespace } = pod.metadata;
  for (const source of sources) {
    const { projection, mode } = source;
    const { configMap, secret, downwardAPI, serviceAccountToken } = projection;
    const add = (path: string, text: string, fileMode = mode): unknown =>
      files.set(path, file(text, fileMode));
    try {
      if (configMap) {
        const { data, binaryData } = await fetchObjectData(context, 'ConfigMap', namespace, configMap);
        addKeys('configmap references non-existent config key', { ...data, ...binaryData }, configMap, add);
      }
      if (secret) {
        const { data } = await fetchObjectData(context, 'Secret', namespace, secret);
        addKeys('references non-existent secret key', data, secret, add);
      }
      if (serviceAccountToken) {
        const at = context.sim.now;
        if (!source.issued || requiresRefresh(at - source.issued.at, serviceAccountToken.expirationSeconds))
          source.issued = { token: (await context.volumes.requestToken(pod, serviceAccountToken)).token, at };
        files.set(serviceAccountToken.path, tokenFile(pod, source.issued.token, mode));
      }
    } catch (error) {
      if (!(error instanceof MountError || error instanceof StatusError)) throw error;
      errors.push(error);
    }
    for (const { path, fieldRef, resourceFieldRef, mode: fileMode } of downwardAPI?.items ?? []) {
      const text = resourceFieldRef
        ? resourceFile(pod, resourceFieldRef, context.node)
        : fieldValue(pod, fieldRef?.fieldPath ?? '', { podIP: '', hostIP: '' });
      if (text !== undefined) add(path, text, fileMode);
      else if (resourceFieldRef) errors.push(new MountError(containerNotFound(resourceFieldRef)));
    }
  }
  if (errors.length === 0) return files;
  const outage = errors.find((error) => error instanceof StatusError && !isNotFound(error));
  throw new MountError(joinErrors(errors.map(({ message }) => message)), { cause: outage });
}

/** Calls `add` for each key in `items`, with the item's path. Without `items`, adds every key in `data`. */
function addKeys(
  missingKeyMessage: string,
  data: Readonly<Record<string, string>>,
  { items, optional }: DeepReadonly<ConfigMapProjection>,
  add: (path: string, text: string, mode?: number) => unknown,
): void {
  if (!items) for (const [key, text] of Object.entries(data)) add(key, text);
  for (const { key, path, mode } of items ?? []) {
    const text = ownValue(data, key);
    if (text !== undefined) add(path, text, mode);
    else if (!optional) throw new MountError(`${missingKeyMessage}: ${key}`);
  }
}

/** How often the kubelet checks whether the objects behind a volume have changed. Jitter adds up to half of this. */
const REFRESH_MICROS = seconds(60);

/** Writes a volume's files, and keeps them up to date in the background until the Pod terminates. */
async function setUpProjectedVolume(
  context: WorkerContext,
  pod: ReadonlyPod,
  volume: DeepReadonly<Volume>,
  target: Directory,
  sources: readonly Source[],
): Promise<void> {
  const { sim, nodeName } = context;
  let files = await fetchFiles(context, pod, sources);
  makeNestedMountPoints(pod, volume.name, target);
  writeAtomically(sim, target, files);
  const refresh = async (current: ReadonlyPod): Promise<boolean> => {
    try {
      const next = await fetchFiles(context, current, sources);
      if (textsOf(next) !== textsOf(files)) writeAtomically(sim, target, next);
      setGroup(target, pod.spec.securityContext?.fsGroup);
      files = next;
      return true;
    } catch (error) {
      // A real kubelet reads from its cache, so an API server outage isn't a mount failure.
      if (error instanceof MountError && error.cause) return true;
      // Report the failure, and keep the old files.
      handleMountError(context, current, volume, error);
      return false;
    }
  };
  const random = sim.random(`volumes/${nodeName}`);
  sim.spawn(`kubelet/${nodeName} volume of ${pod.metadata.name}`, async () => {
    for (;;) {
      const due = sim.now + REFRESH_MICROS + random.below(REFRESH_MICROS / 2);
      const worker = context.workers.get(pod.metadata.uid ?? '');
      const lastExitedId = (): string | undefined =>
        context.pleg.status(worker?.uid ?? '').containers.findLast(({ finishedAt }) => finishedAt)?.id;
      // Refresh early if the Pod changes or a container exits, because both trigger a sync in a real kubelet.
      const [seen, ended] = [worker?.pod, lastExitedId()];
      while (sim.now < due && worker?.pod === seen && lastExitedId() === ended) await sim.sleep('1s');
      const isOver = (): boolean => context.isStopped || !worker || worker.terminating;
      if (isOver()) return;
      sim.cause = undefined;
      const attempt = async (): Promise<boolean> => isOver() || refresh(worker?.pod ?? pod);
      if (!(await attempt())) await retryMount(sim, attempt, isOver);
    }
  });
}

const textsOf = (files: Files): string =>
  JSON.stringify([...files].map(([path, node]) => [path, node.kind === 'file' && node.text]));
