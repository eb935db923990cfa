/**
 * Finds a ReplicaSet's Pods at a point in the run. Works for both the built-in controller and the reader's.
 */
import type { KubeObject, Pod, ReplicaSet } from '#engine';
import { ofKind, PODS, type Run } from '../../../../../explain/questions/run.ts';
import { objectsOf } from '../../../../../explain/questions/versions.ts';
import { type Change, type Finding, ownerOf } from './turn.ts';

const matches = ({ metadata: { labels } }: KubeObject, { spec }: ReplicaSet): boolean =>
  Object.entries(spec?.selector?.matchLabels ?? {}).every(([key, value]) => labels?.[key] === value);

/**
 * Returns the desired number of replicas and the names of the active, matching Pods, just before the event
 * with the ID `before`.
 */
export function countOf(run: Run, set: ReplicaSet, before: number): NonNullable<Finding['count']> {
  const { uid, namespace } = set.metadata;
  const activePods = objectsOf<Pod>(run, 'Pod', before).filter(
    (pod) =>
      pod.metadata.namespace === namespace &&
      (ownerOf(pod)?.uid ?? uid) === uid &&
      matches(pod, set) &&
      !pod.metadata.deletionTimestamp &&
      !['Succeeded', 'Failed'].includes(pod.status?.phase ?? ''),
  );
  return { wanted: set.spec?.replicas ?? 1, found: activePods.map(({ metadata }) => metadata.name ?? '') };
}

export function classifyChange(type: string, object: KubeObject, set: ReplicaSet): Change['what'] {
  if (type === 'DELETED') return 'gone';
  if (object.metadata.deletionTimestamp) return 'terminating';
  if (type === 'ADDED') return 'new';
  return object.kind !== 'Pod' || matches(object, set) ? 'changed' : 'relabeled';
}

/** The selector's first label. */
export const labelOf = ({ spec }: ReplicaSet): readonly [key?: string, value?: string] =>
  Object.entries(spec?.selector?.matchLabels ?? {})[0] ?? [];

/**
 * Returns every Pod that the ReplicaSet has owned up to an event, oldest first, with its state at that point.
 */
export function readPodHistory({ events }: Run, set: ReplicaSet, before: number): Change[] {
  const pods = new Map<string, { pod: Pod; isGone: boolean }>();
  for (const { data } of ofKind(events.slice(0, before - 1), 'etcd.put', 'etcd.deleted')) {
    if (!data.key.startsWith(PODS)) continue;
    const pod = 'value' in data ? (data.value as Pod) : pods.get(data.key)?.pod;
    if (pod && (pods.has(data.key) || ownerOf(pod)?.uid === set.metadata.uid))
      pods.set(data.key, { pod, isGone: !('value' in data) });
  }
  const [key = ''] = labelOf(set);
  const rankOf = ({ metadata }: Pod): string => `${metadata.creationTimestamp} ${metadata.name}`;
  return [...pods.values()]
    .sort((a, b) => (rankOf(a.pod) < rankOf(b.pod) ? -1 : 1))
    .map(({ pod, isGone }) => ({
      kind: 'Pod',
      name: pod.metadata.name ?? '',
      what: classifyChange(isGone ? 'DELETED' : 'MODIFIED', pod, set),
      label: pod.metadata.labels?.[key],
    }));
}
