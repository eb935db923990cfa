/** Groups a Pod's stored versions by their author. */
import { type Facts, failedWhileReady, type PodStatusVersion } from './facts.ts';

/** Consecutive versions by one author. `first` is the index of the first among all the Pod's versions. */
export interface AuthorTurn {
  readonly author: (typeof AUTHORS)[number];
  /** The name of the turn's stop. */
  readonly stop: string;
  readonly first: number;
  readonly versions: readonly PodStatusVersion[];
}

const AUTHORS = ['you', 'scheduler', 'kubelet'] as const;
const TONES = ['kubectl', 'scheduler', 'kubelet'];
const MAX_VERSIONS = 5;

/**
 * Splits the versions among the user, the scheduler and the kubelet. Returns [] unless the Pod started
 * normally and without a probe, so that other runs end on the "Requests" stop, which shows what went wrong.
 */
export function groupVersionsByAuthor(facts: Facts): AuthorTurn[] {
  const { versions, hasProbe, isDeleted } = facts;
  const isPlain =
    versions.at(-1)?.conditions['Ready'] && !hasProbe && !isDeleted && failedWhileReady(facts).length === 0;
  const turns = AUTHORS.map((author, index) => ({
    author,
    stop: `Recap ${index + 1}`,
    first: index,
    versions: versions.slice(index, author === 'kubelet' ? undefined : index + 1),
  }));
  const isInOrder = turns.every(
    ({ versions }, index) => versions.length > 0 && versions.every(({ tone }) => tone === TONES[index]),
  );
  return isPlain && isInOrder && versions.length <= MAX_VERSIONS ? turns : [];
}
