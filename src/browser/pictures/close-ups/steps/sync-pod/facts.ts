/** What the trace says about the kubelet's sync: who heard of the Pod, what it should have, and what it has. */

import type { Container, KubeObject, Node, Pod, TraceEvent } from '#engine';
import { columnsOf } from '../../../../../explain/questions/pod-columns.ts';
import { waitingOf } from '../../../../../explain/questions/pod-state.ts';
import { aboutPod, nameOf, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { objectsOf, writesOf } from '../../../../../explain/questions/versions.ts';
import { type Backdrop, backdropOf, hasDownloaded, isTokenVolume } from '../node/backdrop.ts';
import { untilDeleted } from '../node/deletion.ts';
import { type Phase, phaseNames, phasesOf } from './phases.ts';

/** A volume or a container. */
export interface Part {
  readonly name: string;
  /** `unused` is a volume that no container mounts, and `done` is a container that has done its job. */
  readonly state: 'there' | 'missing' | 'failed' | 'unused' | 'done';
}

export interface Facts {
  readonly backdrop: Backdrop;
  readonly pod: string;
  readonly node: string;
  readonly nodeExists: boolean;
  readonly isHeard: boolean;
  /** Why a container is waiting, or else the Pod's phase. */
  readonly status: string;
  /** What kubectl shows under STATUS, by the milliseconds since the kubelet got the Pod. */
  readonly reports: readonly { readonly millis: number; readonly status: string }[];
  readonly volumes: readonly Part[];
  /** Milliseconds from getting the Pod to mounting its last volume. */
  readonly mountedAfter?: number | undefined;
  readonly hasSandbox: boolean;
  readonly initContainers: readonly Part[];
  readonly containers: readonly Part[];
  /** The images of `containers`, each once. */
  readonly images: readonly string[];
  /** Why a volume can't be mounted. */
  readonly mountError?: string | undefined;
  /** Why the kubelet can't prepare a container. It then doesn't call CreateContainer. */
  readonly configError?: string | undefined;
  /** A volume with a PersistentVolumeClaim that no container mounts. */
  readonly unusedClaim?: string | undefined;
  readonly phases: readonly Phase[];
  /** The node had to download one of the Pod's images. */
  readonly hasDownloaded: boolean;
}

const PLAIN_WAIT_MILLIS = 600;

export function read(whole: Run, key: string): Facts | undefined {
  const run = untilDeleted(whole, key);
  const writes = writesOf(run, key);
  const pod = writes.at(-1)?.data.value as Pod | undefined;
  const node = pod?.spec.nodeName;
  if (!pod || !node) return undefined;
  const created = writes.findLast(({ data }) => data.version === 1)?.id ?? 0;
  const events = aboutPod(run, key).filter(({ id }) => id > created);
  const [heard] = ofKind(events, 'kubelet.pod');
  const { phase = 'Pending' } = pod.status;
  const waiting = waitingOf(pod);
  const failures = mountFailuresOf(run, pod);
  const volumes = volumesOf(pod, events, failures);
  const mounted = ofKind(events, 'volume.mounted').at(-1);
  return {
    backdrop: backdropOf(run, key),
    pod: nameOf(key),
    node,
    nodeExists: objectsOf<Node>(run, 'Node').some(({ metadata }) => metadata.name === node),
    isHeard: heard !== undefined,
    status: waiting?.reason ?? phase,
    reports: heard ? reportsOf(writes, heard) : [],
    volumes,
    mountedAfter: heard && mounted && Math.round((mounted.at - heard.at) / 1000),
    ...runtimeOf(pod, events),
    images: [...new Set(pod.spec.containers.map(({ image = '' }) => image))],
    mountError: failures.get(volumes.find(({ state }) => state === 'failed')?.name ?? ''),
    configError: waiting?.reason === 'CreateContainerConfigError' ? waiting.message : undefined,
    unusedClaim: pod.spec.volumes?.find(
      ({ persistentVolumeClaim }, index) => persistentVolumeClaim && volumes[index]?.state === 'unused',
    )?.name,
    phases: heard ? phasesOf(run, pod, heard) : [],
    hasDownloaded: hasDownloaded(run, key),
  };
}

const reportsOf = (writes: readonly TraceEvent<'etcd.put'>[], heard: TraceEvent): Facts['reports'] =>
  writes
    .filter(({ id }) => id > heard.id)
    .map(({ at, data }) => ({
      millis: Math.round((at - heard.at) / 1000),
      status: columnsOf(data.value as Pod, at).status,
    }))
    .filter(({ status }, index, all) => status !== all[index - 1]?.status);

export const isToken = ({ name }: Part): boolean => isTokenVolume(name);

export const isLacking = ({ state }: Part): boolean => state === 'missing' || state === 'failed';

/** The first thing that the Pod still lacks, in the order in which the kubelet works. */
export function gapOf(facts: Facts): Phase['name'] | undefined {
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

/** The picture ends before the first request to containerd, unless a request fails or the run ends during one. */
export const followsRequests = (facts: Facts): boolean =>
  facts.isHeard && (gapOf(facts) ?? 'volumes') !== 'volumes';

/** The phases that this Pod needs, in order. */
export const needsOf = ({ initContainers }: Facts): Phase['name'][] =>
  phaseNames.filter((name) => name !== 'init' || initContainers.length > 0);

/** The gap is a failure, and not just the end of the run. */
export const isStuck = ({ mountError, initContainers, phases }: Facts): boolean =>
  mountError !== undefined ||
  initContainers.some(({ state }) => state === 'failed') ||
  phases.every(({ isOpen }) => !isOpen);

export const millisIn = ({ phases }: Facts, name: Phase['name']): number =>
  phases.find((phase) => phase.name === name)?.millis ?? 0;

/** When the volumes were mounted, and when the kubelet noticed. Undefined if it didn't wait, or had to retry. */
export function waitOf({
  phases: [wait],
  mountedAfter,
}: Facts): { mounted: number; noticed: number } | undefined {
  if (!wait || wait.isOpen || mountedAfter === undefined) return undefined;
  const isPlain = mountedAfter <= wait.millis && wait.millis <= PLAIN_WAIT_MILLIS;
  return isPlain ? { mounted: mountedAfter, noticed: wait.millis } : undefined;
}

interface KubeletEvent extends KubeObject {
  readonly involvedObject?: { readonly uid?: string };
  readonly message?: string;
}

/** The kubelet's FailedMount events, by the volume's name. */
function mountFailuresOf(run: Run, pod: Pod): Map<string, string> {
  const failures = new Map<string, string>();
  for (const { involvedObject, message = '' } of objectsOf<KubeletEvent>(run, 'Event')) {
    const [, volume, why] = /^MountVolume\.SetUp failed for volume "(.+?)" : (.+)/.exec(message) ?? [];
    if (volume && why && involvedObject?.uid === pod.metadata.uid) failures.set(volume, why);
  }
  return failures;
}

const containersOf = ({ spec }: Pod) => [...(spec.initContainers ?? []), ...spec.containers];

function volumesOf(pod: Pod, events: readonly TraceEvent[], failures: Map<string, string>): Part[] {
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

function runtimeOf(
  { spec }: Pod,
  events: readonly TraceEvent[],
): Pick<Facts, 'hasSandbox' | 'initContainers' | 'containers'> {
  const states = ofKind(events, 'container.state').map(({ data }) => data);
  // A sandbox starts without being created first.
  const ids = new Set(states.filter(({ state }) => state === 'created').map(({ id }) => id));
  const partOf = ({ name }: Container, mayEnd: boolean): Part => {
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
