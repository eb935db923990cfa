import type { PodDisruptionBudget } from '#engine';
import type { FieldPlace } from '../../../explain/manifest/lines.ts';
import type { Remedy } from './remedies.ts';
import type { Finding } from './report.ts';

/**
 * A problem found in a rehearsal. It becomes a `Finding` once its lines are quoted and its remedies are
 * tested.
 */
export interface RehearsalFault extends Pick<Finding, 'id' | 'rank' | 'title' | 'text' | 'step'> {
  /** The manifest fields involved. The one that's most to blame comes last. */
  readonly places: readonly FieldPlace[];
  readonly remedies: readonly Remedy[];
  /** Set if more Pods might avoid the fault. If there's a `budget`, any Pods that it selects would do. */
  readonly needsMorePods?: { readonly budget?: PodDisruptionBudget } | undefined;
  /** The name of a budget that would have prevented the outage, if it selected any Pod. */
  readonly idleBudget?: string | undefined;
}
