/** Types for one reconcile (a "turn"): what triggered the controller, what it read, and what it wrote. */
import type { EventData, KubeObject, TraceEvent } from '#engine';
import { ofKind, ofRequest, type Run } from '../../../../../explain/questions/run.ts';

/** What a watch has reported about an object. */
export interface Change {
  readonly kind: string;
  readonly name: string;
  readonly what: 'new' | 'changed' | 'relabeled' | 'terminating' | 'gone';
  /** The object's value for the first label in the ReplicaSet's selector. */
  readonly label?: string | undefined;
}

/**
 * What the controller saw in a turn. `count` is set for a ReplicaSet. `reads` and `failure` are only set for
 * a reader's controller.
 */
export interface Finding {
  readonly changes: readonly Change[];
  readonly count?: { readonly wanted: number; readonly found: readonly string[] };
  /** The value and the key of the selector's first label. */
  readonly label?: string | undefined;
  readonly labelKey?: string;
  /** The ID of the event that ended this call to the reader's `reconcile`. */
  readonly call?: number;
  readonly reads?: EventData['reconcile.finished']['reads'];
  readonly failure?: { readonly error: string; readonly retryAfter?: number };
}

export interface Turn {
  readonly controller: string;
  readonly isOwn: boolean;
  /** The kind and the name of what's reconciled, such as `ReplicaSet web`. */
  readonly title: string;
  /** Whether the controller was stopped while the changes happened. */
  readonly wasStopped: boolean;
  readonly start: TraceEvent;
  readonly writes: TraceEvent<'request.sent'>[];
  /**
   * Returns the reconciled object. This and `finding` replay the trace, so only call them for the displayed
   * turn.
   */
  subject(): KubeObject | undefined;
  finding(): Finding;
  /** Returns what the controller saw in the next turn, if this turn's writes triggered one. */
  next(): Finding | undefined;
}

export const titleOf = (kind: string, key: string): string => `${kind} ${key.replace(/^default\//, '')}`;

export const isLoss = (what: Change['what'] | undefined): boolean =>
  what === 'terminating' || what === 'gone' || what === 'relabeled';

export const ownerOf = (object: unknown) =>
  (object as KubeObject | undefined)?.metadata?.ownerReferences?.find(({ controller }) => controller);

export const findResponse = (run: Run, { data }: TraceEvent<'request.sent'>) =>
  ofKind(ofRequest(run, data.request), 'response.sent')[0];
