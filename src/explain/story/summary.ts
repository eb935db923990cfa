import type { AssumptionId } from '../manifest/assumption.ts';
import type { Fit } from '../manifest/fit.ts';

/** What became of a whole manifest. The page shows it before the first scene. */
export interface Summary {
  /** Each workload, and each other document that was rejected. */
  readonly results: readonly (SummaryLine & { readonly subject: string; readonly isWell: boolean })[];
  readonly warnings: readonly SummaryLine[];
  readonly mismatches: readonly SummaryLine[];
  readonly assumptions: readonly (SummaryLine & { readonly id: AssumptionId })[];
  /** What the Playground needs to build the same cluster. `text` is there if kubectl didn't get the pasted text. */
  readonly cluster: Pick<Fit, 'options' | 'objects'> & { readonly text?: string };
}

export interface SummaryLine {
  /** Sentences, with `code` in backticks. */
  readonly text: string;
  /** In the pasted text, counted from 1. */
  readonly line?: number;
  /** The scene that shows it, in the story that follows this document. */
  readonly scene?: { readonly follow: number; readonly id: string };
}
