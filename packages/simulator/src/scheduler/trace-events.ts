/** The trace events of the scheduler. */

/** A node that a Filter plugin refused. `code` is the framework's: Unschedulable, UnschedulableAndUnresolvable, … */
export interface NodeRefusal {
  readonly node: string;
  readonly plugin: string;
  readonly code: string;
  readonly reasons: readonly string[];
}

/** One Score plugin's scores, in the order of the event's `nodes`. */
export interface ScoreColumn {
  readonly plugin: string;
  readonly weight: number;
  readonly raw: readonly number[];
  readonly normalized: readonly number[];
}

/** A plugin's error that ended a scheduling attempt. `message` is the text that the plugin gave. */
export interface PluginError {
  readonly plugin: string;
  readonly point: 'PreFilter' | 'Filter' | 'PreScore' | 'Score' | 'Reserve' | 'Permit' | 'PreBind' | 'Bind';
  readonly message: string;
}

export interface SchedulerEvents {
  'queue.moved': {
    readonly pod: string;
    readonly queue: string;
    readonly event: string;
    /** The PreEnqueue plugin that holds the Pod back in the unschedulable set. */
    readonly gatedBy?: string;
    /** The time at which the Pod's backoff ends. */
    readonly until?: number;
  };
  /** A Pod has left the queue, because its attempt is over or because it was deleted while waiting. */
  'queue.left': { readonly pod: string; readonly why: 'done' | 'deleted' };
  /** Preemption is making room for a Pod on `node`. Without `node`, the nomination has ended. */
  'pod.nominated': { readonly pod: string; readonly node?: string };
  'cycle.started': {
    readonly pod: string;
    readonly attempt: number;
    /** The names of any custom plugins and extenders, except plugins that replace a built-in one. */
    readonly custom?: readonly string[];
  };
  'nodes.prefiltered': {
    readonly pod: string;
    readonly plugin: string;
    readonly code: string;
    readonly reasons: readonly string[];
    readonly nodes?: readonly string[];
  };
  'nodes.filtered': {
    readonly pod: string;
    readonly evaluated: number;
    /** All Filter plugins, in order. `skipped` lists the ones that had nothing to check for this Pod. */
    readonly plugins: readonly string[];
    readonly skipped: readonly string[];
    readonly feasible: readonly string[];
    readonly refused: readonly NodeRefusal[];
  };
  'nodes.postfiltered': {
    readonly pod: string;
    readonly plugin: string;
    readonly code: string;
    readonly message: string;
    readonly nominatedNode?: string;
  };
  'nodes.scored': {
    readonly pod: string;
    readonly nodes: readonly string[];
    readonly plugins: readonly ScoreColumn[];
    readonly totals: readonly number[];
  };
  /** The scheduler has sent the remaining candidate nodes to an extender (a webhook). */
  'extender.called': { readonly pod: string; readonly url: string; readonly args: unknown };
  /** The extender's answer, or the reason why there wasn't one. */
  'extender.answered': {
    readonly pod: string;
    readonly url: string;
    readonly status?: number;
    readonly body?: unknown;
    readonly failure?: string;
  };
  'node.selected': {
    readonly pod: string;
    readonly node: string;
    readonly score?: number;
    readonly evaluated: number;
    readonly feasible: number;
  };
  'extension.called': {
    readonly pod: string;
    readonly point: string;
    readonly plugin: string;
    readonly node?: string;
    readonly code: string;
    readonly message?: string;
  };
  'pod.assumed': { readonly pod: string; readonly node: string };
  'pod.bound': { readonly pod: string; readonly node: string };
  'cycle.failed': {
    readonly pod: string;
    readonly reason: string;
    readonly message: string;
    readonly plugins: readonly string[];
    readonly error?: PluginError;
  };
}
