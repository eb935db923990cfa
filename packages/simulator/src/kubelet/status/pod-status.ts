/**
 * The parts of a Pod's status: its containers, its phase and its conditions. `report-status.ts` puts them together.
 * Source: pkg/kubelet/kubelet_pods.go (`convertToAPIContainerStatuses`, `getPhase`) and status/generate.go, 1.36.4.
 */

import type {
  ContainerState,
  ContainerStatus,
  PodCondition,
  PodStatus,
} from '../../api/generated/core-v1.ts';
import { type DeepReadonly, deepCopy } from '../../api/object.ts';
import { ownValue } from '../../api/own-value.ts';
import type * as cri from '../../api/types/cri-v1.ts';
import type { ReadonlyContainer, ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { type Micros, rfc3339 } from '../../sim/time.ts';
import { containersOf, mustRestartAll, needsStart, shouldRestart } from '../containers/restart-rules.ts';
import { isSidecar, longRunningContainers } from '../containers/sidecars.ts';
import type { StartError } from '../containers/start-error.ts';
import { describeUnmetGates } from './readiness-gates.ts';
import {
  type ConditionState,
  containersNamed,
  observedGenerationField,
  type RuntimeStatus,
  readiness,
  timeOf,
  withTransition,
} from './status.ts';

type Lists = 'initContainerStatuses' | 'containerStatuses' | 'ephemeralContainerStatuses';

export interface StatusInput {
  readonly pod: ReadonlyPod;
  readonly runtime: RuntimeStatus;
  readonly reasons: ReadonlyMap<string, StartError>;
  readonly previous: DeepReadonly<PodStatus>;
}

/** Unset start and finish times, which Go serializes as null. */
export const NO_TIMES = { startedAt: null, finishedAt: null } as object;

const RESTARTING_ALL = {
  reason: 'RestartingAllContainers',
  message: 'The container is removed because RestartAllContainers in place',
};

const VANISHED = {
  exitCode: 137,
  reason: 'ContainerStatusUnknown',
  message: 'The container could not be located when the pod was deleted.  The container used to be Running',
};

export const isTerminal = (phase: PodStatus['phase']): boolean => phase === 'Succeeded' || phase === 'Failed';

export const isConditionTrue = ({ conditions = [] }: DeepReadonly<PodStatus>, type: string): boolean =>
  conditions.some((condition) => condition.type === type && condition.status === 'True');

/** Finds the status of a regular, init or ephemeral container by its name. */
export const statusOf = <S extends { readonly name: string }>(
  status: { readonly [List in Lists]?: readonly S[] },
  name: string,
): S | undefined =>
  [
    ...(status.containerStatuses ?? []),
    ...(status.initContainerStatuses ?? []),
    ...(status.ephemeralContainerStatuses ?? []),
  ].find((each) => each.name === name);

export function containerStatuses(input: StatusInput): Pick<PodStatus, Lists> {
  const { initContainers = [], containers, ephemeralContainers = [] } = input.pod.spec;
  const init = initContainers.map((container) => {
    const status = withHistory(container, input);
    // An init container is ready once it has exited with 0. Sidecars keep their current `ready` value,
    // and so do containers that are waiting to restart under a `RestartAllContainers` rule.
    const isKept = isSidecar(container) || status.state?.waiting?.reason === RESTARTING_ALL.reason;
    return isKept ? status : { ...status, ready: status.state?.terminated?.exitCode === 0 };
  });
  const ephemeral = ephemeralContainers.map((container) => {
    const { started, ...status } = withHistory(container as ReadonlyContainer, input);
    return { ...status, ready: false };
  });
  return {
    ...(init.length > 0 && { initContainerStatuses: init }),
    containerStatuses: containers.map((container) => withHistory(container, input)).sort(byName),
    ...(ephemeral.length > 0 && { ephemeralContainerStatuses: ephemeral.sort(byName) }),
  };
}

const byName = (a: ContainerStatus, b: ContainerStatus): number =>
  a.name < b.name ? -1 : a.name > b.name ? 1 : 0;

function containerStatus(container: ReadonlyContainer, runtime: RuntimeStatus): ContainerStatus {
  const newest = containersNamed(runtime, container.name).at(-1);
  const user = newest?.user.linux;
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
    ...(user && {
      user: {
        linux: {
          uid: Number(user.uid ?? 0),
          gid: Number(user.gid ?? 0),
          supplementalGroups: user.supplementalGroups.map(Number),
        },
      },
    }),
  };
}

/** A container's status, with its `lastState`, its restart count, and the error if it failed to start. */
function withHistory(
  container: ReadonlyContainer,
  { pod, runtime, reasons, previous }: StatusInput,
): ContainerStatus {
  const [newest, older] = containersNamed(runtime, container.name).reverse();
  const before = statusOf(previous, container.name);
  const old = before && deepCopy<ContainerStatus>(before);
  const status = containerStatus(container, runtime);
  for (const [index, mount] of status.volumeMounts?.entries() ?? [])
    if (/Enabled|IfPossible/.test(container.volumeMounts?.[index]?.recursiveReadOnly ?? ''))
      mount.recursiveReadOnly = 'Enabled';
  status.lastState = old?.lastState ?? {};
  if (newest) {
    if (newest.state !== 'CONTAINER_RUNNING') status.state = stateOf(newest);
    if (older) status.lastState = stateOf(older);
    else if (old?.state?.terminated && old.containerID !== status.containerID) status.lastState = old.state;
  } else if (old && !old.state?.waiting && isConditionTrue(previous, 'AllContainersRestarting')) {
    if (old.state?.terminated) Object.assign(status, old);
    status.state = { waiting: RESTARTING_ALL };
    status.lastState = { terminated: { exitCode: 137, ...RESTARTING_ALL, ...NO_TIMES } };
    status.restartCount = old.restartCount + 1;
  } else if (old?.state?.terminated) {
    Object.assign(status, old);
  } else {
    if (pod.spec.initContainers?.length) status.state = { waiting: { reason: 'PodInitializing' } };
    status.restartCount = old?.restartCount ?? 0;
    if (old?.state?.running && !old.lastState?.terminated) {
      status.lastState = { terminated: { ...VANISHED, ...NO_TIMES } };
      if (!pod.metadata.deletionTimestamp) status.restartCount++;
    }
  }
  const failure = reasons.get(container.name);
  if (failure && !pod.metadata.deletionTimestamp && needsStart(pod, container, runtime)) {
    if (status.state?.terminated) status.lastState = status.state;
    status.state = { waiting: { reason: failure.reason, message: failure.message } };
  }
  return status;
}

/** The state of a container that isn't running. As in Kubernetes, a missing start time is 1970-01-01. */
function stateOf(status: DeepReadonly<cri.ContainerStatus>): ContainerState {
  const { id, exitCode = 0, reason, message, startedAt = '0', finishedAt } = status;
  if (!finishedAt) return { waiting: {} };
  return {
    terminated: {
      exitCode,
      ...(reason && { reason }),
      ...(message && { message }),
      startedAt: Number(startedAt) ? rfc3339(timeOf(startedAt)) : '1970-01-01T00:00:00Z',
      finishedAt: rfc3339(timeOf(finishedAt)),
      containerID: `containerd://${id}`,
    },
  };
}

/** Works out a Pod's phase. `isStopped` says that the Pod has stopped, so no container will start again. */
export function podPhase(
  { pod, runtime, previous }: StatusInput,
  status: PodStatus,
  isStopped: boolean,
): NonNullable<PodStatus['phase']> {
  const { initContainers = [], containers } = pod.spec;
  const runs = ({ name }: ReadonlyContainer) => statusOf(status, name)?.state?.running;
  const terminationOf = ({ name }: ReadonlyContainer) => {
    const { state, lastState } = statusOf(status, name) ?? {};
    return (state?.waiting ? lastState : state)?.terminated;
  };
  const willRestart = (container: ReadonlyContainer): boolean => {
    const { reason, exitCode = 0 } = terminationOf(container) ?? {};
    return (
      reason === RESTARTING_ALL.reason ||
      shouldRestart(pod, container, exitCode) ||
      mustRestartAll(pod, runtime)
    );
  };
  const nonSidecars = initContainers.filter((container) => !isSidecar(container));
  if (nonSidecars.some((container) => terminationOf(container)?.exitCode && !willRestart(container)))
    return 'Failed';
  if (
    nonSidecars.some(runs) ||
    containersOf(pod).some((container) => !runs(container) && !terminationOf(container))
  )
    return 'Pending';
  // The Pod is also Pending while a sidecar is starting and no regular container exists yet.
  const isStarting = (container: ReadonlyContainer) =>
    runs(container) && !statusOf(previous, container.name)?.started;
  const noneCreated = containers.every(({ name }) => containersNamed(runtime, name).length === 0);
  if (initContainers.some(isStarting) && noneCreated) return 'Pending';
  if (longRunningContainers(pod).some(runs) || (!isStopped && containers.some(willRestart))) return 'Running';
  return containers.every((container) => terminationOf(container)?.exitCode === 0) ? 'Succeeded' : 'Failed';
}

/** The status and reason for the conditions of a Pod that has ended. Undefined for any other Pod. */
export const terminalConditionState = (phase: PodStatus['phase']): ConditionState | undefined =>
  isTerminal(phase)
    ? { status: 'False', reason: phase === 'Succeeded' ? 'PodCompleted' : 'PodFailed' }
    : undefined;

/** Works out the Pod's conditions that depend on its containers: Initialized, Ready and ContainersReady. */
export function containerConditions(
  pod: ReadonlyPod,
  status: PodStatus,
  previous: DeepReadonly<PodStatus>,
): Record<string, ConditionState> {
  const unready = longRunningContainers(pod).flatMap(({ name }) =>
    statusOf(status, name)?.ready ? [] : name,
  );
  const containersReady = terminalConditionState(status.phase) ?? readiness(unready);
  const message = containersReady.status === 'True' && describeUnmetGates(pod);
  return {
    Initialized: initializedCondition(pod, status, previous),
    Ready: message ? { status: 'False', reason: 'ReadinessGatesNotReady', message } : containersReady,
    ContainersReady: containersReady,
  };
}

/** The Pod's conditions, after recalculating those that depend on its containers. */
export function podConditions(
  pod: ReadonlyPod,
  status: PodStatus,
  previous: DeepReadonly<PodStatus>,
  now: Micros,
): PodCondition[] {
  const verdicts = containerConditions(pod, status, previous);
  return (status.conditions ?? []).map((condition) => {
    const verdict = ownValue(verdicts, condition.type);
    return verdict
      ? withTransition({ type: condition.type, ...observedGenerationField(pod), ...verdict }, previous, now)
      : condition;
  });
}

function initializedCondition(
  pod: ReadonlyPod,
  status: PodStatus,
  previous: DeepReadonly<PodStatus>,
): ConditionState {
  if (status.phase === 'Succeeded') return { status: 'True', reason: 'PodCompleted' };
  const incomplete = (pod.spec.initContainers ?? []).flatMap((container) =>
    statusOf(status, container.name)?.[isSidecar(container) ? 'started' : 'ready'] ? [] : container.name,
  );
  if (incomplete.length === 0 || isConditionTrue(previous, 'Initialized')) return { status: 'True' };
  const message = `containers with incomplete status: [${incomplete.join(' ')}]`;
  return { status: 'False', reason: 'ContainersNotInitialized', message };
}
