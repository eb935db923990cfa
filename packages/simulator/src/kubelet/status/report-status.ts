/**
 * Works out a Pod's status from what the runtime says, and hands it to the status manager.
 * Source: pkg/kubelet/kubelet_pods.go (`generateAPIPodStatus`), 1.36.4.
 */

import type { PodCondition, PodStatus } from '../../api/generated/core-v1.ts';
import { deepCopy } from '../../api/object.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { rfc3339 } from '../../sim/time.ts';
import { containersOf, mayRestartAll, mustRestartAll } from '../containers/restart-rules.ts';
import { DEADLINE_EXCEEDED } from '../pods/active-deadline.ts';
import type { ManagedPod } from '../pods/managed-pod.ts';
import type { PodFailure, WorkerContext } from '../worker-context.ts';
import {
  containerConditions,
  containerStatuses,
  isConditionTrue,
  isTerminal,
  podPhase,
  type StatusInput,
  terminalConditionState,
} from './pod-status.ts';
import {
  type ConditionState,
  containersNamed,
  observedGenerationField,
  readySandbox,
  withTransition,
} from './status.ts';

/**
 * Updates a Pod's status. Returns true if the phase is Succeeded or Failed, which never change again. Set
 * `isStopped` once the kubelet has stopped the Pod's containers.
 */
export function reportStatus(
  { sim, statuses, pleg, hostIP, events, workers }: WorkerContext,
  worker: ManagedPod,
  pod: ReadonlyPod,
  isStopped = false,
): boolean {
  const previous = statuses.get(pod);
  if (isFinal(previous) || !workers.has(worker.uid)) return true;
  const runtime = pleg.status(worker.uid);
  const input = { pod, runtime, reasons: worker.failures.reasons, previous };
  const sandbox = readySandbox(runtime);
  const ip = pod.spec.hostNetwork ? hostIP : (sandbox?.network.ip ?? previous.podIP);
  const status: PodStatus = {
    ...observedGenerationField(pod),
    phase: 'Pending',
    conditions: [],
    hostIP,
    hostIPs: [{ ip: hostIP }],
    ...(ip !== undefined && { podIP: ip, podIPs: [{ ip }] }),
    startTime: previous.startTime ?? rfc3339(sim.now),
    ...containerStatuses(input),
    ...(previous.qosClass !== undefined && { qosClass: previous.qosClass }),
  };

  const phase = podPhase(input, status, isStopped);
  // A Pod past `activeDeadlineSeconds` fails at once. An evicted Pod fails once stopped, unless it succeeded.
  const ending =
    worker.ending === DEADLINE_EXCEEDED || (isStopped && phase !== 'Succeeded') ? worker.ending : undefined;
  // If another client has stored a terminal phase, that phase stays, however the containers end.
  const storedPhase = isTerminal(pod.status.phase) ? pod.status.phase : undefined;
  status.phase = storedPhase ?? (ending ? 'Failed' : phase);
  if (ending === DEADLINE_EXCEEDED) events.record(pod, 'Normal', ending.reason, ending.message);
  worker.probes.updatePodStatus(status);
  worker.allocation.amendStatus(status, previous);

  const conditions = (
    verdicts: Record<string, ConditionState>,
    generation = observedGenerationField(pod),
  ): PodCondition[] =>
    Object.entries(verdicts).map(([type, verdict]) =>
      withTransition({ type, ...generation, ...verdict }, previous, sim.now),
    );
  status.conditions = [
    ...(isStopped
      ? conditions(disruptionCondition(worker.ending), observedGenerationField(worker.pod))
      : worker.allocation.conditions),
    ...conditions({
      PodReadyToStartContainers: { status: sandbox ? 'True' : 'False' },
      ...containerConditions(pod, status, previous),
      PodScheduled: { status: 'True' },
    }),
    ...conditions(restartingAllCondition(input, status), {}),
  ];

  const hasEnded = isTerminal(status.phase);
  if (hasEnded && !isStopped) status.phase = storedPhase ?? previous.phase ?? 'Pending';
  else if (ending) Object.assign(status, { reason: ending.reason, message: ending.message });
  statuses.set(pod, status);
  return hasEnded;
}

const isFinal = ({
  phase,
  initContainerStatuses = [],
  containerStatuses = [],
}: ReadonlyPod['status']): boolean =>
  isTerminal(phase) && ![...initContainerStatuses, ...containerStatuses].some(({ state }) => state?.running);

/**
 * Sets the condition PodReadyToStartContainers to True. Call it once the sandbox has its network. The rest of
 * the status is updated in the next sync.
 */
export function reportSandboxReady({ sim, statuses }: WorkerContext, pod: ReadonlyPod): void {
  const previous = statuses.get(pod);
  const conditions = (previous.conditions ?? []).map((condition) =>
    condition.type === 'PodReadyToStartContainers'
      ? withTransition({ ...condition, status: 'True' }, previous, sim.now)
      : condition,
  );
  statuses.set(pod, { ...previous, conditions } as PodStatus);
}

/**
 * Removes the IP from a Pod's status if the Pod has no running sandbox, because the IP belongs to the
 * sandbox. This matters when the kubelet restarts and finds a Pod's old status.
 */
export function dropStaleAddress({ pleg, statuses }: WorkerContext, pod: ReadonlyPod): void {
  if (!statuses.get(pod).podIP || pod.spec.hostNetwork) return;
  if (readySandbox(pleg.status(pod.metadata.uid ?? ''))) return;
  const { podIP, podIPs, ...status } = deepCopy<PodStatus>(statuses.get(pod));
  statuses.set(pod, status);
}

const disruptionCondition = (ending: PodFailure | undefined): Record<string, ConditionState> =>
  ending?.isDisruption
    ? { DisruptionTarget: { status: 'True', reason: 'TerminationByKubelet', message: ending.message } }
    : {};

/**
 * Works out the AllContainersRestarting condition. It becomes True when a container's exit triggers a
 * `RestartAllContainers` rule. It stays True until the old containers are removed.
 */
function restartingAllCondition(
  { pod, runtime, previous }: StatusInput,
  { phase }: PodStatus,
): Record<string, ConditionState> {
  if (!mayRestartAll(pod)) return {};
  const isUnderWay =
    isConditionTrue(previous, 'AllContainersRestarting') &&
    containersOf(pod).some(({ name }) => containersNamed(runtime, name).length > 0);
  const verdict =
    isUnderWay || mustRestartAll(pod, runtime)
      ? {
          status: 'True',
          reason: 'RestartAllContainersStarted',
          message: 'container exited with restart policy rule',
        }
      : { status: 'False' };
  return { AllContainersRestarting: terminalConditionState(phase) ?? verdict };
}
