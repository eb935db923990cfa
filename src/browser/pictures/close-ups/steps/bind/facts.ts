/** What the trace says about binding: when the scheduler counted each Pod on a node, and when etcd did. */
import type { Node, Pod, TraceEvent } from '#engine';
import { nameOf, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { readCycles, type SchedulingCycle } from '../../../../../explain/questions/scheduling.ts';
import { objectsOf, writesOf } from '../../../../../explain/questions/versions.ts';
import { insufficientResources } from '../../../../../explain/why/messages/refusals.ts';
import { allocatableCpuOf, cpuRequestOf, podsBefore, sumCpuRequestsBefore } from '../scheduling/cpu.ts';
import { lacksNode } from '../scheduling/missing-node.ts';
import { isKubeletDown } from '../store/outages.ts';

/** One attempt to place a Pod. Times are milliseconds since the first attempt started. */
export interface Attempt {
  readonly pod: string;
  readonly cpuMillis: number;
  /** When the Pod was first stored, without a node. */
  readonly created: number;
  readonly started: number;
  readonly decided: number;
  /** The node that the scheduler reserved ("assumed") for the Pod. Undefined if it found none. */
  readonly node?: string | undefined;
  /** Why the scheduler ruled out `Facts.node` for this Pod. */
  readonly refusal?: string | undefined;
  /** If no node fits the Pod: those that were ruled out by something other than a lack of room. */
  readonly barred?: readonly string[];
  /** The node on which the scheduler makes room for the Pod, by preempting others. */
  readonly nominated?: string | undefined;
  /** When the Binding was sent. */
  readonly sent?: number | undefined;
  readonly stored?: number | undefined;
  /** The node in the stored Pod. A reader's own binder can write any node. */
  readonly storedNode?: string | undefined;
  readonly isNodeMissing?: boolean;
  /** Whether a watch delivered the Pod to the kubelet on `storedNode`. */
  readonly isDelivered?: boolean;
  /** When the scheduler gave the space back, because something failed. */
  readonly forgotten?: number | undefined;
}

export interface ListedNode {
  readonly name: string;
  readonly cpuMillis: number;
  /** The CPU requested by Pods that were already on the node, in millicores. */
  readonly takenMillis: number;
}

export interface Facts {
  /** The node that the scheduler picked for the first Pod. */
  readonly node: string;
  readonly cpuMillis: number;
  /** The CPU requested by Pods that were already on the node, in millicores. */
  readonly takenMillis: number;
  readonly attempts: readonly [Attempt, ...Attempt[]];
  /** The nodes to draw: those that the scheduler picked, plus others up to `MAX_NODES`. */
  readonly listed: readonly ListedNode[];
}

type Burst = [SchedulingCycle, ...SchedulingCycle[]];

const BURST_MICROS = 50_000;
const MAX_ATTEMPTS = 3;
const MAX_NODES = 3;

/**
 * Groups scheduling cycles that are close in time, so they can be drawn together. Each group starts with a
 * cycle that found a node.
 */
function groupIntoBursts(run: Run): Burst[] {
  const bursts: Burst[] = [];
  for (const cycle of readCycles(run)) {
    const last = bursts.at(-1);
    if (last && last.length < MAX_ATTEMPTS && cycle.started.at - last[0].started.at < BURST_MICROS)
      last.push(cycle);
    else if (ofKind(cycle.events, 'pod.assumed').length > 0) bursts.push([cycle]);
  }
  return bursts;
}

export const findBurst = (run: Run, pod: string): Burst | undefined =>
  groupIntoBursts(run).findLast(([first]) => first.pod === pod) ??
  groupIntoBursts(run).findLast((burst) => burst.some((cycle) => cycle.pod === pod));

export function read(run: Run, pod: string): Facts | undefined {
  const burst = findBurst(run, pod);
  if (!burst) return undefined;
  const [first, ...others] = burst;
  const node = ofKind(first.events, 'pod.assumed')[0]?.data.node ?? '';
  const nodes = objectsOf<Node>(run, 'Node', first.started.id);
  const attemptOf = (cycle: SchedulingCycle): Attempt => readAttempt(run, cycle, node, first.started.at);
  const attempts: Facts['attempts'] = [attemptOf(first), ...others.map(attemptOf)];
  const requested = sumCpuRequestsBefore(run, first.started.id);
  const listedNode = (name: string): ListedNode => ({
    name,
    cpuMillis: allocatableCpuOf(nodes.find(({ metadata }) => metadata.name === name)),
    takenMillis: requested.get(name) ?? 0,
  });
  const names = new Set([
    ...attempts.flatMap((attempt) => attempt.node ?? []),
    ...nodes.flatMap(({ metadata, spec }) =>
      spec?.taints?.some(({ effect }) => effect === 'NoSchedule') ? [] : (metadata.name ?? []),
    ),
  ]);
  const { cpuMillis, takenMillis } = listedNode(node);
  return {
    node,
    cpuMillis,
    takenMillis,
    attempts,
    listed: [...names].slice(0, MAX_NODES).sort().map(listedNode),
  };
}

interface AttemptEvents {
  readonly assumed?: TraceEvent<'pod.assumed'>;
  readonly sent?: TraceEvent | undefined;
  readonly stored?: TraceEvent<'etcd.put'> | undefined;
}

/** Finds the events in which a cycle's Pod was assumed, and in which its Binding was sent and stored. */
export function findAttemptEvents(run: Run, { pod, events, failed }: SchedulingCycle): AttemptEvents {
  const [assumed] = ofKind(events, 'pod.assumed');
  if (!assumed) return {};
  const isInAttempt = ({ id }: { id: number }): boolean => id > assumed.id && (!failed || id < failed.id);
  const path = `/namespaces/${pod.replace('/', '/pods/')}/binding`;
  const sent = ofKind(run.events, 'request.sent').find(
    (event) => isInAttempt(event) && event.data.path.endsWith(path),
  );
  const stored = writesOf(run, pod).find((write) => isInAttempt(write) && nodeIn(write));
  return { assumed, sent, stored };
}

const nodeIn = (write?: TraceEvent<'etcd.put'>): string | undefined =>
  (write?.data.value as Pod | undefined)?.spec.nodeName;

function readAttempt(run: Run, cycle: SchedulingCycle, node: string, zero: number): Attempt {
  const { pod, started, filtered, failed } = cycle;
  const timeOf = (event?: { at: number }): number | undefined => event && (event.at - zero) / 1000;
  const { assumed, sent, stored } = findAttemptEvents(run, cycle);
  const refused = filtered?.data.refused.find((each) => each.node === node);
  const decision = {
    pod: nameOf(pod),
    cpuMillis: cpuRequestOf(podsBefore(run, started.id).get(pod)),
    created: timeOf(writesOf(run, pod)[0]) ?? 0,
    started: timeOf(started) ?? 0,
    decided: timeOf(assumed ?? failed) ?? 0,
    refusal: refused?.reasons.join(', '),
    nominated: ofKind(cycle.events, 'pod.nominated')[0]?.data.node,
  };
  if (!assumed) {
    const barred = filtered?.data.refused.filter(
      ({ reasons }) => insufficientResources(reasons).length === 0,
    );
    return { ...decision, barred: barred?.map((each) => each.node) ?? [] };
  }
  return {
    ...decision,
    node: assumed.data.node,
    sent: timeOf(sent),
    stored: timeOf(stored),
    storedNode: nodeIn(stored),
    ...(stored && lacksNode(run, nodeIn(stored) ?? '', stored.id) && { isNodeMissing: true }),
    ...(stored && reachesKubelet(run, stored) && { isDelivered: true }),
    forgotten: timeOf(failed),
  };
}

function reachesKubelet(run: Run, { data: { value, revision } }: TraceEvent<'etcd.put'>): boolean {
  const node = (value as Pod).spec.nodeName ?? '';
  return ofKind(run.events, 'watch.sent').some(
    ({ id, data: { watcher, object } }) =>
      watcher === `system:node:${node}` &&
      object.metadata.resourceVersion === String(revision) &&
      !isKubeletDown(run, node, id),
  );
}

/** Returns the first attempt for a Pod other than the first Pod. */
export const rivalOf = ({ attempts }: Facts): Attempt | undefined =>
  attempts.find(({ pod }) => pod !== attempts[0].pod);

export const isRetry = (attempt: Attempt, { attempts }: Facts): boolean =>
  attempts.find(({ pod }) => pod === attempt.pod) !== attempt;

export const lacksCpu = ({ refusal }: Attempt): boolean =>
  insufficientResources(refusal?.split(', ') ?? []).includes('cpu');

/** An event in an attempt. Each becomes a stop in the animation. */
export interface Milestone {
  readonly kind: 'Assume' | 'Refuse' | 'Store' | 'Undo';
  readonly at: number;
  readonly attempt: Attempt;
}

export const milestonesOf = ({ attempts }: Facts): Milestone[] =>
  attempts
    .flatMap((attempt) => {
      const moment = (kind: Milestone['kind'], at: number | undefined): Milestone[] =>
        at === undefined ? [] : [{ kind, at, attempt }];
      return [
        ...moment(attempt.node === undefined ? 'Refuse' : 'Assume', attempt.decided),
        ...moment('Store', attempt.stored),
        ...moment('Undo', attempt.forgotten),
      ];
    })
    .sort((a, b) => a.at - b.at);
