/**
 * Finds the periods in which the Pod had a sandbox, and in which its node, kubelet or containerd was down.
 */
import type { Fault } from '#engine';
import { containersOf } from '../../../../../explain/questions/containers.ts';
import { aboutPod, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { msOf } from '../pod-status/spans.ts';

/** A period in milliseconds. Without `to`, it lasts until the end of the run. */
export interface Interval {
  readonly from: number;
  readonly to?: number | undefined;
}

export interface Outage extends Interval {
  readonly component: string;
}

export const isWithin = ({ from, to = Number.POSITIVE_INFINITY }: Interval, at: number): boolean =>
  from <= at && at < to;

export function readSandboxIntervals(run: Run, pod: string): Interval[] {
  const containers = new Set(containersOf(run, pod).map(({ data }) => data.id));
  const states = ofKind(aboutPod(run, pod), 'container.state').filter(({ data }) => !containers.has(data.id));
  return states
    .filter(({ data }) => data.state === 'running')
    .map((start) => {
      const end = states.find(({ id, data }) => id > start.id && data.id === start.data.id);
      return { from: msOf(start), to: end && msOf(end) };
    });
}

const stoppedIn = (fault: Fault): string | undefined => ('component' in fault ? fault.component : undefined);

export const readOutages = (run: Run, node: string): Outage[] =>
  ofKind(run.events, 'fault.began').flatMap((began) => {
    const stopped = stoppedIn(began.data);
    const component =
      stopped === node ? node : ['kubelet', 'containerd'].find((name) => stopped === `${name}/${node}`);
    const ended = ofKind(run.events, 'fault.ended').find(
      ({ id, data }) => id > began.id && stoppedIn(data) === stopped,
    );
    return component ? { component, from: msOf(began), to: ended && msOf(ended) } : [];
  });
