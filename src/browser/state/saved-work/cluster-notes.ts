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
  /**
   * A backup of the reader's code, from before they edited a shared link's code without running it. Only
   * earlier releases write this.
   */
  readonly beforeLink?: string | undefined;
}

export function parseClusterNotes(json = '{}'): ClusterNotes {
  try {
    const { taken, beforeLink } = JSON.parse(json);
    return { taken: { ...taken }, beforeLink: typeof beforeLink === 'string' ? beforeLink : undefined };
  } catch {
    // Without notes, every changed tab counts as edited, so none is replaced.
    return { taken: {} };
  }
}
