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
  /** Set if more Pods might avoid the fault. They can be any that `budget` selects, if that's set. */
  readonly needsMorePods?: { readonly budget?: PodDisruptionBudget } | undefined;
  /** The name of a PodDisruptionBudget that selects no Pod, and so didn't prevent the outage. */
  readonly idleBudget?: string | undefined;
}
