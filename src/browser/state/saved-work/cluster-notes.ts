/** What the saved text of "Your cluster" can't tell: where its tabs came from. These notes never go into a link. */
import { YOUR_CLUSTER } from '../../../explain/course.ts';
import type { Files } from '../../../runtime/card-text.ts';

/** They're saved under this key, as JSON. */
export const CLUSTER_NOTES = `Notes: ${YOUR_CLUSTER.key}`;

export interface ClusterNotes {
  /** The answer that each tab got last. If the tab's text differs, the reader has edited it. */
  readonly taken: Files;
  /** Only earlier releases write this: the reader's own text, while the saved one is a link's that they've edited and haven't run. */
  readonly beforeLink?: string | undefined;
}

export function readNotes(json = '{}'): ClusterNotes {
  try {
    const { taken, beforeLink } = JSON.parse(json);
    return { taken: { ...taken }, beforeLink: typeof beforeLink === 'string' ? beforeLink : undefined };
  } catch {
    // Without notes, every changed tab counts as edited, so none is replaced.
    return { taken: {} };
  }
}
