/**
 * Finds the failures of a run's Pods. It adds to diagnose.ts what only a trace shows: a rejected request, the
 * scheduler's reason for each node, and an exit that the kubelet hasn't reported yet.
 */

import type { ContainerStatus } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { NodeRefusal } from '@one-pod/simulator/internal/scheduler/trace-events.ts';
import type { Pod } from '#engine';
import { type PodHistory, readContainerHistories, readPodHistories } from '../../questions/pod-history.ts';
import { conditionOf } from '../../questions/pod-state.ts';
import { ofKind, type Run } from '../../questions/run.ts';
import { objectsOf } from '../../questions/versions.ts';
import { listDiagnoses } from './diagnose.ts';
import { type Diagnosis, type PodStage, wasKilled } from './stages.ts';

export interface PodFailure extends Omit<Diagnosis, 'stage'> {
  /** Before it has a node, a Pod can be `unseen` by any scheduler, or `unscheduled`. */
  readonly stage: PodStage | 'unseen' | 'unscheduled';
  /** The Pod's key, such as `default/nginx`. */
  readonly pod: string;
  readonly refusals?: readonly NodeRefusal[];
  readonly willRestart?: boolean;
}

/** How long a Pod can wait for a scheduler or a kubelet before that's a failure, in microseconds. */
const IGNORED_US = 2_000_000;

/** The stages that are failures, even without an exit. A healthy Pod can pass through most of the others. */
const errorStages: readonly PodStage[] = [
  'turned away',
  'volume',
  'sandbox',
  'network',
  'not pulled',
  'not created',
  'error',
  'not started',
];

/** Whether one of a run's Pods has failed or was rejected. A container that's back after one crash doesn't count. */
export function hasPodFailed(run: Run): boolean {
  for (const history of new Map(readPodHistories(run).map((each) => [each.key, each])).values())
    if (listFailures(run, history).some((each) => each.restarts !== 1 || wasKilled(each))) return true;
  const create = ofKind(run.events, 'request.received').findLast(
    ({ data }) => data.method === 'POST' && /\/pods(?:\?|$)/.test(data.path),
  );
  const response = ofKind(run.events, 'response.sent').find(
    ({ data }) => data.request === create?.data.request,
  );
  const status = response?.data.status ?? 0;
  // A 409 means that the Pod exists.
  return status >= 400 && status !== 409;
}

/** Lists a Pod's failures, the main one first. Not being ready isn't one, because that may only take time. */
export function listFailures(run: Run, history: PodHistory): PodFailure[] {
  const { key: pod, writes, reports, deletion } = history;
  // The garbage collector marks a Pod without a node as Failed, which hides what the Pod was waiting for.
  const write = writes.findLast(
    ({ data }) => conditionOf(data.value, 'DisruptionTarget')?.reason !== 'DeletionByPodGC',
  );
  const last = (write?.data.value as Pod | undefined) ?? history.last;
  const isOverdue = ((deletion ?? run.events.at(-1))?.at ?? 0) - (write?.at ?? 0) >= IGNORED_US;
  if (!last.spec.nodeName) return listSchedulingFailures(history, isOverdue);
  const isIgnored = isOverdue && last.status?.phase === 'Pending' && !last.status.startTime;
  const lacksNode =
    isIgnored && !objectsOf(run, 'Node').some(({ metadata }) => metadata.name === last.spec.nodeName);
  const containers = readContainerHistories(history);
  const exits = findUnreportedExits(run, history);
  return listDiagnoses(withExits(last, exits), reports, lacksNode ? 'Missing' : undefined).flatMap(
    (current) => {
      const diagnosis = current.previous ?? current;
      const { stage, exit, container = '' } = diagnosis;
      const { spec, isInit } = containers.find((each) => each.spec.name === container) ?? {};
      const policy = spec?.restartPolicy ?? last.spec.restartPolicy;
      const willRestart = (policy === 'Always' && !isInit) || (policy !== 'Never' && exit?.exitCode !== 0);
      const isBadExit = exit && (exit.exitCode !== 0 || willRestart || wasKilled(diagnosis));
      const isFailure = isIgnored || isBadExit || errorStages.includes(stage);
      return isFailure ? { ...diagnosis, pod, willRestart } : [];
    },
  );
}

function listSchedulingFailures({ key: pod, last, events }: PodHistory, isOverdue: boolean): PodFailure[] {
  const scheduled = conditionOf(last, 'PodScheduled');
  // Check the trace too, because a scheduler without write permission can't set the condition.
  const attempt = ofKind(events, 'cycle.failed').at(-1)?.data;
  if (scheduled?.status !== 'False' && !attempt)
    return isOverdue && ofKind(events, 'cycle.started').length === 0 ? [{ stage: 'unseen', pod }] : [];
  const filtered = ofKind(events, 'nodes.filtered').at(-1)?.data;
  const refusals = filtered?.feasible.length === 0 && !attempt?.error ? filtered.refused : [];
  return [{ stage: 'unscheduled', pod, refusals, quote: scheduled?.message ?? attempt?.message }];
}

/** Returns the exit code of each container that has exited, although its status doesn't say so yet. */
function findUnreportedExits({ events }: Run, history: PodHistory): Map<string, number> {
  const exits = new Map<string, number>();
  for (const { spec, status, states } of readContainerHistories(history)) {
    const [start, end] = states.slice(-2);
    if (start?.data.state !== 'running' || end?.data.exitCode === undefined) continue;
    if (status?.state?.terminated || (status?.state?.waiting && status.lastState?.terminated)) continue;
    // A container that dies with its node isn't the Pod's failure.
    if (!ofKind(events, 'fault.began').some(({ at }) => at === end.at))
      exits.set(spec.name, end.data.exitCode);
  }
  return exits;
}

function withExits(pod: Pod, exits: ReadonlyMap<string, number>): Pod {
  const update = (statuses: ContainerStatus[] = []): ContainerStatus[] =>
    statuses.map((status) => {
      const exitCode = exits.get(status.name);
      if (exitCode === undefined) return status;
      // Only the status has an exit's reason, such as OOMKilled, so take it from an earlier exit like this one.
      const earlier = status.lastState?.terminated;
      return {
        ...status,
        ready: false,
        state: { terminated: earlier?.exitCode === exitCode ? earlier : { exitCode } },
      };
    });
  const { containerStatuses: main, initContainerStatuses: init } = pod.status ?? {};
  return {
    ...pod,
    status: { ...pod.status, containerStatuses: update(main), initContainerStatuses: update(init) },
  };
}
