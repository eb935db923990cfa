/** Reads one container's starts, exits, probes and status from a trace. Times are in milliseconds. */

import type { Pod, TraceEvent } from '#engine';
import { findContainer } from '../../../../../explain/questions/containers.ts';
import { wasDeleted } from '../../../../../explain/questions/deletion.ts';
import { columnsOf } from '../../../../../explain/questions/pod-columns.ts';
import { containerStatusesOf, isReady } from '../../../../../explain/questions/pod-state.ts';
import { aboutPod, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { writesOf } from '../../../../../explain/questions/versions.ts';
import { type Backdrop, readBackdrop } from '../node/backdrop.ts';
import {
  type Attempt,
  findAnswerChanges,
  type ProbeAttempt,
  readProbeResults,
  readProxyRequests,
} from '../pod-status/attempts.ts';
import { msOf } from '../pod-status/spans.ts';
import { type Interval, type Outage, readOutages, readSandboxIntervals } from './intervals.ts';

/**
 * A container's exit. `noticedAt` is when the kubelet's polling loop (PLEG) saw it, and `storedAt` is when
 * the Pod's status showed it, if ever.
 */
export interface ContainerExit {
  readonly at: number;
  readonly code: number;
  readonly noticedAt: number | undefined;
  readonly storedAt: number | undefined;
  /** Whether the kubelet stopped the container, as opposed to it exiting by itself. */
  readonly wasStopped: boolean;
  /** The probe whose failure made the kubelet stop the container. */
  readonly failedProbe: ProbeAttempt['probe'] | undefined;
}

/** One instance of the container, from its start to its exit. Each restart creates a new one. */
export interface ContainerLife {
  readonly startedAt: number;
  /** The times at which the container started or stopped answering, as seen by requests and probes. */
  readonly answers: readonly Attempt[];
  /** The first few results of the probe, which are animated. */
  readonly probes: readonly Attempt[];
  /** When the probe failed, throughout the container's life. */
  readonly failureTimes: readonly number[];
  readonly exit: ContainerExit | undefined;
  /** The kubelet's back-off after the exit. */
  readonly wait: { readonly at: number; readonly seconds: number } | undefined;
}

/** The columns that `kubectl get pods` shows from the time `at` on. */
export interface StatusReport {
  readonly at: number;
  readonly ready: string;
  readonly status: string;
  readonly restarts: number;
  readonly isReady: boolean;
}

export interface Facts {
  readonly backdrop: Backdrop;
  readonly container: string;
  /** The container's `runAsUser`. */
  readonly user: number | undefined;
  /** The folder that the container's last words say it may not use. */
  readonly deniedFolder: string | undefined;
  readonly restartPolicy: string | undefined;
  /**
   * The kind of probe to show: one that got the container stopped, else one that failed, else any in the
   * spec.
   */
  readonly probe: ProbeAttempt['probe'] | undefined;
  /** When PLEG first found the container running. */
  readonly seenAt: number | undefined;
  readonly lives: readonly ContainerLife[];
  readonly reports: readonly StatusReport[];
  readonly sandboxes: readonly Interval[];
  readonly outages: readonly Outage[];
  readonly isDeleted: boolean;
  readonly end: number;
}

/** Kubernetes' default `failureThreshold`: how many failures in a row make a probe count as failed. */
export const FAILURE_THRESHOLD = 3;
const MAX_LIVES = 8;
const MAX_CHANGES = 6;
const MAX_FAILURES = 30;
const MAX_REPORTS = 40;

export function read(run: Run, pod: string, _isEdited?: boolean, containerName?: string): Facts | undefined {
  const writes = writesOf(run, pod);
  const stored = writes.at(-1)?.data.value as Pod | undefined;
  const spec = findContainer(stored, containerName);
  const states = ofKind(aboutPod(run, pod), 'container.state').filter(
    ({ data }) => data.container === spec?.name,
  );
  const starts = states.filter(({ data }) => data.state === 'running');
  const [first] = starts;
  if (!spec || !first) return undefined;
  const end = msOf(starts[MAX_LIVES] ?? run.events.at(-1) ?? first);
  const probes = readProbeResults(run, pod).filter(({ container }) => container === spec.name);
  const visits = readProxyRequests(run, pod);
  const exits = starts.slice(0, MAX_LIVES).map(({ data: { id } }) => {
    const exited = states.find(({ data }) => data.id === id && data.state === 'exited');
    return exited && readExit(run, pod, exited, probes);
  });
  const probe =
    exits.find((exit) => exit?.failedProbe)?.failedProbe ??
    probes.find(({ works }) => !works)?.probe ??
    (['liveness', 'readiness', 'startup'] as const).find((kind) => spec[`${kind}Probe`]);
  const lives = exits.map((exit, index): ContainerLife => {
    const [startedAt, next] = [msOf(starts[index] ?? first), starts[index + 1]];
    const isDuring = ({ at }: Attempt): boolean => at >= startedAt && at <= (exit?.at ?? end);
    const probesDuringLife = probes.filter(isDuring);
    const results = probesDuringLife.filter((each) => each.probe === probe);
    const failureTimes = results.filter(({ works }) => !works).map(({ at }) => at);
    const stride = Math.ceil(failureTimes.length / MAX_FAILURES);
    return {
      startedAt,
      answers: findAnswerChanges(startedAt, visits.filter(isDuring), probesDuringLife).slice(0, MAX_CHANGES),
      probes: withoutRepeats(results).slice(0, MAX_CHANGES),
      failureTimes: failureTimes.filter((_, position) => position % stride === 0),
      exit,
      wait: exit && readBackOff(run, pod, spec.name, exit.at, next ? msOf(next) : end),
    };
  });
  const reports = writes
    .map(reportOf)
    .filter((report, index, all) => report.at <= end && columnsIn(report) !== columnsIn(all[index - 1]))
    .slice(0, MAX_REPORTS);
  const seen = ofKind(run.events, 'pleg.event').find(
    ({ data }) => data.container === first.data.id && data.type === 'ContainerStarted',
  );
  return {
    backdrop: readBackdrop(run, pod),
    sandboxes: readSandboxIntervals(run, pod),
    outages: readOutages(run, stored?.spec.nodeName ?? ''),
    isDeleted: wasDeleted(run, pod),
    seenAt: seen && msOf(seen),
    container: spec.name,
    user: spec.securityContext?.runAsUser ?? stored?.spec.securityContext?.runAsUser,
    deniedFolder: findDeniedFolder(states.findLast(({ data }) => data.state === 'exited')?.data.lastLine),
    restartPolicy: stored?.spec.restartPolicy,
    probe,
    lives,
    reports,
    end,
  };
}

const findDeniedFolder = (line = ''): string | undefined =>
  /(\/[\w./-]+)\/[\w.-]+[^/]*(?:Permission denied|Read-only file system)/.exec(line)?.[1];

function readExit(
  run: Run,
  pod: string,
  exited: TraceEvent<'container.state'>,
  probes: readonly ProbeAttempt[],
): ContainerExit {
  const { id, exitCode = 0 } = exited.data;
  const at = msOf(exited);
  const noticed = ofKind(run.events.slice(exited.id), 'pleg.event').find(({ data }) => data.container === id);
  const stored = writesOf(run, pod).find(
    (write) => write.id > exited.id && !showsRunning(write.data.value as Pod, id),
  );
  const wasStopped = ofKind(run.events.slice(0, exited.id), 'cri.called').some(
    ({ data }) => data.method === 'StopContainer' && JSON.stringify(data.request).includes(id),
  );
  const last = probes.findLast((each) => each.at <= at && each.probe !== 'readiness');
  return {
    at,
    code: exitCode,
    noticedAt: noticed && msOf(noticed),
    storedAt: stored && msOf(stored),
    wasStopped,
    failedProbe: wasStopped && last && !last.works ? last.probe : undefined,
  };
}

/**
 * Whether the Pod's status shows this container as running. Checking for "exited" wouldn't work, because a
 * container that's restarted at once is never shown that way.
 */
const showsRunning = (pod: Pod, id: string): boolean =>
  containerStatusesOf(pod).some(({ containerID, state }) => state?.running && containerID?.endsWith(id));

/**
 * Reads the restart back-off from a sync error such as `back-off 1m20s restarting failed container=nginx`.
 */
function readBackOff(
  run: Run,
  pod: string,
  container: string,
  from: number,
  to: number,
): ContainerLife['wait'] {
  for (const event of ofKind(aboutPod(run, pod), 'sync.finished')) {
    const [, minutes = 0, seconds, name] =
      /back-off (?:(\d+)m)?(\d+)s restarting failed container=(\S+)/.exec(event.data.error ?? '') ?? [];
    const at = msOf(event);
    if (name === container && at >= from && at <= to)
      return { at, seconds: 60 * Number(minutes) + Number(seconds) };
  }
  return undefined;
}

/** Keeps only the first `FAILURE_THRESHOLD` failures of each consecutive series. */
const withoutRepeats = (probes: readonly Attempt[]): Attempt[] =>
  probes
    .filter(
      (_, index) =>
        index < FAILURE_THRESHOLD ||
        probes.slice(index - FAILURE_THRESHOLD, index + 1).some(({ works }) => works),
    )
    .map(({ at, works }) => ({ at, works }));

function reportOf(write: TraceEvent<'etcd.put'>): StatusReport {
  const pod = write.data.value as Pod;
  const { phase, containerStatuses = [] } = pod.status;
  // Until the Pod has started, kubectl also counts the restarts of its init containers.
  const counted = phase === 'Pending' ? containerStatusesOf(pod) : containerStatuses;
  return {
    at: msOf(write),
    ...columnsOf(pod, write.at),
    restarts: counted.reduce((sum, { restartCount }) => sum + restartCount, 0),
    isReady: isReady(pod),
  };
}

const columnsIn = (report: StatusReport | undefined): string => JSON.stringify({ ...report, at: 0 });

export const isSuccess = ({ code, wasStopped }: ContainerExit): boolean => code === 0 && !wasStopped;

/** Whether the kubelet stopped and replaced the first container, although no running container failed a request. */
export function isReplacedWhileAnswering({ lives }: Pick<Facts, 'lives'>): boolean {
  const answers = lives.flatMap((life) => life.answers);
  const isReplaced = lives[0]?.exit?.wasStopped === true && lives.length > 1;
  return isReplaced && answers.length > 0 && answers.every(({ works }) => works);
}

/**
 * How many ms kubectl still showed the first container as running after its exit. Undefined if the status
 * never caught up.
 */
export function statusLagOf({ lives }: Facts): number | undefined {
  const exit = lives[0]?.exit;
  return exit?.storedAt === undefined ? undefined : exit.storedAt - exit.at;
}
