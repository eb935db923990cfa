/**
 * Calculates how many replicas bring CPU or memory usage to its target. For Pods that have just started or have no
 * metrics yet, it assumes the value that leads to the smaller change.
 * Source: pkg/controller/podautoscaler/replica_calculator.go, 1.36.4.
 */

import type { Pod } from '../../api/generated/core-v1.ts';
import { ownValue } from '../../api/own-value.ts';
import { isReady, timeOf } from '../../api/pod-state.ts';
import { quantityMillis } from '../../api/quantities.ts';
import { type Micros, seconds } from '../../sim/time.ts';

/** Usage within 10 percent of the target doesn't cause scaling. */
const TOLERANCE = 0.1;
/** For this long after a Pod starts, its CPU usage only counts while it's ready. */
const INITIALIZATION_SPAN = seconds(300);
const INITIAL_READINESS_SPAN = seconds(30);
const WINDOW = seconds(15);

export interface ResourceTarget {
  readonly resource: string;
  /** The container to measure. Defaults to all of the Pod's containers. */
  readonly container?: string;
  /** The target usage, as a percentage of the Pods' requests. */
  readonly utilization?: number;
  /** The target usage per Pod, in milli-units such as millicores. Used if `utilization` isn't set. */
  readonly average?: number;
}

export interface ReplicaProposal {
  readonly replicas: number;
  readonly utilization?: number;
  /** The measured average usage per Pod, in milli-units such as millicores. */
  readonly average: number;
}

/** Each Pod's usage in milli-units such as millicores, by Pod name. */
export type PodUsage = ReadonlyMap<string, number>;

/** Proposes a replica count. Throws an Error with the reason if it can't be calculated. */
export function proposeReplicas(
  current: number,
  pods: readonly Pod[],
  measured: PodUsage,
  target: ResourceTarget,
  now: Micros,
): ReplicaProposal {
  if (pods.length === 0) throw new Error('no pods returned by selector while calculating replica count');
  const { ready, ignored, missing } = groupPods(pods, measured, target, now);
  const requests = target.utilization === undefined ? undefined : requestsOf(pods, target);
  const usage = new Map([...measured].filter(([name]) => !ignored.includes(name)));
  if (usage.size === 0) throw new Error('did not receive metrics for any ready pods');
  const { ratio, ...measuredNow } = computeUsageRatio(usage, requests, target);
  const unchanged = { ...measuredNow, replicas: current };
  const countsIgnored = ignored.length > 0 && ratio > 1;
  if (!countsIgnored && missing.length === 0)
    return isWithinTolerance(ratio) ? unchanged : { ...measuredNow, replicas: Math.ceil(ratio * ready) };
  const fullUsageOf = (name: string): number => requests?.get(name) ?? target.average ?? 0;
  if (ratio !== 1) for (const name of missing) usage.set(name, ratio < 1 ? fullUsageOf(name) : 0);
  if (countsIgnored) for (const name of ignored) usage.set(name, 0);
  const { ratio: adjustedRatio } = computeUsageRatio(usage, requests, target);
  const replicas = Math.ceil(adjustedRatio * usage.size);
  const changesDirection = (ratio < 1 && adjustedRatio > 1) || (ratio > 1 && adjustedRatio < 1);
  const contradicts = (adjustedRatio < 1 && replicas > current) || (adjustedRatio > 1 && replicas < current);
  return isWithinTolerance(adjustedRatio) || changesDirection || contradicts
    ? unchanged
    : { ...measuredNow, replicas };
}

const isWithinTolerance = (ratio: number): boolean => Math.abs(1 - ratio) <= TOLERANCE;

function groupPods(pods: readonly Pod[], measured: PodUsage, { resource }: ResourceTarget, now: Micros) {
  const groups = { ready: 0, ignored: [] as string[], missing: [] as string[] };
  for (const pod of pods) {
    const { metadata, status } = pod;
    const { name = '' } = metadata;
    if (metadata.deletionTimestamp || status.phase === 'Failed') continue;
    if (status.phase === 'Pending') groups.ignored.push(name);
    else if (!measured.has(name)) groups.missing.push(name);
    else if (resource === 'cpu' && isStarting(pod, now)) groups.ignored.push(name);
    else groups.ready++;
  }
  return groups;
}

function isStarting(pod: Pod, now: Micros): boolean {
  const condition = pod.status.conditions?.find(({ type }) => type === 'Ready');
  if (!condition || !pod.status.startTime) return true;
  const [started, changed] = [timeOf(pod.status.startTime), timeOf(condition.lastTransitionTime)];
  if (started + INITIALIZATION_SPAN > now) return !isReady(pod) || now < changed + WINDOW;
  return !isReady(pod) && started + INITIAL_READINESS_SPAN > changed;
}

function requestsOf(pods: readonly Pod[], { resource, container }: ResourceTarget): Map<string, number> {
  return new Map(
    pods.map(({ metadata: { name = '' }, spec }) => {
      const counted = spec.containers.filter((one) => container === undefined || one.name === container);
      const requests = counted.map((one) => {
        const request = ownValue(one.resources?.requests, resource);
        if (request === undefined)
          throw new Error(`missing request for ${resource} in container ${one.name} of Pod ${name}`);
        return quantityMillis(request);
      });
      return [name, requests.reduce((sum, request) => sum + request, 0)];
    }),
  );
}

function computeUsageRatio(
  usage: PodUsage,
  requests: PodUsage | undefined,
  { utilization, average = 1 }: ResourceTarget,
): { ratio: number; utilization?: number; average: number } {
  const known = [...usage].filter(([name]) => !requests || requests.has(name));
  const total = known.reduce((sum, [, value]) => sum + value, 0);
  const mean = Math.floor(total / Math.max(1, known.length));
  if (!requests || !utilization) return { ratio: mean / average, average: mean };
  const requested = known.reduce((sum, [name]) => sum + (requests.get(name) ?? 0), 0);
  if (requested === 0) throw new Error('no metrics returned matched known pods');
  const percent = Math.floor((total * 100) / requested);
  return { ratio: percent / utilization, utilization: percent, average: mean };
}
