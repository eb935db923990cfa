/** Turns a watched Pod's diagnoses into the failures that the Mutate workbench and the later steps report. */

import { quantityValue } from '@one-pod/simulator/api/quantities.ts';
import type { Cluster, Container, Pod } from '#engine';
import {
  type ContainerHistory,
  type PodHistory,
  readContainerHistories,
} from '../../questions/pod-history.ts';
import type { ClueKind } from '../../why/causes/clue.ts';
import { listDiagnoses } from '../../why/causes/diagnose.ts';
import type { PodFailure } from '../../why/causes/diagnose-run.ts';
import { type ProbeKind, probeOf, wasKilled } from '../../why/causes/stages.ts';
import { INIT_OUT_OF_MEMORY } from '../../why/messages/clues.ts';
import { containersOf } from './changed-pods.ts';
import { lastResultOf, type StartupWait } from './waits.ts';

/** How a failure shows in a Pod that does start. A failure without a symptom is reported as "won't run". */
export type Symptom = 'restarts' | 'unready' | 'init' | 'unfinished' | 'stopped';

export interface StartFailure {
  /** The diagnosis's clue, such as `hook failed`. */
  readonly cause?: ClueKind | undefined;
  readonly symptom?: Symptom | undefined;
  /** The failing container's name. Unset if the failure concerns the whole Pod. */
  readonly container?: string | undefined;
  /** A reason code, such as `CreateContainerConfigError` or `CrashLoopBackOff`. */
  readonly reason: string;
  /** The kubelet's message, the probe's output, or the error in the container's log. */
  readonly message: string;
  readonly exitCode?: number;
  /** The probe that fails. */
  readonly probe?: ProbeKind;
  /** The memory limit under which the runtime can't even create a container. */
  readonly limit?: string;
  /** The path of the container's program, if a volume is mounted over its folder. */
  readonly hiddenProgram?: string;
}

/** Adds a failure's details, such as the error in its log. Returns undefined if the Pod is only waiting. */
export async function toStartFailure(
  failure: PodFailure,
  history: PodHistory,
  cluster: Cluster,
): Promise<StartFailure | undefined> {
  const { stage, clue, quote = '', willRestart } = failure;
  const { last: pod } = history;
  if (stage === 'turned away')
    return { cause: clue?.kind, symptom: 'stopped', reason: `${pod.status.reason}`, message: quote };
  const container = readContainerHistories(history).find(({ spec }) => spec.name === failure.container);
  const known = { cause: clue?.kind, container: failure.container };
  const [noMemory] = INIT_OUT_OF_MEMORY.exec(quote) ?? [];
  if (noMemory) {
    const limit = limitOf(container?.spec ?? {}) ?? lowestLimitIn(pod);
    return {
      ...known,
      reason: container ? 'StartError' : 'FailedCreatePodSandBox',
      message: noMemory,
      limit,
    };
  }
  if (!container) return undefined;
  const [probe, symptom] = [probeOf(failure), willRestart ? 'restarts' : 'stopped'] as const;
  if (probe) return { ...known, symptom, ...readProbeFailure(container, probe) };
  if (wasKilled(failure)) return { ...known, symptom, reason: 'FailedPostStartHook', message: '' };
  const { state, lastState } = container.status ?? {};
  const exit = failure.exit ?? state?.terminated ?? lastState?.terminated;
  if (!exit)
    return { ...known, reason: `${state?.waiting?.reason}`, message: quote.replace(/ \(pod: .*/, '') };
  const { exitCode } = exit;
  if (clue?.kind === 'out of memory') return { ...known, exitCode, reason: 'OOMKilled', message: '' };
  const reason = willRestart ? 'CrashLoopBackOff' : 'Error';
  if (exitCode === 0) return { ...known, symptom, exitCode, reason, message: '' };
  const flags = `-n ${pod.metadata.namespace} -c ${failure.container}${stage === 'restarted' ? ' -p' : ''}`;
  const lines = (await cluster.kubectl(`logs ${pod.metadata.name} ${flags}`)).stdout.trim().split('\n');
  const error = lines.find((line) => /^(?:nginx: \[emerg\]|Error:)/.test(line));
  return { ...known, exitCode, reason, message: exit.message ?? error ?? lines.at(-1) ?? '' };
}

/**
 * Finds where a Pod without failures is stuck, such as in an init container that never exits. `waits` are the
 * waits that are still pending.
 */
export function findStalls(history: PodHistory, waits: readonly StartupWait[]): StartFailure[] {
  const { last: pod, reports } = history;
  const { phase } = pod.status;
  if (phase === 'Succeeded') return [];
  const [containers, diagnoses] = [readContainerHistories(history), listDiagnoses(pod, reports)];
  const hasOneEnded = containers.some(({ isInit, status }) => !isInit && status?.state?.terminated);
  const isStarting = waits.some(({ isEnd }) => !isEnd);
  const stalls = containers.flatMap((each): StartFailure | [] => {
    const container = each.spec.name;
    const diagnosis = diagnoses.find((candidate) => candidate.container === container);
    const probe = diagnosis && probeOf(diagnosis);
    // A sidecar's probe may be waiting for a container that hasn't started.
    const mayPass = phase === 'Pending' && isStarting && probe === 'readiness';
    if (probe && !mayPass && (lastResultOf(each, probe) ?? 'success') !== 'success')
      return { cause: diagnosis.clue?.kind, container, symptom: 'unready', ...readProbeFailure(each, probe) };
    if (waits.some((wait) => wait.container === container)) return [];
    if (diagnosis?.stage === 'initializing')
      return { symptom: 'init', container, reason: 'Init', message: '' };
    return hasOneEnded && each.status?.state?.running && pod.spec.containers.includes(each.spec)
      ? { symptom: 'unfinished', container, reason: 'NotReady', message: '' }
      : [];
  });
  const isStuck = stalls.length === 0 && !isStarting && phase !== 'Running';
  return isStuck ? [{ reason: `${phase}`, message: '' }] : stalls;
}

function readProbeFailure({ probes }: ContainerHistory, probe: ProbeKind): StartFailure {
  const { output = '' } =
    probes.findLast(({ data }) => data.probe === probe && data.result !== 'success')?.data ?? {};
  // Strip the start of the runtime's error, because its ids differ for each Pod.
  return { probe, reason: 'Unhealthy', message: output.replace(/^.*(?=exec: ")/s, '').trim() };
}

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
