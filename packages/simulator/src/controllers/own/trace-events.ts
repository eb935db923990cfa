/** The trace events of a reader's controller. Their actor is `controller/NAME`. */
import type { Micros } from '../../sim/time.ts';

export interface Reconcile {
  readonly controller: string;
  /** The kind and the key of the object that's reconciled, such as `ConfigMap` and `default/blog`. */
  readonly kind: string;
  readonly key: string;
}

export interface ControllerEvents {
  /** A change to a watched object has added `key` to the controller's work queue. */
  'reconcile.queued': Reconcile & {
    readonly change: {
      readonly type: 'ADDED' | 'MODIFIED' | 'DELETED';
      readonly kind: string;
      readonly key: string;
    };
  };
  /** A reconcile has started. `failures` is how often this key has failed since it last succeeded. */
  'reconcile.started': Reconcile & { readonly failures: number };
  /** A reconcile has succeeded. `reads` lists its first few cache lookups. */
  'reconcile.finished': Reconcile & {
    readonly reads: readonly { readonly kind: string; readonly name?: string; readonly found: number }[];
    readonly requeueAfter?: Micros;
  };
  /** A reconcile has failed. If `retryAfter` is missing, the controller has been stopped. */
  'reconcile.failed': Reconcile & { readonly error: string; readonly retryAfter?: Micros };
}

export type CacheRead = ControllerEvents['reconcile.finished']['reads'][number];
