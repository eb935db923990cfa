/**
 * Checks Kubernetes objects against the conditions of a mystery's goal. Like run.ts, this file runs in the
 * sandbox.
 */
import { quantityMillis, type TraceEvent } from '#engine';
import type { MysteryGoal } from './format.ts';

/** The fields that say whether a Pod, a node or a workload is ready. */
interface CheckedObject {
  readonly kind: string;
  readonly items?: readonly CheckedObject[];
  readonly metadata: {
    readonly name?: string;
    readonly uid?: string;
    readonly generation?: number;
    readonly deletionTimestamp?: string;
  };
  readonly spec?: { readonly replicas?: number };
  readonly status?: {
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
    readonly observedGeneration?: number;
    readonly replicas?: number;
    readonly readyReplicas?: number;
    readonly updatedReplicas?: number;
    readonly desiredNumberScheduled?: number;
    readonly updatedNumberScheduled?: number;
    readonly numberReady?: number;
  };
}

/** Parses the output of `kubectl get --ignore-not-found -o json` into a list of objects. */
export function parseObjects(json: string): readonly CheckedObject[] {
  const printed = json.startsWith('{') ? (JSON.parse(json) as CheckedObject) : undefined;
  return printed ? (printed.items ?? [printed]) : [];
}

/**
 * Describes the first condition that the objects don't meet, for the mystery's author. Returns undefined if
 * they meet all.
 */
export function describeUnmetCondition(
  objects: readonly CheckedObject[],
  goal: MysteryGoal,
): string | undefined {
  const { count, ready = 0, has = {} } = goal;
  if (count === undefined && objects.length === 0) return 'There’s no such object.';
  if (count !== undefined && objects.length !== count) return `The count is ${objects.length}, not ${count}.`;
  const readyNow = objects.reduce((sum, object) => sum + countReady(object), 0);
  if (readyNow < ready) return `Only ${readyNow} of ${ready} are ready.`;
  return objects.map((object) => describeMismatch(object, has)).find(Boolean);
}

/**
 * Checks a goal's `always` fields against every version of an object that these events wrote to etcd.
 * Describes a mismatch or a deletion, or returns undefined.
 */
export function describeLapse(
  { metadata }: CheckedObject,
  always: MysteryGoal['always'],
  events: readonly TraceEvent[],
): string | undefined {
  const writes = events.filter((event) => event.kind === 'etcd.put');
  const key = writes.find(({ data }) => (data.value as Partial<CheckedObject>).metadata?.uid === metadata.uid)
    ?.data.key;
  if (events.some((event) => event.kind === 'etcd.deleted' && event.data.key === key))
    return `${metadata.name} was deleted on the way.`;
  const lapse = writes
    .map(({ data }) => data.key === key && describeMismatch(data.value, always))
    .find(Boolean);
  return lapse ? `At one point, ${lapse}` : undefined;
}

/** Whether these events have deleted the object that a goal names, such as `pod/web`. */
export function wasDeleted({ object = '' }: MysteryGoal, events: readonly TraceEvent[]): boolean {
  const [, kind, name] = /^(\w+)\w[ /]([\w.][\w.-]*)(?: |$)/.exec(object) ?? [];
  const isGoalObject = (key: string): boolean =>
    key.startsWith(`/registry/${kind}`) && key.endsWith(`/${name}`);
  return events.some((event) => event.kind === 'etcd.deleted' && isGoalObject(event.data.key));
}

/**
 * Counts the ready replicas of a workload, or 1 for a ready Pod or node. A workload counts as 0 until its
 * rollout is complete, because its ready Pods may be the old ones.
 */
function countReady({ kind, metadata, spec, status = {} }: CheckedObject): number {
  if (metadata.deletionTimestamp) return 0;
  const isDaemonSet = kind === 'DaemonSet';
  const wanted = isDaemonSet ? status.desiredNumberScheduled : spec?.replicas;
  if (wanted === undefined)
    return status.conditions?.some((each) => each.type === 'Ready' && each.status === 'True') ? 1 : 0;
  const counts = isDaemonSet
    ? [status.numberReady, status.updatedNumberScheduled]
    : [status.replicas, status.readyReplicas, kind.startsWith('Replica') ? wanted : status.updatedReplicas];
  return status.observedGeneration === metadata.generation && counts.every((each) => each === wanted)
    ? wanted
    : 0;
}

/**
 * Describes the first field of `actual` that differs from `wanted`, or returns undefined. Fields that
 * `wanted` omits don't matter, and each item of a wanted list has to match one of the actual items.
 */
export function describeMismatch(actual: unknown, wanted: unknown, path = ''): string | undefined {
  const differs = (): string =>
    `${path} is ${JSON.stringify(actual) ?? 'missing'}, and should be ${JSON.stringify(wanted)}.`;
  if (wanted === null) return actual === undefined || actual === null ? undefined : differs();
  if (Array.isArray(wanted)) {
    if (!Array.isArray(actual)) return differs();
    const missing = wanted.findIndex((item) => actual.every((each) => describeMismatch(each, item)));
    return missing < 0
      ? undefined
      : (describeMismatch(actual[0], wanted[missing], `${path}[0]`) ?? differs());
  }
  if (typeof wanted !== 'object') return matchesScalar(actual, wanted) ? undefined : differs();
  return Object.entries(wanted)
    .map(([key, value]) => describeMismatch(Object(actual)[key], value, `${path}.${key}`))
    .find(Boolean);
}

/** Whether a scalar equals `wanted`, or satisfies a comparison such as `>= 256Mi`. */
function matchesScalar(actual: unknown, wanted: unknown): boolean {
  if (actual === undefined || typeof actual === 'object') return false;
  const [, comparison, limit = ''] = /^([<>]=) *(\d\S*)$/.exec(String(wanted)) ?? [];
  if (!comparison) return String(actual) === String(wanted);
  try {
    const difference = quantityMillis(String(actual)) - quantityMillis(limit);
    return comparison === '>=' ? difference >= 0 : difference <= 0;
  } catch {
    return false; // One of them isn't a quantity.
  }
}
