/**
 * Works out what a Pod is still waiting for, such as the end of a `sleep` or a probe's first run. The startup
 * check uses this to decide how long to watch the Pod.
 */
import type { Probe } from '../../../engine/api/generated/core-v1.ts';
import { sleepSecondsOf } from '../../manifest/commands.ts';
import type { ContainerSnapshot, PodSnapshot, ProbeResult } from './pod-snapshot.ts';

export interface StartupWait {
  /** The waiting container's name. Unset if the wait applies to the whole Pod. */
  readonly container?: string;
  /** When the wait ends, in seconds since the Pod was created. */
  readonly until: number;
  /** Whether the wait is for a container's exit or the Pod's deadline, as opposed to a part of startup. */
  readonly isEnd?: boolean;
}

/** The time allowed for pulling an image and seeing whether its container stays up. */
const START_SECONDS = 30;
/** The time allowed for the kubelet to notice a change and report it. */
const REPORT_SECONDS = 5;

/** Lists a Pod's waits, including any that are already over. */
export function listWaits({ pod: { metadata, spec, status }, containers }: PodSnapshot): StartupWait[] {
  if (status.phase === 'Succeeded' || status.phase === 'Failed') return [];
  const ageAt = (time: string | null | undefined): number =>
    time ? (Date.parse(time) - Date.parse(`${metadata.creationTimestamp}`)) / 1_000 : 0;
  const lastChange = Math.max(
    0,
    ...containers.map(({ status: { state } }) =>
      ageAt(state?.running?.startedAt ?? state?.terminated?.finishedAt),
    ),
  );
  // The kubelet starts one container at a time, and reports none of them during a `postStart` hook.
  const hooks = containers
    .filter(({ status }) => status.state?.waiting)
    .map(({ container: { lifecycle: { postStart } = {} } }) => {
      const seconds = postStart?.sleep?.seconds ?? sleepSecondsOf(postStart?.exec?.command ?? []) ?? 0;
      return Number.isFinite(seconds) ? seconds : 0;
    });
  const { activeDeadlineSeconds: deadline, terminationGracePeriodSeconds: grace = 30 } = spec;
  return [
    { until: hooks.reduce((sum, seconds) => sum + seconds, lastChange) + START_SECONDS },
    ...(deadline ? [{ until: deadline + grace + REPORT_SECONDS, isEnd: true }] : []),
    ...containers.flatMap((snapshot) => {
      const startedAt = snapshot.status.state?.running?.startedAt;
      return (startedAt ? containerWaits(snapshot, grace) : []).map((wait) => ({
        ...wait,
        container: snapshot.container.name,
        until: ageAt(startedAt) + wait.until + REPORT_SECONDS,
      }));
    }),
  ];
}

/** Lists the waits of a running container, with `until` relative to the container's start. */
function containerWaits(
  { container, status, isInit, probes }: ContainerSnapshot,
  grace: number,
): StartupWait[] {
  const { command = [], args = [], startupProbe, livenessProbe, readinessProbe } = container;
  const sleep = sleepSecondsOf([...command, ...args]) ?? Number.POSITIVE_INFINITY;
  const killTimes = (probe: Probe | undefined, last: ProbeResult | undefined): number[] => {
    if (!probe || (last && last.result !== 'failure')) return [];
    if (!last) return [maxSecondsFor(probe, 1)];
    const failed = maxSecondsFor(probe, probe.failureThreshold ?? 3);
    return [failed, failed + (probe.terminationGracePeriodSeconds ?? grace)];
  };
  // The other probes only begin once the startup probe has passed.
  const times = status.started
    ? killTimes(livenessProbe, probes.liveness)
    : killTimes(startupProbe, probes.startup);
  if (
    status.started &&
    !status.ready &&
    readinessProbe &&
    (probes.readiness?.result ?? 'success') === 'success'
  )
    times.push(maxSecondsFor(readinessProbe, readinessProbe.successThreshold ?? 1));
  // A probe that begins late has its first run at most one period after the startup probe's last.
  const delay = status.started && startupProbe ? maxSecondsFor(startupProbe, 1) : 0;
  return [
    ...times.map((until) => ({ until: until + delay })),
    ...(Number.isFinite(sleep) ? [{ until: sleep, isEnd: !isInit }] : []),
  ];
}

/** Returns the most seconds that a probe can take to complete `runs` runs. */
const maxSecondsFor = (
  { initialDelaySeconds = 0, periodSeconds = 10, timeoutSeconds = 1 }: Probe,
  runs: number,
) => initialDelaySeconds + runs * Math.max(periodSeconds, timeoutSeconds) + timeoutSeconds;
