import { hasLabels } from './objects.ts';
import { podOf, type ReplicaSet } from './replica-set.ts';
import type { Store } from './store.ts';

/**
 * The likely reason why a part never stops writing.
 * @param inARow how many writes followed its last read
 */
export function whyRestless(
  store: Store,
  inARow: number,
): string {
  if (inARow > 50)
    return (
      'It keeps writing without reading again. A list is a ' +
      "copy, so it doesn't change when you write."
    );
  const sets = store
    .list()
    .filter(
      ({ kind }) => kind === 'ReplicaSet',
    ) as ReplicaSet[];
  for (const set of sets) {
    const { matchLabels } = set.spec.selector;
    const rival = sets.find(
      (other) =>
        other !== set && hasLabels(podOf(other), matchLabels),
    );
    if (rival)
      return (
        `The ReplicaSet ${set.metadata.name} also counts the ` +
        `Pods of ${rival.metadata.name}. Give each ` +
        'its own labels.'
      );
  }
  return (
    'Each write wakes it again, so it may only write if ' +
    'something is still wrong.'
  );
}
