/** Reads what became of each Pod on the compact cluster and on the detailed engine. */
import type { Pod, TraceEvent } from '#engine';
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import { clusterAt } from '../chapters/cluster-at.ts';
import { conditionOf, failureReasonOf, type PodState, stateOf } from '../questions/pod-state.ts';
import { type PodCreate, podCreates } from '../questions/requests.ts';
import { nameOf, ofKind, ofRequest, type Run } from '../questions/run.ts';
import { decidingCycleOf } from '../questions/scheduling.ts';
import { objectsOf, writesOf } from '../questions/versions.ts';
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
  readonly isNodeMissing: boolean;
}

export interface ComparedPod {
  readonly name: string;
  readonly compact: PodOutcome;
  readonly full: FullOutcome;
}

/** Pairs the Pods by their commands' order, because `mutate` can rename them. */
export const readComparedPods = (log: ChapterLog, run: Run): ComparedPod[] =>
  podCreates(run).map((create, at) => ({
    name: nameOf(create.pod),
    compact: readCompactOutcome(log, at),
    full: readFullOutcome(run, create),
  }));

function listFields({ path, value }: PodField): PodField[] {
  if (typeof value !== 'object' || value === null) return [{ path, value }];
  return Object.entries(value).flatMap(([key, inner]) =>
    listFields({
      path: Array.isArray(value) ? `${path}[${key}]` : path ? `${path}.${key}` : key,
      value: inner,
    }),
  );
}

function readCompactOutcome(log: ChapterLog, command: number): PodOutcome {
  const events = log.commands[command]?.rows.flatMap(({ event }) => event ?? []) ?? [];
  const stored = events.find((event) => event.type === 'stored')?.object;
  const rejected = events.find((event) => event.type === 'rejected');
  return {
    rejection: stored
      ? undefined
      : { isByReader: rejected?.at !== 'server', message: rejected?.message ?? '' },
    changes: events.find((event) => event.type === 'mutated')?.changes.flatMap(listFields) ?? [],
    fields: listFields({ path: '', value: stored ?? {} }),
    node: stored && clusterAt(log).pods.get(stored.metadata.name)?.spec?.nodeName,
  };
}

function readFullOutcome(run: Run, { pod, request }: PodCreate): FullOutcome {
  const events = ofRequest(run, request);
  const rejection = readRejection(events);
  const versions = rejection ? [] : writesOf(run, pod).map(({ data }) => data.value as Pod);
  const stored = versions.at(-1);
  const node = stored?.spec.nodeName;
  // Read the patch as the webhook returned it. The API server rewrites some values, such as `1.5` to `1500m`.
  const patch = ofKind(events, 'admission.mutated').find(({ data }) => data.hook === WEBHOOK_NAME)?.data
    .returned;
  const { filtered, scored } = (stored && decidingCycleOf(run, pod)) ?? {};
  const listNodesWith = (name: string, points: (all: readonly number[]) => number): string[] => {
    const all = scored?.data.plugins.find(({ plugin }) => plugin === name)?.normalized ?? [];
    return scored?.data.nodes.filter((_, at) => all[at] === points(all)).sort() ?? [];
  };
  return {
    rejection,
    changes: (patch ?? []).flatMap((change) => listFields({ ...change, path: formatPath(change.path) })),
    fields: listFields({ path: '', value: versions[0] ?? {} }),
    node,
    refused: filtered?.data.refused ?? [],
    favorites: listNodesWith(PLUGIN_NAME, (all) => Math.max(...all)),
    tainted: listNodesWith('TaintToleration', () => 0),
    pendingMessage: conditionOf(stored, 'PodScheduled')?.message,
    state: stored && stateOf(stored),
    failure: stored && failureReasonOf(stored),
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
