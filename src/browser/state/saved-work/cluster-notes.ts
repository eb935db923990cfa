/**
 * Metadata ("notes") for the "Your cluster" card, about where each editor tab's code came from. It's never
 * included in a shared link.
 */
import { YOUR_CLUSTER } from '../../../explain/course.ts';
import type { Files } from '../../../runtime/card-text.ts';

/** The key under which the notes are saved, as JSON. */
export const CLUSTER_NOTES = `Notes: ${YOUR_CLUSTER.key}`;

export interface ClusterNotes {
  /**
   * The exercise answer that was last copied into each tab. If the tab's text differs, the reader has edited
   * it.
   */
  readonly taken: Files;
}

export function parseClusterNotes(json = '{}'): ClusterNotes {
  try {
    return { taken: { ...JSON.parse(json).taken } };
  } catch {
    // Without notes, every changed tab counts as edited, so none is replaced.
    return { taken: {} };
  }
}
