/** Reads what a wrapped admission.ts and scheduler.ts did to a Pod on the detailed engine. */
import type { KubeObject, Pod, TraceEvent } from '#engine';
import { failureReasonOf, isReady } from '../questions/pod-state.ts';
import { podCreationEventsOf, podsOf } from '../questions/requests.ts';
import { nameOf, ofKind, type Run } from '../questions/run.ts';
import { decidingCycleOf, type SchedulingCycle } from '../questions/scheduling.ts';
import { writesOf } from '../questions/versions.ts';
import { PLUGIN_NAME, WEBHOOK_NAME } from './wrappers.ts';

export interface NodeScore {
  readonly node: string;
  /** What the reader's `score` returned, rounded to a whole number. */
  readonly returned: number;
  /** What that adds to the node's total: 0 to 100 points, times the plugin's weight. */
  readonly points: number;
  /** How many points the node misses because of its taints. */
  readonly taintCost: number;
}

export interface Placement {
  /** The nodes that the reader's `filter` ruled out. */
  readonly ruledOut: readonly string[];
  /** The nodes that passed all filters, with the reader's favorite first. Empty unless there are several. */
  readonly scores: readonly NodeScore[];
  readonly weight: number;
}

export interface PodOutcome {
  readonly name: string;
  /** Why the Pod wasn't stored. If `validate` didn't reject it, the API server did, as for an invalid label. */
  readonly rejection?: { readonly isByReader: boolean; readonly message: string } | undefined;
  /** The labels that `mutate` set, such as `team=web`. */
  readonly labels: readonly string[];
  /** The other fields that `mutate` changed, such as `spec.containers[0].image`. */
  readonly fields: readonly string[];
  /** Undefined if the scheduler's filters never saw the Pod. */
  readonly placement?: Placement | undefined;
  readonly node?: string | undefined;
  readonly isReady: boolean;
  /** Why the Pod's containers fail, such as `ErrImagePull`. */
  readonly failure?: string | undefined;
}

/** Returns the outcome of each Pod that a run tried to create, in order. */
export const readPodOutcomes = (run: Run): PodOutcome[] => podsOf(run).map((pod) => readOutcome(run, pod));

function readOutcome(run: Run, pod: string): PodOutcome {
  const request = podCreationEventsOf(run, pod);
  const stored = writesOf(run, pod).at(-1)?.data.value as Pod | undefined;
  const mutation = ofKind(request, 'admission.mutated').find(({ data }) => data.hook === WEBHOOK_NAME)?.data;
  const [before = {}, after = {}] = [mutation?.before, mutation?.object].map(
    (object) => (object as KubeObject | undefined)?.metadata?.labels,
  );
  const cycle = decidingCycleOf(run, pod);
  return {
    name: nameOf(pod),
    rejection: stored ? undefined : readRejection(request),
    labels: Object.entries(after).flatMap(([key, value]) => (before[key] === value ? [] : `${key}=${value}`)),
    fields: (mutation?.patch ?? [])
      .filter(({ op, path }) => op === 'remove' || !path.startsWith('/metadata/labels'))
      .map(({ path }) => formatPath(path)),
    placement: cycle?.filtered && readPlacement(cycle),
    node: stored?.spec.nodeName,
    isReady: isReady(stored),
    failure: stored && failureReasonOf(stored),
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
  const denial = ofKind(request, 'admission.validated').find(
    ({ data }) => data.hook === WEBHOOK_NAME && !data.allowed,
  );
  const message = denial ? denial.data.reason : ofKind(request, 'response.sent')[0]?.data.message;
  return { isByReader: denial !== undefined, message: message ?? '' };
}

function readPlacement({ filtered, scored }: SchedulingCycle): Placement {
  const [yours, taint] = [PLUGIN_NAME, 'TaintToleration'].map((name) =>
    scored?.data.plugins.find(({ plugin }) => plugin === name),
  );
  const weight = yours?.weight ?? 0;
  const scores = (scored?.data.nodes ?? []).map((node, at) => ({
    node,
    returned: yours?.raw[at] ?? 0,
    points: weight * (yours?.normalized[at] ?? 0),
    taintCost: taint ? taint.weight * (100 - (taint.normalized[at] ?? 0)) : 0,
  }));
  return {
    ruledOut: (filtered?.data.refused ?? [])
      .flatMap(({ plugin, node }) => (plugin === PLUGIN_NAME ? node : []))
      .sort(),
    scores: scores.sort((a, b) => b.points - a.points || a.node.localeCompare(b.node)),
    weight,
  };
}

/** Whether the reader's `score` ranked some node above another. */
export const hasFavorite = ({ scores }: Placement): boolean => scores[0]?.points !== scores.at(-1)?.points;
