/** What a watched Pod is still waiting for, such as the end of a `sleep` or a probe's first run. */
import type { Probe } from '../../../engine/api/generated/core-v1.ts';
import { sleepOf } from './known.ts';
import type { Look, ProbeResult, Seen } from './look.ts';

export interface Wait {
  /** Missing if the whole Pod waits. */
  readonly container?: string;
  /** In seconds since the Pod was created. */
  readonly until: number;
  /** The wait is for the end of something that has started well. */
  readonly isEnd?: boolean;
}

/** Enough to pull an image, and to see whether its container stays up. */
const START_SECONDS = 30;
/** Enough for the kubelet to notice a change, and to report it. */
const REPORT_SECONDS = 5;

/** Some of the waits may be over. */
export function waitsIn({ pod: { metadata, spec, status }, containers }: Look): Wait[] {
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
      const seconds = postStart?.sleep?.seconds ?? sleepOf(postStart?.exec?.command ?? []) ?? 0;
      return Number.isFinite(seconds) ? seconds : 0;
    });
  const { activeDeadlineSeconds: deadline, terminationGracePeriodSeconds: grace = 30 } = spec;
  return [
    { until: hooks.reduce((sum, seconds) => sum + seconds, lastChange) + START_SECONDS },
    ...(deadline ? [{ until: deadline + grace + REPORT_SECONDS, isEnd: true }] : []),
    ...containers.flatMap((seen) => {
      const startedAt = seen.status.state?.running?.startedAt;
      return (startedAt ? waitsOf(seen, grace) : []).map((wait) => ({
        ...wait,
        container: seen.container.name,
        until: ageAt(startedAt) + wait.until + REPORT_SECONDS,
      }));
    }),
  ];
}

/** The times count from the container's start. */
function waitsOf({ container, status, isInit, probes }: Seen, grace: number): Wait[] {
  const { command = [], args = [], startupProbe, livenessProbe, readinessProbe } = container;
  const sleep = sleepOf([...command, ...args]) ?? Number.POSITIVE_INFINITY;
  const killing = (probe: Probe | undefined, last: ProbeResult | undefined): number[] => {
    if (!probe || (last && last.result !== 'failure')) return [];
    if (!last) return [timeFor(probe, 1)];
    const failed = timeFor(probe, probe.failureThreshold ?? 3);
    return [failed, failed + (probe.terminationGracePeriodSeconds ?? grace)];
  };
  // The other probes only begin once the startup probe has passed.
  const times = status.started
    ? killing(livenessProbe, probes.liveness)
    : killing(startupProbe, probes.startup);
  if (
    status.started &&
    !status.ready &&
    readinessProbe &&
    (probes.readiness?.result ?? 'success') === 'success'
  )
    times.push(timeFor(readinessProbe, readinessProbe.successThreshold ?? 1));
  // A probe that begins late has its first run at most one period after the startup probe's last.
  const delay = status.started && startupProbe ? timeFor(startupProbe, 1) : 0;
  return [
    ...times.map((until) => ({ until: until + delay })),
    ...(Number.isFinite(sleep) ? [{ until: sleep, isEnd: !isInit }] : []),
  ];
}

/** The latest time at which a probe has run this often. */
const timeFor = ({ initialDelaySeconds = 0, periodSeconds = 10, timeoutSeconds = 1 }: Probe, runs: number) =>
  initialDelaySeconds + runs * Math.max(periodSeconds, timeoutSeconds) + timeoutSeconds;
