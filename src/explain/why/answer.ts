/** The answer for one Pod, which the page and the terminal both show. In its sentences, backquotes mark code. */
import type { DeepReadonly, KubeObject } from '../../engine/api/object.ts';
import type { ReadonlyPod } from '../../engine/plugin-api/scheduling/readonly-pod.ts';
import type { Cause } from './causes/cause.ts';
import type { AnswerStep } from './steps.ts';

export interface Answer extends Cause {
  readonly headline: string;
  /** The step that the Pod is at. */
  readonly step: AnswerStep;
  /** Whether the Pod is ready without a restart, or has succeeded. */
  readonly isWell?: boolean;
  readonly notes?: readonly Note[];
  readonly rows?: readonly Row[];
  /** The first sentence of the FailedScheduling event that our scheduler would write. */
  readonly message?: string;
  /** The smallest change comes first. */
  readonly suggestions?: readonly Suggestion[];
  /** Where to edit the Pod, if a suggestion changes it. */
  readonly whereToEdit?: string | undefined;
  readonly timings?: readonly Timing[];
  /** Why the answer could be wrong, and the commands that would settle it. */
  readonly doubts?: readonly Note[];
}

export interface Note {
  readonly text: string;
  /** A message from the reader's cluster. */
  readonly quote?: string | undefined;
  readonly command?: string | undefined;
}

/** Nodes that can't run the Pod for the same reason. */
export interface Row {
  readonly count: number;
  /** What follows "3 nodes". */
  readonly text: string;
  /** The same in the scheduler's words. */
  readonly reasons: readonly string[];
  /** Another problem that all of them have, which the scheduler didn't get to. */
  readonly also?: string | undefined;
  /** The one that's closest to fitting comes first. It's empty if the file doesn't have the nodes. */
  readonly nodes: readonly { readonly name: string; readonly detail?: string | undefined }[];
}

export interface Change {
  /** The pending Pod afterward. */
  readonly pod: ReadonlyPod;
  /** Objects to create or replace. */
  readonly put?: readonly DeepReadonly<KubeObject>[];
  /** Pods to take off their nodes. */
  readonly remove?: readonly ReadonlyPod[];
}

export interface Suggestion {
  readonly text: string;
  /** Such as "runs on node-1". */
  readonly outcome: string;
  /** What to know before you make the change. */
  readonly caveat: string;
  /** The nodes that the scheduler found with this change. */
  readonly nodes: readonly string[];
  readonly change: Change;
}

export interface Timing {
  readonly from: AnswerStep;
  readonly to: AnswerStep;
  readonly text: string;
  readonly duration: string;
}
