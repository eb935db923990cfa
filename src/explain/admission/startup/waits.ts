/**
 * Works out what a Pod is still waiting for, such as the end of a `sleep` or a probe's first run. The startup
 * check uses this to decide how long to watch the Pod.
 */
import type { Probe } from '@one-pod/simulator/api/generated/core-v1.ts';
import { sleepSecondsOf } from '../../manifest/commands.ts';
import {
  type ContainerHistory,
  type PodHistory,
  readContainerHistories,
} from '../../questions/pod-history.ts';
import type { ProbeKind } from '../../why/causes/stages.ts';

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
export function listWaits(history: PodHistory): StartupWait[] {
  const { metadata, spec, status } = history.last;
  const containers = readContainerHistories(history);
  if (status.phase === 'Succeeded' || status.phase === 'Failed') return [];
  const ageAt = (time: string | null | undefined): number =>
    time ? (Date.parse(time) - Date.parse(`${metadata.creationTimestamp}`)) / 1_000 : 0;
  const lastChange = Math.max(
    0,
    ...containers.map(({ status: { state } = {} }) =>
      ageAt(state?.running?.startedAt ?? state?.terminated?.finishedAt),
    ),
  );
  // The kubelet starts one container at a time, and reports none of them during a `postStart` hook.
  const hooks = containers
    .filter(({ status }) => status?.state?.waiting)
    .map(({ spec: { lifecycle: { postStart } = {} } }) => {
      const seconds = postStart?.sleep?.seconds ?? sleepSecondsOf(postStart?.exec?.command ?? []) ?? 0;
      return Number.isFinite(seconds) ? seconds : 0;
    });
  const { activeDeadlineSeconds: deadline, terminationGracePeriodSeconds: grace = 30 } = spec;
  return [
    { until: hooks.reduce((sum, seconds) => sum + seconds, lastChange) + START_SECONDS },
    ...(deadline ? [{ until: deadline + grace + REPORT_SECONDS, isEnd: true }] : []),
    ...containers.flatMap((container) => {
      const startedAt = container.status?.state?.running?.startedAt;
      return (startedAt ? containerWaits(container, grace) : []).map((wait) => ({
        ...wait,
        container: container.spec.name,
        until: ageAt(startedAt) + wait.until + REPORT_SECONDS,
      }));
    }),
  ];
}

/** Lists the waits of a running container, with `until` relative to the container's start. */
function containerWaits(container: ContainerHistory, grace: number): StartupWait[] {
  const { command = [], args = [], startupProbe, livenessProbe, readinessProbe } = container.spec;
  const { started, ready } = container.status ?? {};
  const sleep = sleepSecondsOf([...command, ...args]) ?? Number.POSITIVE_INFINITY;
  const killTimes = (probe: Probe | undefined, last: string | undefined): number[] => {
    if (!probe || (last && last !== 'failure')) return [];
    if (!last) return [maxSecondsFor(probe, 1)];
    const failed = maxSecondsFor(probe, probe.failureThreshold ?? 3);
    return [failed, failed + (probe.terminationGracePeriodSeconds ?? grace)];
  };
  // The other probes only begin once the startup probe has passed.
  const times = started
    ? killTimes(livenessProbe, lastResultOf(container, 'liveness'))
    : killTimes(startupProbe, lastResultOf(container, 'startup'));
  if (
    started &&
    !ready &&
    readinessProbe &&
    (lastResultOf(container, 'readiness') ?? 'success') === 'success'
  )
    times.push(maxSecondsFor(readinessProbe, readinessProbe.successThreshold ?? 1));
  // A probe that begins late has its first run at most one period after the startup probe's last.
  const delay = started && startupProbe ? maxSecondsFor(startupProbe, 1) : 0;
  return [
    ...times.map((until) => ({ until: until + delay })),
    ...(Number.isFinite(sleep) ? [{ until: sleep, isEnd: !container.isInit }] : []),
  ];
}

export const lastResultOf = ({ probes }: ContainerHistory, probe: ProbeKind): string | undefined =>
  probes.findLast(({ data }) => data.probe === probe)?.data.result;

/** Returns the most seconds that a probe can take to complete `runs` runs. */
const maxSecondsFor = (
  { initialDelaySeconds = 0, periodSeconds = 10, timeoutSeconds = 1 }: Probe,
  runs: number,
) => initialDelaySeconds + runs * Math.max(periodSeconds, timeoutSeconds) + timeoutSeconds;
