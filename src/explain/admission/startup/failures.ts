/** Finds the failures in a snapshot of a Pod, for the startup check in check.ts. */
import type { Container, Pod } from '#engine';
import { quantityValue } from '../../../engine/api/quantities.ts';
import { containersOf } from './changed-pods.ts';
import type { ContainerSnapshot, PodSnapshot, ProbeResult } from './pod-snapshot.ts';
import type { StartupWait } from './waits.ts';

/** How a failure shows in a Pod that does start. A failure without a symptom is reported as "won't run". */
export type Symptom = 'restarts' | 'unready' | 'init' | 'unfinished' | 'stopped';

export interface StartFailure {
  readonly symptom?: Symptom | undefined;
  /** The failing container's name. Unset if the failure concerns the whole Pod. */
  readonly container?: string | undefined;
  /** A reason code, such as `CreateContainerConfigError` or `CrashLoopBackOff`. */
  readonly reason: string;
  /** The kubelet's message, the probe's output, or the error in the container's log. */
  readonly message: string;
  readonly exitCode?: number;
  /** The probe that fails. */
  readonly probe?: ProbeResult['probe'];
  /** The memory limit under which the runtime can't even create a container. */
  readonly limit?: string;
  /** The path of the container's program, if a volume is mounted over its folder. */
  readonly hiddenProgram?: string;
}

const OUT_OF_MEMORY = /container init was OOM-killed[^:"]*/;

/** Finds the failures that waiting longer wouldn't resolve, such as a crash loop. */
export async function findFailures(snapshot: PodSnapshot): Promise<StartFailure[]> {
  const { pod, containers, sandboxError } = snapshot;
  const { reason, message = '' } = pod.status;
  if (reason) return [{ symptom: 'stopped', reason, message }];
  const [noSandbox] = OUT_OF_MEMORY.exec(sandboxError) ?? [];
  if (noSandbox) return [{ reason: 'FailedCreatePodSandBox', message: noSandbox, limit: lowestLimitIn(pod) }];
  const failures: StartFailure[] = [];
  for (const containerSnapshot of containers) {
    const failure = await failureOf(containerSnapshot, snapshot);
    if (failure) failures.push({ ...failure, container: containerSnapshot.container.name });
  }
  return failures;
}

async function failureOf(
  containerSnapshot: ContainerSnapshot,
  { pod, logOf }: PodSnapshot,
): Promise<StartFailure | undefined> {
  const { container, status, isInit, fatalProbe } = containerSnapshot;
  const ended = status.state?.terminated ?? status.lastState?.terminated;
  if (!ended) {
    const { reason, message = '' } = status.state?.waiting ?? {};
    if (!reason || reason === 'PodInitializing' || reason === 'ContainerCreating') return undefined;
    return { reason, message: message.replace(/ \(pod: .*/, '') };
  }
  const { exitCode } = ended;
  const [noMemory] = OUT_OF_MEMORY.exec(ended.message ?? '') ?? [];
  if (noMemory)
    return { reason: 'StartError', message: noMemory, limit: limitOf(container) ?? lowestLimitIn(pod) };
  if (ended.reason === 'OOMKilled') return { exitCode, reason: ended.reason, message: '' };
  const policy = container.restartPolicy ?? pod.spec.restartPolicy;
  const isSidecar = !isInit && !pod.spec.containers.includes(container);
  // The kubelet stops the sidecars of a Pod that has finished.
  if (isSidecar && !status.lastState?.terminated && pod.status.phase !== 'Running') return undefined;
  if (fatalProbe)
    return probeFailure(fatalProbe, status.state?.terminated && policy !== 'Always' ? 'stopped' : 'restarts');
  if (exitCode === 0)
    return policy === 'Always' && !isInit
      ? { symptom: 'restarts', exitCode, reason: 'CrashLoopBackOff', message: '' }
      : undefined;
  const lines = (await logOf(containerSnapshot)).trim().split('\n');
  return {
    exitCode,
    reason: policy === 'Never' ? 'Error' : 'CrashLoopBackOff',
    message:
      ended.message ?? lines.find((line) => /^(?:nginx: \[emerg\]|Error:)/.test(line)) ?? lines.at(-1) ?? '',
  };
}

/**
 * Finds where a Pod is stuck, such as in an init container that never exits. Call it if `findFailures` found
 * nothing. `waits` are the waits that are still pending.
 */
export function findStalls({ pod, containers }: PodSnapshot, waits: readonly StartupWait[]): StartFailure[] {
  const { phase } = pod.status;
  if (phase === 'Succeeded') return [];
  const hasOneEnded = containers.some(({ isInit, status }) => !isInit && status.state?.terminated);
  const isStarting = waits.some(({ isEnd }) => !isEnd);
  const stalls = containers.flatMap(({ container, status, isInit, probes }): StartFailure[] => {
    const { name } = container;
    const containerWaits = waits.filter((wait) => wait.container === name);
    if (!status.state?.running) return [];
    if (isInit)
      return containerWaits.length > 0
        ? []
        : [{ symptom: 'init', container: name, reason: 'Init', message: '' }];
    const failing = [probes.startup, probes.readiness].find((each) => each && each.result !== 'success');
    // A sidecar's probe may be waiting for a container that hasn't started.
    const mayPass = phase === 'Pending' && isStarting && failing?.probe === 'readiness';
    if (failing && !status.ready && !mayPass)
      return [{ ...probeFailure(failing, 'unready'), container: name }];
    return hasOneEnded && containerWaits.length === 0 && pod.spec.containers.includes(container)
      ? [{ symptom: 'unfinished', container: name, reason: 'NotReady', message: '' }]
      : [];
  });
  const isStuck = stalls.length === 0 && !isStarting && phase !== 'Running';
  return isStuck ? [{ reason: `${phase}`, message: '' }] : stalls;
}

const probeFailure = ({ probe, output }: ProbeResult, symptom: Symptom): StartFailure => ({
  symptom,
  probe,
  reason: 'Unhealthy',
  // Strip the start of the runtime's error, because its ids differ for each Pod.
  message: output.replace(/^.*(?=exec: ")/s, '').trim(),
});

const limitOf = ({ resources }: Pick<Container, 'resources'>): string | undefined =>
  resources?.limits?.['memory'];

/**
 * Returns the lowest memory limit of the Pod and its containers, or '' if there's none. 0 means unlimited.
 */
export const lowestLimitIn = (pod: Pod): string =>
  [pod.spec, ...containersOf(pod)]
    .flatMap((each) => limitOf(each) ?? [])
    .filter((limit) => quantityValue(limit) > 0)
    .sort((a, b) => quantityValue(a) - quantityValue(b))[0] ?? '';
