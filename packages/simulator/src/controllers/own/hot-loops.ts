/** Detects hot loops, where reconciles trigger each other forever, by following the causes in the trace. */
import { perSimulation } from '../../sim/per-simulation.ts';
import { seconds } from '../../sim/time.ts';
import type { TraceEvent } from '../../trace/events.ts';
import type { Trace } from '../../trace/trace.ts';

/** A sequence of reconciles, each triggered by a write of the previous one. */
export interface ReconcileChain {
  readonly length: number;
  /** The write that triggered the chain's last reconcile, such as `PATCH /api/v1/…`. */
  readonly write?: string;
  readonly tree: Tree;
}

/** The state shared by all chains that start with the same reconcile. */
interface Tree {
  /** The number of reconciles since the last progress (see `recordProgress`). */
  size: number;
  /** The paths of the objects whose first write counted as progress. */
  readonly written: Set<string>;
}

/**
 * The most objects that a long chain may write. This catches a controller that keeps creating objects because
 * it never finds the earlier ones.
 */
export const OBJECTS_MAX = 500;
const LENGTH_MAX = 50;
/**
 * The limits for a branching loop. If each reconcile triggers several others, the chains stay short while
 * their number explodes.
 */
const TREE_LIMITS = { sizeMax: 300, length: 4 };
/**
 * How soon after a write a change counts as its effect. A later change, such as a container crash, starts a
 * new chain.
 */
const EFFECT_WINDOW = seconds(1);

/** The chain of each `reconcile.started` event. Controllers share them, because two can trigger each other. */
export const chainsOf = perSimulation(() => new WeakMap<TraceEvent, ReconcileChain>());

export const newChain = (): ReconcileChain => ({ length: 0, tree: { size: 0, written: new Set() } });

export const isHotLoop = ({ length, tree }: ReconcileChain): boolean =>
  Math.min(length, tree.size) >= LENGTH_MAX ||
  (length >= TREE_LIMITS.length && tree.size >= TREE_LIMITS.sizeMax);

export const hasWrittenTooManyObjects = ({ length, tree }: ReconcileChain): boolean =>
  length >= LENGTH_MAX && tree.written.size > OBJECTS_MAX;

/**
 * Records a write. The first write to each object counts as progress, and resets the loop count. That allows
 * a controller to add one Pod per reconcile, for example.
 */
export function recordProgress({ tree }: ReconcileChain, path: string): void {
  if (!tree.written.has(path)) tree.size = 0;
  tree.written.add(path);
}

/**
 * Follows a `reconcile.queued` event's causes back to a recent write by a reconcile, and returns that
 * reconcile's chain, one longer. Returns undefined if there's no such write.
 */
export function findTriggeringChain(
  trace: Trace,
  chains: WeakMap<TraceEvent, ReconcileChain>,
  queued: TraceEvent,
): ReconcileChain | undefined {
  let write: string | undefined;
  for (let event: TraceEvent | undefined = queued; event; event = trace.event(event.cause ?? 0)) {
    const chain = chains.get(event);
    if (chain) return write === undefined ? undefined : { ...chain, length: chain.length + 1, write };
    if (write !== undefined) continue;
    if (queued.at - event.at > EFFECT_WINDOW) break;
    if (event.kind === 'request.sent' && event.actor.startsWith('controller/'))
      write = `${event.data.method} ${event.data.path}`;
  }
  return undefined;
}
