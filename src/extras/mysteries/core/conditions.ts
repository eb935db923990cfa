/** A goal's conditions on objects. Like run.ts, this file runs in the sandbox. */
import { quantityMillis, type TraceEvent } from '#engine';
import type { Goal } from './format.ts';

/** The fields that say whether a Pod, a node or a workload is ready. */
interface Found {
  readonly kind: string;
  readonly items?: readonly Found[];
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

/** @param json what `kubectl get --ignore-not-found -o json` has printed */
export function objectsIn(json: string): readonly Found[] {
  const printed = json.startsWith('{') ? (JSON.parse(json) as Found) : undefined;
  return printed ? (printed.items ?? [printed]) : [];
}

/** What's wrong with the objects, in words for the mystery's author. Undefined if they meet the conditions. */
export function unmetCondition(objects: readonly Found[], goal: Goal): string | undefined {
  const { count, ready = 0, has = {} } = goal;
  if (count === undefined && objects.length === 0) return 'There’s no such object.';
  if (count !== undefined && objects.length !== count) return `The count is ${objects.length}, not ${count}.`;
  const readyNow = objects.reduce((sum, object) => sum + readyIn(object), 0);
  if (readyNow < ready) return `Only ${readyNow} of ${ready} are ready.`;
  return objects.map((object) => mismatch(object, has)).find(Boolean);
}

/** Checks every version of an object that etcd has stored in these events. Undefined if each has the fields. */
export function lapseOf(
  { metadata }: Found,
  always: Goal['always'],
  events: readonly TraceEvent[],
): string | undefined {
  const writes = events.filter((event) => event.kind === 'etcd.put');
  const key = writes.find(({ data }) => (data.value as Partial<Found>).metadata?.uid === metadata.uid)?.data
    .key;
  if (events.some((event) => event.kind === 'etcd.deleted' && event.data.key === key))
    return `${metadata.name} was deleted on the way.`;
  const lapse = writes.map(({ data }) => data.key === key && mismatch(data.value, always)).find(Boolean);
  return lapse ? `At one point, ${lapse}` : undefined;
}

/** Whether these events have deleted the object that a goal names, such as `pod/web`. */
export function wasDeleted({ object = '' }: Goal, events: readonly TraceEvent[]): boolean {
  const [, kind, name] = /^(\w+)\w[ /]([\w.][\w.-]*)(?: |$)/.exec(object) ?? [];
  const isOwn = (key: string): boolean => key.startsWith(`/registry/${kind}`) && key.endsWith(`/${name}`);
  return events.some((event) => event.kind === 'etcd.deleted' && isOwn(event.data.key));
}

/** A workload counts only when its rollout is complete. Until then, its ready Pods may be the old ones. */
function readyIn({ kind, metadata, spec, status = {} }: Found): number {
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
 * The first field that differs. Fields that aren't mentioned don't matter, and each item of a wanted list has to match
 * one of the actual items.
 */
export function mismatch(actual: unknown, wanted: unknown, path = ''): string | undefined {
  const differs = (): string =>
    `${path} is ${JSON.stringify(actual) ?? 'missing'}, and should be ${JSON.stringify(wanted)}.`;
  if (wanted === null) return actual === undefined || actual === null ? undefined : differs();
  if (Array.isArray(wanted)) {
    if (!Array.isArray(actual)) return differs();
    const missing = wanted.findIndex((item) => actual.every((each) => mismatch(each, item)));
    return missing < 0 ? undefined : (mismatch(actual[0], wanted[missing], `${path}[0]`) ?? differs());
  }
  if (typeof wanted !== 'object') return isValue(actual, wanted) ? undefined : differs();
  return Object.entries(wanted)
    .map(([key, value]) => mismatch(Object(actual)[key], value, `${path}.${key}`))
    .find(Boolean);
}

function isValue(actual: unknown, wanted: unknown): boolean {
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
