/**
 * A fix is a candidate change that removes one obstacle to scheduling a Pod. It's only suggested if the
 * scheduler then finds a node.
 */

import type { Pod, PodSpec } from '@one-pod/simulator/api/generated/core-v1.ts';
import { deepCopy } from '@one-pod/simulator/api/object.ts';
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import type { ClusterChange } from '../answer.ts';

/** Each kind of fix's "size": a score for how disruptive it is. The smallest fixes are suggested first. */
export const fixSizes = {
  wait: 1,
  gates: 1,
  scheduler: 1,
  typo: 5,
  requests: 10,
  uncordon: 15,
  skew: 18,
  storageClass: 18,
  volume: 20,
  repair: 22,
  move: 25,
  tolerate: 30,
  hostPort: 32,
  soften: 34,
  selector: 35,
  label: 38,
} as const;

/** The size from which a change counts as large, and is only suggested if there are few alternatives. */
export const LARGE_FIX_SIZE = 45;

export interface SchedulingFix extends Partial<ClusterChange> {
  /** The kind of fix. An answer has at most one suggestion of each kind. */
  readonly kind: keyof typeof fixSizes;
  /** A penalty that's added to the kind's score in `fixSizes`. */
  readonly extra?: number;
  /** The instruction for the reader, starting in lowercase, such as "drop the node selector". */
  readonly text: string;
  readonly caveat?: string | undefined;
}

export function withSpec(pod: ReadonlyPod, edit: (spec: PodSpec) => unknown): ReadonlyPod {
  const copy = deepCopy<Pod>(pod);
  edit(copy.spec);
  return copy;
}
