/** Reads what became of each Pod on the compact cluster and on the detailed engine. */
import type { NodeRefusal } from '@one-pod/simulator/internal/scheduler/trace-events.ts';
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
import { isFromReader, requestBehind } from '../questions/requests.ts';
import { nameOf, ofKind, ofRequest, type Run } from '../questions/run.ts';
import { decidingCycleOf } from '../questions/scheduling.ts';
import { objectsOf } from '../questions/versions.ts';
import { listFailures, type PodFailure } from '../why/causes/diagnose-run.ts';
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
  /** The first container's image, in the end. */
  readonly image: string | undefined;
  readonly isDeleted: boolean;
}

export interface FullOutcome extends PodOutcome {
  /** The nodes that a filter ruled out, and the plugin that did. */
  readonly refused: readonly NodeRefusal[];
  /** The nodes that got the most points from the reader's `score`. Empty unless several nodes fit. */
  readonly favorites: readonly string[];
  /** The nodes that lost points for a taint. */
  readonly tainted: readonly string[];
  /** The plugins that act on what the Pod prefers, such as `NodeAffinity`, with the nodes that each liked best. */
  readonly preferences: readonly { readonly plugin: string; readonly nodes: readonly string[] }[];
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
  /** Why the cluster has deleted the Pod, such as `PreemptionByScheduler`. */
  readonly disruption: string | undefined;
  /** Whether the Pod has started its init containers, and waits for one. */
  readonly isInitializing: boolean;
  /** The line of a failed container's log that's most likely to say why. */
  readonly lastLog: string | undefined;
  /** A sentence that says why the Pod isn't ready. */
  readonly unreadiness: string | undefined;
  /** The trace position at which the Pod's deletion began. */
  readonly deletedAt: number | undefined;
}

export interface ComparedPod {
  readonly name: string;
  /** The index of the command that has sent the Pod. */
  readonly command: number;
  /** The image that the command asked for, before `mutate`. */
  readonly sentImage: string;
  readonly compact: PodOutcome;
  readonly full: FullOutcome;
  /** Whether the compact cluster has a scheduler, so that its node can be compared. */
  readonly hadScheduler: boolean;
  /** Whether admission.ts has read a field that only Kubernetes fills in. */
  readonly readsDefaults: boolean;
  /** Whether the reader has stopped the part that would act next: the scheduler, or the Pod's kubelet. */
  readonly isPaused: boolean;
}

/** The trace positions between which a command ran on the full cluster. */
export interface TraceRange {
  readonly from: number;
  readonly to: number;
}

/**
 * Pairs the new Pods by their commands' order, because `mutate` can rename a Pod.
 * @param ranges for each of the log's commands, unless the full cluster hasn't repeated it
 * @param logs the log of each Pod's failed container, by the Pod's name
 */
export function readComparedPods(
  log: ChapterLog,
  ranges: readonly (TraceRange | null | undefined)[],
  run: Run,
  logs: Readonly<Record<string, string>> = {},
): ComparedPod[] {
  const [cluster, histories] = [clusterAt(log), readPodHistories(run)];
  const isStopped = (node?: string): boolean => cluster.stopped.some((part) => part.node === node);
  return log.commands.flatMap(({ rows }, command) => {
    const { from = 0, to = 0 } = ranges[command] ?? {};
    const requests = ofKind(run.events.slice(from, to), 'request.received').filter(
      ({ data, cause = 0 }) =>
        data.method === 'POST' &&
        /\/pods\/?(\?|$)/.test(data.path) &&
        isFromReader({ client: run.events[cause - 1]?.actor ?? '' }),
    );
    const events = rows.flatMap(({ event }) => event ?? []);
    // A Pod that's created by `kubectl run` has a `sent` event, and those up to the next Pod's.
    const sends = events.filter((event) => event.type === 'sent');
    return sends.flatMap((sent, at): ComparedPod | [] => {
      const [request, next] = [requests[at]?.data.request, sends[at + 1]];
      if (request === undefined) return [];
      const history = histories.find(({ writes: [first] }) => first && requestBehind(run, first) === request);
      const full = readFullOutcome(run, request, history, logs[nameOf(history?.key ?? '')]);
      return {
        name: history ? nameOf(history.key) : sent.pod,
        command,
        sentImage: sent.image,
        compact: readCompactOutcome(
          cluster,
          events.slice(events.indexOf(sent), next && events.indexOf(next)),
        ),
        full,
        hadScheduler: log.fileCount >= 3,
        readsDefaults: !!log.gaps?.some(({ file, isRead }) => isRead && file === 'admission.ts'),
        isPaused: isStopped(full.node),
      };
    });
  });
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
    image: last?.object.spec?.containers?.[0]?.image,
    isDeleted: last?.type === 'deleted',
  };
}

const PREFERENCE_PLUGINS = ['NodeAffinity', 'InterPodAffinity', 'PodTopologySpread', 'TaintToleration'];

function readFullOutcome(run: Run, request: number, history: PodHistory | undefined, log = ''): FullOutcome {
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
    image: stored?.spec.containers[0]?.image,
    isDeleted: !!history?.isRemoved,
    isTerminating: !!history?.deletion && !history.isRemoved,
    refused: filtered?.data.refused ?? [],
    favorites: listNodesWith(PLUGIN_NAME, (all) => Math.max(...all)),
    tainted: listNodesWith('TaintToleration', () => 0),
    preferences: PREFERENCE_PLUGINS.map((plugin) => ({
      plugin,
      nodes: listNodesWith(plugin, (all) => (new Set(all).size > 1 ? Math.max(...all) : Number.NaN)),
    })).filter(({ nodes }) => nodes.length > 0),
    lastLog: pickLogLine(log),
    unreadiness: describeUnreadiness(history),
    deletedAt: history?.deletion?.id,
    disruption: conditionOf(stored, 'DisruptionTarget')?.reason,
    isInitializing: conditionOf(stored, 'Initialized')?.status === 'False',
    pendingMessage: conditionOf(stored, 'PodScheduled')?.message,
    state: stored && stateOf(stored),
    failure: stored && failureReasonOf(stored),
    diagnosis: history && listFailures(run, history)[0],
    containers: containerStatusesOf(stored).filter(({ state }) => state?.running).length,
    isNodeMissing: !objectsOf(run, 'Node').some(({ metadata }) => metadata.name === node),
  };
}

function pickLogLine(log: string): string | undefined {
  const lines = log.trim().split('\n');
  const line = lines.find((each) => /\b(emerg|error|fatal)\b/i.test(each)) ?? lines.at(-1);
  // Leave out nginx's date and process.
  return line
    ?.replace(/^.*\[emerg] (\d+#\d+: )?|`/g, '')
    .trim()
    .slice(0, 100);
}

function describeUnreadiness(history: PodHistory | undefined): string | undefined {
  const { message = '' } = history?.reports.findLast(({ reason }) => reason === 'Unhealthy') ?? {};
  const [, probe, status] = /^(\w+) probe failed(?:.*statuscode: (\d+))?/.exec(message) ?? [];
  const answer = status
    ? `gets the status ${status}`
    : message.includes('refused')
      ? 'finds nothing on its port'
      : 'fails';
  if (probe) return `Its ${probe.toLowerCase()} probe ${answer}.`;
  return history?.last.spec.readinessGates && 'No controller sets the condition in its `readinessGates`.';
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
