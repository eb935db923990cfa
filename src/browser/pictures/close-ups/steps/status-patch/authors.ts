/** The stored versions of a Pod, by who wrote them. */
import { type Facts, lostOf, type Version } from './facts.ts';

/** Versions in a row by the same author. `first` counts from 0. */
export interface Turn {
  readonly stop: (typeof STOPS)[number];
  readonly first: number;
  readonly versions: readonly Version[];
}

const STOPS = ['You', 'Scheduler', 'Kubelet'] as const;
const TONES = ['kubectl', 'scheduler', 'kubelet'];
const MOST_VERSIONS = 5;

/** Empty unless the Pod simply started. Any other run ends on its requests, which show what went wrong. */
export function turnsOf(facts: Facts): Turn[] {
  const { versions, hasProbe, isDeleted } = facts;
  const isPlain =
    versions.at(-1)?.conditions['Ready'] && !hasProbe && !isDeleted && lostOf(facts).length === 0;
  const turns = STOPS.map((stop, index) => ({
    stop,
    first: index,
    versions: versions.slice(index, stop === 'Kubelet' ? undefined : index + 1),
  }));
  const isInOrder = turns.every(
    ({ versions }, index) => versions.length > 0 && versions.every(({ tone }) => tone === TONES[index]),
  );
  return isPlain && isInOrder && versions.length <= MOST_VERSIONS ? turns : [];
}
