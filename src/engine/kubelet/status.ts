/**
 * The status that the kubelet would report for a pod, from what the runtime says about it. Pure. It covers containers
 * that start and run; full-status.ts builds on it for everything else.
 * Source: pkg/kubelet/kubelet_pods.go (`generateAPIPodStatus`, `getPhase`) and pkg/kubelet/status/generate.go, 1.36.4.
 */
import type { Container, ContainerStatus, Pod, PodCondition, PodStatus } from '../api/core-v1.ts';
import type * as cri from '../api/cri-v1.ts';
import type { DeepReadonly } from '../api/object.ts';
import { EPOCH_SECONDS, type Micros, micros, rfc3339 } from '../sim/time.ts';

/** What the runtime says about one pod; the newest container of a name comes last. */
export interface RuntimeStatus {
  readonly sandboxes: readonly DeepReadonly<cri.PodSandboxStatus>[];
  readonly containers: readonly DeepReadonly<cri.ContainerStatus>[];
}

/** @param previous what was reported last, or what the API server had when the kubelet first saw the pod */
export function generateStatus(
  pod: DeepReadonly<Pod>,
  runtime: RuntimeStatus,
  previous: DeepReadonly<PodStatus>,
  hostIP: string,
  now: Micros,
): PodStatus {
  const containerStatuses = pod.spec.containers
    .map((container) => containerStatus(container, runtime))
    .sort(byName);
  const unready = pod.spec.containers
    .map(({ name }) => name)
    .filter((name) => containersNamed(runtime, name).length === 0);
  const sandbox = readySandbox(runtime);
  const ip = pod.spec.hostNetwork ? hostIP : (sandbox?.network.ip ?? previous.podIP);
  return {
    ...observed(pod),
    phase: unready.length > 0 ? 'Pending' : 'Running',
    conditions: Object.entries({
      PodReadyToStartContainers: { status: sandbox ? 'True' : 'False' },
      Initialized: { status: 'True' },
      Ready: readiness(unready),
      ContainersReady: readiness(unready),
      PodScheduled: { status: 'True' },
    }).map(([type, verdict]) => withTransition({ type, ...observed(pod), ...verdict }, previous, now)),
    hostIP,
    hostIPs: [{ ip: hostIP }],
    ...(ip !== undefined && { podIP: ip, podIPs: [{ ip }] }),
    startTime: previous.startTime ?? rfc3339(now),
    containerStatuses,
    ...(previous.qosClass !== undefined && { qosClass: previous.qosClass }),
    resources: {},
  };
}

/** What a condition says. */
export type Verdict = Pick<PodCondition, 'status' | 'reason' | 'message'>;

// region: ready
/** `unready` has the names of the containers that aren't running, or haven't passed their probes. */
export function readiness(unready: readonly string[]): Verdict {
  if (unready.length === 0) return { status: 'True' };
  return {
    status: 'False',
    reason: 'ContainersNotReady',
    message: `containers with unready status: [${unready.join(' ')}]`,
  };
}
// endregion

export const observed = ({ metadata: { generation } }: DeepReadonly<Pod>): { observedGeneration?: number } =>
  generation ? { observedGeneration: generation } : {};

/** A time of the CRI, in nanoseconds since 1970, on the cluster's clock. */
export const timeOf = (nanos: string): Micros =>
  micros(Number(nanos.slice(0, -3)) - EPOCH_SECONDS * 1_000_000);

/** The newest sandbox, if it is ready. */
export function readySandbox({ sandboxes }: RuntimeStatus): DeepReadonly<cri.PodSandboxStatus> | undefined {
  const newest = sandboxes[sandboxes.length - 1];
  return newest?.state === 'SANDBOX_READY' ? newest : undefined;
}

/** All containers of this name that the runtime knows, the newest last. */
export const containersNamed = (
  { containers }: RuntimeStatus,
  name: string,
): DeepReadonly<cri.ContainerStatus>[] => containers.filter((container) => container.metadata.name === name);

/** A condition with its old transition time if its status is the old one. */
export function withTransition(
  condition: Omit<PodCondition, 'lastTransitionTime'>,
  previous: DeepReadonly<PodStatus>,
  now: Micros,
): PodCondition {
  const old = previous.conditions?.find(({ type }) => type === condition.type);
  const lastTransitionTime =
    old?.lastTransitionTime !== undefined && old.status === condition.status
      ? old.lastTransitionTime
      : rfc3339(now);
  return { ...condition, lastProbeTime: null as unknown as string, lastTransitionTime };
}

export const byName = (a: ContainerStatus, b: ContainerStatus): number =>
  a.name < b.name ? -1 : a.name > b.name ? 1 : 0;

export function containerStatus(container: DeepReadonly<Container>, runtime: RuntimeStatus): ContainerStatus {
  const newest = containersNamed(runtime, container.name).at(-1);
  const running = newest?.state === 'CONTAINER_RUNNING';
  return {
    name: container.name,
    state: running
      ? { running: { startedAt: rfc3339(timeOf(newest.startedAt ?? newest.createdAt)) } }
      : { waiting: { reason: 'ContainerCreating' } },
    lastState: {},
    ready: running,
    restartCount: newest?.metadata.attempt ?? 0,
    image: newest?.image.image ?? container.image ?? '',
    imageID: newest?.imageRef ?? '',
    ...(newest && { containerID: `containerd://${newest.id}` }),
    started: running,
    ...(newest && { resources: {} }),
    ...(container.volumeMounts && {
      volumeMounts: container.volumeMounts.map(({ name, mountPath, readOnly }) => ({
        name,
        mountPath,
        ...(readOnly && { readOnly, recursiveReadOnly: 'Disabled' }),
      })),
    }),
    ...(newest && {
      user: {
        linux: {
          uid: Number(newest.user.linux.uid ?? 0),
          gid: Number(newest.user.linux.gid ?? 0),
          supplementalGroups: newest.user.linux.supplementalGroups.map(Number),
        },
      },
    }),
  };
}
