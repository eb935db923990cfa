/**
 * Reads the kubelet's sync from the trace: whether it received the Pod, what the Pod needs, and what exists.
 */

import type { Container, KubeObject, Node, Pod, TraceEvent } from '#engine';
import { truncateAtDeletion } from '../../../../../explain/questions/deletion.ts';
import { columnsOf } from '../../../../../explain/questions/pod-columns.ts';
import { waitingOf } from '../../../../../explain/questions/pod-state.ts';
import { aboutPod, isCreation, nameOf, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { objectsOf, writesOf } from '../../../../../explain/questions/versions.ts';
import { type Backdrop, hasDownloaded, isTokenVolume, readBackdrop } from '../node/backdrop.ts';
import { phaseNames, readPhases, type StartupPhase } from './phases.ts';

/** A volume or a container. */
export interface PodPart {
  readonly name: string;
  /** `unused` is a volume that no container mounts, and `done` is a container that has completed. */
  readonly state: 'there' | 'missing' | 'failed' | 'unused' | 'done';
}

export interface Facts {
  readonly backdrop: Backdrop;
  readonly pod: string;
  readonly node: string;
  readonly nodeExists: boolean;
  /** Whether a kubelet received the Pod, and accepted it. */
  readonly isHeard: boolean;
  /** Why the kubelet rejected the Pod. */
  readonly rejection?: string | undefined;
  /** Why a container is waiting or the Pod has failed, or else the Pod's phase. */
  readonly status: string;
  /** Each change of kubectl's STATUS column, timed from when the kubelet received the Pod. */
  readonly reports: readonly { readonly millis: number; readonly status: string }[];
  readonly volumes: readonly PodPart[];
  /** Milliseconds from getting the Pod to mounting its last volume. */
  readonly mountedAfter?: number | undefined;
  readonly hasSandbox: boolean;
  readonly initContainers: readonly PodPart[];
  readonly containers: readonly PodPart[];
  /** The distinct images of `containers`. */
  readonly images: readonly string[];
  /** Why a volume can't be mounted. */
  readonly mountError?: string | undefined;
  /** Why the kubelet can't prepare a container. It then doesn't call CreateContainer. */
  readonly configError?: string | undefined;
  /** A volume with a PersistentVolumeClaim that no container mounts. */
  readonly unusedClaim?: string | undefined;
  readonly phases: readonly StartupPhase[];
  /** Whether the node had to download one of the Pod's images. */
  readonly hasDownloaded: boolean;
}

const PLAIN_WAIT_MILLIS = 600;

export function read(fullRun: Run, key: string): Facts | undefined {
  const run = truncateAtDeletion(fullRun, key);
  const writes = writesOf(run, key);
  const pod = writes.at(-1)?.data.value as Pod | undefined;
  const node = pod?.spec.nodeName;
  if (!pod || !node) return undefined;
  const created = writes.findLast(isCreation)?.id ?? 0;
  const events = aboutPod(run, key).filter(({ id }) => id > created);
  const [received] = ofKind(events, 'kubelet.pod');
  const { phase = 'Pending', reason, message = '' } = pod.status;
  // A kubelet that rejects a Pod, such as for lack of CPU, never starts to work on it.
  const rejection = /^Pod was rejected: (.*)/.exec(message)?.[1];
  const waiting = waitingOf(pod);
  const failures = readMountFailures(run, pod);
  const volumes = readVolumes(pod, events, failures);
  const mounted = ofKind(events, 'volume.mounted').at(-1);
  return {
    backdrop: readBackdrop(run, key),
    pod: nameOf(key),
    node,
    nodeExists: objectsOf<Node>(run, 'Node').some(({ metadata }) => metadata.name === node),
    isHeard: received !== undefined && !rejection,
    rejection,
    status: waiting?.reason ?? reason ?? phase,
    reports: received ? readStatusChanges(writes, received) : [],
    volumes,
    mountedAfter: received && mounted && Math.round((mounted.at - received.at) / 1000),
    ...readRuntimeState(pod, events),
    images: [...new Set(pod.spec.containers.map(({ image = '' }) => image))],
    mountError: failures.get(volumes.find(({ state }) => state === 'failed')?.name ?? ''),
    configError: waiting?.reason === 'CreateContainerConfigError' ? waiting.message : undefined,
    unusedClaim: pod.spec.volumes?.find(
      ({ persistentVolumeClaim }, index) => persistentVolumeClaim && volumes[index]?.state === 'unused',
    )?.name,
    phases: received ? readPhases(run, pod, received) : [],
    hasDownloaded: hasDownloaded(run, key),
  };
}

const readStatusChanges = (
  writes: readonly TraceEvent<'etcd.put'>[],
  received: TraceEvent,
): Facts['reports'] =>
  writes
    .filter(({ id }) => id > received.id)
    .map(({ at, data }) => ({
      millis: Math.round((at - received.at) / 1000),
      status: columnsOf(data.value as Pod, at).status,
    }))
    .filter(({ status }, index, all) => status !== all[index - 1]?.status);

/** Whether a download took over a second. nginx's takes a third of that. */
export const hasLargeImage = ({ phases }: Facts): boolean =>
  phases.some(({ name, millis, isOpen }) => name === 'image' && !isOpen && millis > 1000);

export const isToken = ({ name }: PodPart): boolean => isTokenVolume(name);

export const isLacking = ({ state }: PodPart): boolean => state === 'missing' || state === 'failed';

/** Returns the first startup phase that isn't complete, such as `volumes`, or undefined if all are. */
export function firstIncompletePhase(facts: Facts): StartupPhase['name'] | undefined {
  const { volumes, hasSandbox, initContainers, containers, phases, status } = facts;
  if (volumes.some(isLacking)) return 'volumes';
  if (!containers.some(isLacking)) return undefined;
  const open = phases.find(({ isOpen }) => isOpen);
  if (open) return open.name;
  if (!hasSandbox && [...initContainers, ...containers].every(({ state }) => state === 'missing'))
    return 'sandbox';
  if (initContainers.some(isLacking)) return 'init';
  if (status.includes('Image')) return 'image';
  return phases.some(({ name }) => name === 'process') ? 'process' : 'container';
}

/**
 * Whether the picture animates each request to containerd. It only does if one fails, or if the run ends
 * during one.
 */
export const animatesRuntimeCalls = (facts: Facts): boolean =>
  facts.isHeard && (firstIncompletePhase(facts) ?? 'volumes') !== 'volumes';

/** The phases that this Pod needs, in order. */
export const needsOf = ({ initContainers }: Facts): StartupPhase['name'][] =>
  phaseNames.filter((name) => name !== 'init' || initContainers.length > 0);

/**
 * Whether the phase from `firstIncompletePhase` failed, rather than being cut short by the end of the run.
 */
export const isStuck = ({ mountError, initContainers, phases }: Facts): boolean =>
  mountError !== undefined ||
  initContainers.some(({ state }) => state === 'failed') ||
  phases.every(({ isOpen }) => !isOpen);

export const millisIn = ({ phases }: Facts, name: StartupPhase['name']): number =>
  phases.find((phase) => phase.name === name)?.millis ?? 0;

/** How long the volumes took to mount. Undefined if the kubelet didn't wait for them, or had to retry. */
export function mountMillisOf({ phases: [wait], mountedAfter }: Facts): number | undefined {
  if (!wait || wait.isOpen || mountedAfter === undefined) return undefined;
  const isPlain = mountedAfter <= wait.millis && wait.millis <= PLAIN_WAIT_MILLIS;
  return isPlain ? mountedAfter : undefined;
}

interface KubeletEvent extends KubeObject {
  readonly involvedObject?: { readonly uid?: string };
  readonly message?: string;
}

/** The kubelet's FailedMount events, by the volume's name. */
function readMountFailures(run: Run, pod: Pod): Map<string, string> {
  const failures = new Map<string, string>();
  for (const { involvedObject, message = '' } of objectsOf<KubeletEvent>(run, 'Event')) {
    const [, volume, why] = /^MountVolume\.SetUp failed for volume "(.+?)" : (.+)/.exec(message) ?? [];
    if (volume && why && involvedObject?.uid === pod.metadata.uid) failures.set(volume, why);
  }
  return failures;
}

const containersOf = ({ spec }: Pod) => [...(spec.initContainers ?? []), ...spec.containers];

function readVolumes(pod: Pod, events: readonly TraceEvent[], failures: Map<string, string>): PodPart[] {
  const mounted = ofKind(events, 'volume.mounted').map(({ data }) => data.volume);
  const used = containersOf(pod).flatMap(({ volumeMounts, volumeDevices }) =>
    [...(volumeMounts ?? []), ...(volumeDevices ?? [])].map(({ name }) => name),
  );
  return (pod.spec.volumes ?? []).map(({ name }) => {
    if (mounted.includes(name)) return { name, state: 'there' };
    if (!used.includes(name)) return { name, state: 'unused' };
    return { name, state: failures.has(name) ? 'failed' : 'missing' };
  });
}

function readRuntimeState(
  { spec }: Pod,
  events: readonly TraceEvent[],
): Pick<Facts, 'hasSandbox' | 'initContainers' | 'containers'> {
  const states = ofKind(events, 'container.state').map(({ data }) => data);
  // Collect the containers' IDs. This excludes sandboxes, which have no `created` state.
  const ids = new Set(states.filter(({ state }) => state === 'created').map(({ id }) => id));
  const partOf = ({ name }: Container, mayEnd: boolean): PodPart => {
    const last = states.findLast((each) => ids.has(each.id) && each.container === name);
    if (last?.state === 'exited' && last.exitCode !== 0) return { name, state: 'failed' };
    if (last?.state === 'exited' && mayEnd) return { name, state: 'done' };
    return { name, state: last?.state === 'running' ? 'there' : 'missing' };
  };
  return {
    hasSandbox: states.findLast(({ id }) => !ids.has(id))?.state === 'running',
    initContainers: (spec.initContainers ?? []).map((container) => {
      const part = partOf(container, true);
      const hasFailed = states.some((each) => each.container === part.name && each.exitCode);
      return hasFailed && part.state !== 'done' && !container.restartPolicy
        ? { ...part, state: 'failed' }
        : part;
    }),
    containers: spec.containers.map((container) => partOf(container, spec.restartPolicy !== 'Always')),
  };
}
