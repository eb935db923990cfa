/** The answer to "Why is my Pod pending?", for the page and the terminal. Backticks in its text mark code. */
import type { DeepReadonly, KubeObject } from '@one-pod/simulator/api/object.ts';
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import type { Cause } from './causes/cause.ts';
import type { AnswerStep } from './steps.ts';

export interface PodAnswer extends Cause {
  readonly headline: string;
  /** The step of the book that the Pod has reached. */
  readonly step: AnswerStep;
  /** Whether the Pod is ready without a restart, or has succeeded. */
  readonly isWell?: boolean;
  readonly notes?: readonly AnswerNote[];
  readonly rows?: readonly NodeReasonRow[];
  /** The first sentence of the FailedScheduling event that the simulated scheduler would write. */
  readonly message?: string;
  /** The changes that would let the Pod be scheduled, smallest first. */
  readonly suggestions?: readonly Suggestion[];
  /** Where to edit the Pod, if a suggestion changes it. */
  readonly whereToEdit?: string | undefined;
  readonly timings?: readonly Timing[];
  /** Why the answer could be wrong, and the commands that would settle it. */
  readonly doubts?: readonly AnswerNote[];
}

export interface AnswerNote {
  readonly text: string;
  /** A message from the reader's cluster. */
  readonly quote?: string | undefined;
  readonly command?: string | undefined;
}

/** Nodes that can't run the Pod for the same reason. */
export interface NodeReasonRow {
  readonly count: number;
  /** The reason, as a phrase that can follow "3 nodes". */
  readonly text: string;
  /** The reasons as the scheduler words them. */
  readonly reasons: readonly string[];
  /** A second problem that all these nodes have. The scheduler only reports the first. */
  readonly also?: string | undefined;
  /** The nodes, starting with the closest to fitting. Empty if the export has no nodes. */
  readonly nodes: readonly { readonly name: string; readonly detail?: string | undefined }[];
}

export interface ClusterChange {
  /** The pending Pod after the change. */
  readonly pod: ReadonlyPod;
  /** Objects to create or replace. */
  readonly put?: readonly DeepReadonly<KubeObject>[];
  /** Pods to take off their nodes. */
  readonly remove?: readonly ReadonlyPod[];
}

export interface Suggestion {
  readonly text: string;
  /** The result of the change, such as "runs on node-1". */
  readonly outcome: string;
  /** What to know before you make the change. */
  readonly caveat: string;
  /** The nodes that the scheduler found with this change. */
  readonly nodes: readonly string[];
  readonly change: ClusterChange;
}

export interface Timing {
  readonly from: AnswerStep;
  readonly to: AnswerStep;
  readonly text: string;
  readonly duration: string;
}
