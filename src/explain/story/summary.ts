import type { AssumptionId } from '../manifest/assumption.ts';
import type { ClusterFit } from '../manifest/fit.ts';

/** The results for a whole manifest, which the page shows before the story's first scene. */
export interface ManifestSummary {
  /** One line for each workload, and for each other document that was rejected. */
  readonly results: readonly (SummaryLine & { readonly subject: string; readonly isWell: boolean })[];
  readonly warnings: readonly SummaryLine[];
  readonly mismatches: readonly SummaryLine[];
  readonly assumptions: readonly (SummaryLine & { readonly id: AssumptionId })[];
  /**
   * What the Playground needs to build the same cluster. `text` is the applied YAML, if it differs from the
   * pasted text.
   */
  readonly cluster: Pick<ClusterFit, 'options' | 'objects'> & { readonly text?: string };
}

export interface SummaryLine {
  /** Sentences, with `code` in backticks. */
  readonly text: string;
  /** The related line number in the pasted text, counted from 1. */
  readonly line?: number;
  /** The scene to link to: the index of the document to follow, and the scene's id in that story. */
  readonly scene?: { readonly follow: number; readonly id: string };
}
