/**
 * Recognizes leftover files in work from earlier releases, in which a lesson and its workbench shared
 * one card.
 */

/** The files that only a workbench reads. */
export const WORKBENCH_FILES: readonly string[] = ['cluster.yaml', 'scheduler.yaml', 'objects.yaml'];

/**
 * Maps file length to checksum, for the book's earlier versions of `WORKBENCH_FILES`, pod.yaml,
 * risky.yaml and webhook.ts.
 */
const checksums: Readonly<Record<number, number>> = {
  105: 4183607908,
  199: 218214737,
  213: 2458203671,
  453: 292235961,
  468: 3916377734,
  2218: 1778056048,
  2219: 2273674432,
  2472: 1868775736,
  2818: 1844488229,
  2819: 2629943669,
};

export const isFormerBookFile = (text = ''): boolean =>
  text.length in checksums &&
  checksums[text.length] ===
    [...text].reduce((sum, char) => (Math.imul(sum, 31) + char.charCodeAt(0)) >>> 0, 0);
