/**
 * Converts texts to today's shapes as they come in: from the database's upgrade, the journal, a work file, a
 * link, a handout or a submission. Converting a text again changes nothing.
 */
import { YOUR_CLUSTER } from '../../../../explain/course.ts';
import { CLUSTER_NOTES } from '../cluster-notes.ts';
import { compareRevisions, type OldRevision, type Revision } from '../revision.ts';
import { withClusterMarks, withOriginMarks } from './origin-marks.ts';
import { owningCardOf } from './owning-card.ts';

/** The reworded lines of the chapters' files. In a saved text, they mustn't count as the reader's edits. */
export const REWORDED_LINES: readonly (readonly [saved: string, current: string])[] = [
  [
    "// runtime.removePod removes a Pod's container and sandbox.",
    '// The Pod may still have a container and a sandbox here.',
  ],
  [
    'export function start({ api, node, runtime }: Kubelet): void {',
    'export async function start({ api, node, runtime }: Kubelet) {',
  ],
  [
    '// only runs once, but runtime.createContainer makes another.',
    '// can exit at any time, but its Pod should keep running.',
  ],
];

/** Gives a text the key of the card that opens it, and gives the chapters' files today's wording. */
export function convertText<T extends Pick<Revision, 'cell' | 'text'>>(saved: T): T {
  const lines = saved.cell.startsWith('cluster/') ? REWORDED_LINES : [];
  const text = lines.reduce((all, [line, current]) => all.replaceAll(line, current), saved.text);
  return { ...saved, cell: owningCardOf(saved.cell, text), text };
}

/** Converts whole histories, because a revision's marks can depend on the revisions before it. */
export function convertRevisions(saved: readonly OldRevision[]): Revision[] {
  const revisions = saved.map(convertText).sort(compareRevisions);
  const historyOf = (key: string): OldRevision[] => revisions.filter(({ cell }) => cell === key);
  return [...new Set(revisions.map(({ cell }) => cell))].flatMap((key) =>
    key === YOUR_CLUSTER.key
      ? withClusterMarks(historyOf(key), historyOf(CLUSTER_NOTES).at(-1)?.text)
      : withOriginMarks(historyOf(key)),
  );
}
