/** Reads what became of each Pod on the compact cluster and on the detailed engine. */
import type { TraceEvent } from '#engine';
import type { ChapterEvent, ChapterLog } from '../../compact/chapters/chapter-log.ts';
import { type ClusterState, clusterAt, type EventOf } from '../chapters/cluster-at.ts';
import { type PodHistory, readPodHistories } from '../questions/pod-history.ts';
import {
  conditionOf,
  containerStatusesOf,
  failureReasonOf,
  type PodState,
  stateOf,
} from '../questions/pod-state.ts';
import { requestBehind } from '../questions/requests.ts';
import { nameOf, ofKind, ofRequest, type Run } from '../questions/run.ts';
import { decidingCycleOf } from '../questions/scheduling.ts';
import { objectsOf } from '../questions/versions.ts';
import { listFailures, type PodFailure } from '../why/causes/diagnose-run.ts';
import type { LogWrite } from './log-writes.ts';
import { PLUGIN_NAME, WEBHOOK_NAME } from './wrappers.ts';

/** A path such as `spec.containers[0].image`, and its value. A removed field has no value. */
export interface PodField {
  readonly path: string;
  readonly value?: unknown;
}

export interface PodOutcome {
  /** Why the Pod wasn't stored. If admission.ts didn't reject it, the API server did, as for an invalid label. */
  readonly rejection: { readonly isByReader: boolean; readonly message: string } | undefined;
  /** What `mutate` changed. */
  readonly changes: readonly PodField[];
  /** All fields of the Pod as it was first stored. */
  readonly fields: readonly PodField[];
  readonly node: string | undefined;
  readonly isDeleted: boolean;
}

export interface FullOutcome extends PodOutcome {
  /** The nodes that a filter ruled out, and the plugin that did. */
  readonly refused: readonly { readonly node: string; readonly plugin: string }[];
  /** The nodes that got the most points from the reader's `score`. Empty unless several nodes fit. */
  readonly favorites: readonly string[];
  /** The nodes that lost points for a taint. */
  readonly tainted: readonly string[];
  /** The scheduler's message, if the Pod has no node. */
  readonly pendingMessage: string | undefined;
  readonly state: PodState | undefined;
  /** Why the Pod's containers fail, such as `ErrImagePull`. */
  readonly failure: string | undefined;
  readonly diagnosis: PodFailure | undefined;
  /** How many containers run in the end. */
  readonly containers: number;
  readonly isNodeMissing: boolean;
  readonly isTerminating: boolean;
}

export interface ComparedPod {
  readonly name: string;
  /** The image that the command asked for, before `mutate`. */
  readonly sentImage: string;
  readonly compact: PodOutcome;
  readonly full: FullOutcome;
  /** Whether the compact cluster's scheduler ran the whole time, so that its node can be compared. */
  readonly hadScheduler: boolean;
}

export interface ComparedWrites {
  readonly pods: readonly ComparedPod[];
  /** The other commands that only one cluster has refused, or that the full cluster has warned about. */
  readonly commands: readonly DifferingCommand[];
}

export interface DifferingCommand {
  readonly line: string;
  /** What the full cluster did. */
  readonly result: 'refused' | 'warned' | 'accepted';
  readonly message: string;
}

/** Pairs the writes by their commands' order, because `mutate` can rename a Pod. */
export function readComparedWrites(log: ChapterLog, writes: readonly LogWrite[], run: Run): ComparedWrites {
  const [starts, ends] = [ofKind(run.events, 'command.started'), ofKind(run.events, 'command.finished')];
  const [cluster, histories] = [clusterAt(log), readPodHistories(run)];
  const hadScheduler =
    log.fileCount >= 3 && !cluster.events.some((event) => event.type === 'stopped' && !event.part.node);
  const pods = writes.flatMap(({ events: [sent, ...events] = [] }, at): ComparedPod | [] => {
    const request = ofKind(run.events.slice(starts[at]?.id, ends[at]?.id), 'request.received').find(
      ({ data }) => data.method === 'POST' && /\/pods(\?|$)/.test(data.path),
    )?.data.request;
    if (sent?.type !== 'sent' || request === undefined) return [];
    const history = histories.find(({ writes: [first] }) => first && requestBehind(run, first) === request);
    return {
      name: history ? nameOf(history.key) : sent.pod,
      sentImage: sent.image,
      compact: readCompactOutcome(cluster, events),
      full: readFullOutcome(run, request, history),
      hadScheduler,
    };
  });
  const commands = ends.flatMap(({ data: { exitCode, stderr } }, at): DifferingCommand | [] => {
    const { line = '', events, isRefused } = writes[at] ?? {};
    if (events || (isRefused ? exitCode !== 0 : !stderr)) return [];
    const result = isRefused ? 'accepted' : exitCode === 0 ? 'warned' : 'refused';
    return { line, result, message: stderr.trim() };
  });
  return { pods, commands };
}

function listFields({ path, value }: PodField): PodField[] {
  if (typeof value !== 'object' || value === null) return [{ path, value }];
  return Object.entries(value).flatMap(([key, inner]) =>
    listFields({
      path: Array.isArray(value) ? `${path}[${key}]` : path ? `${path}.${key}` : key,
      value: inner,
    }),
  );
}

function readCompactOutcome(cluster: ClusterState, events: readonly ChapterEvent[]): PodOutcome {
  const stored = events.find((event) => event.type === 'stored')?.object;
  const isSamePod = (event: ChapterEvent): event is EventOf<'stored' | 'deleted'> =>
    'object' in event && event.object.metadata.uid === stored?.metadata.uid;
  const last = stored && cluster.events.findLast(isSamePod);
  const rejected = events.find((event) => event.type === 'rejected');
  return {
    rejection: stored
      ? undefined
      : { isByReader: rejected?.at !== 'server', message: rejected?.message ?? '' },
    changes: events.find((event) => event.type === 'mutated')?.changes.flatMap(listFields) ?? [],
    fields: listFields({ path: '', value: stored ?? {} }),
    node: last?.object.spec?.nodeName,
    isDeleted: last?.type === 'deleted',
  };
}

function readFullOutcome(run: Run, request: number, history: PodHistory | undefined): FullOutcome {
  const events = ofRequest(run, request);
  const rejection = readRejection(events);
  const stored = history?.last;
  const node = stored?.spec.nodeName;
  // Read the patch as the webhook returned it. The API server rewrites some values, such as `1.5` to `1500m`.
  const patch = ofKind(events, 'admission.mutated').find(({ data }) => data.hook === WEBHOOK_NAME)?.data
    .returned;
  const { filtered, scored } = (history && decidingCycleOf(run, history.key)) ?? {};
  const listNodesWith = (name: string, points: (all: readonly number[]) => number): string[] => {
    const all = scored?.data.plugins.find(({ plugin }) => plugin === name)?.normalized ?? [];
    return scored?.data.nodes.filter((_, at) => all[at] === points(all)).sort() ?? [];
  };
  return {
    rejection,
    changes: (patch ?? []).flatMap((change) => listFields({ ...change, path: formatPath(change.path) })),
    fields: listFields({ path: '', value: history?.writes[0]?.data.value ?? {} }),
    node,
    isDeleted: !!history?.isRemoved,
    isTerminating: !!history?.deletion && !history.isRemoved,
    refused: filtered?.data.refused ?? [],
    favorites: listNodesWith(PLUGIN_NAME, (all) => Math.max(...all)),
    tainted: listNodesWith('TaintToleration', () => 0),
    pendingMessage: conditionOf(stored, 'PodScheduled')?.message,
    state: stored && stateOf(stored),
    failure: stored && failureReasonOf(stored),
    diagnosis: history && listFailures(run, history)[0],
    containers: containerStatusesOf(stored).filter(({ state }) => state?.running).length,
    isNodeMissing: !objectsOf(run, 'Node').some(({ metadata }) => metadata.name === node),
  };
}

/** Formats a patch's path as in code: `/spec/containers/0` becomes `spec.containers[0]`. */
const formatPath = (path: string): string =>
  path
    .slice(1)
    .replace(/\/(\d+)(?=\/|$)/g, '[$1]')
    .replaceAll('/', '.')
    .replaceAll('~1', '/');

function readRejection(request: readonly TraceEvent[]): PodOutcome['rejection'] {
  const response = ofKind(request, 'response.sent')[0]?.data;
  if (response && response.status < 400) return undefined;
  const denial = ofKind(request, 'admission.validated').find(
    ({ data }) => data.hook === WEBHOOK_NAME && !data.allowed,
  );
  return {
    isByReader: denial !== undefined,
    message: (denial ? denial.data.reason : response?.message) ?? '',
  };
}
