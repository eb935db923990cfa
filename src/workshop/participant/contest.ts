/** The workshop's contest: the lowest bill on three clusters wins. People write their plugins on the Score workbench. */

import { fileIn, joinFiles, splitFiles, withFile } from '../../runtime/card-text.ts';

export { CONTEST_CELL, LESSON_CELL, selectContestEntries } from '../protocol/contest-entries.ts';

export const CONTEST_CLUSTER = 'cluster.yaml';

export const contestClusters: readonly { readonly file: string; readonly title: string }[] = [
  { file: CONTEST_CLUSTER, title: 'First cluster' },
  { file: 'memory-runs-out.yaml', title: 'Memory runs out' },
  { file: 'one-cheap-zone.yaml', title: 'One cheap zone' },
];

/** The random seeds that generate a round's 30 days. Practice uses the same seed as the book. */
export const PRACTICE_SEED = 1;
export const FINALE_SEED = 2;
export const CONTEST_DAYS = 30;

/**
 * The total bill of the book's solution in each round, on the book's clusters. finale.test.ts verifies both.
 */
export const BOOK_SOLUTION_TOTALS = { practice: 45.08, finale: 43.98 } as const;

/** Returns cluster.yaml from the edited card, or else from the book's original. */
export const contestCluster = (edited: string | undefined, original: string): string =>
  fileIn(edited ?? '', CONTEST_CLUSTER) ?? fileIn(original, CONTEST_CLUSTER) ?? '';

const READS_CLUSTER = RegExp(
  `(?<=readFile\\(\\s*['"\`])(?:${contestClusters.map(({ file }) => file).join('|')})`,
  'g',
);

/**
 * Returns the index in `contestClusters` of the cluster file that a card's program reads, or 0 by default.
 */
export function clusterInView(text: string): number {
  const [read] = fileIn(text)?.match(READS_CLUSTER) ?? [];
  return Math.max(
    0,
    contestClusters.findIndex(({ file }) => file === read),
  );
}

/**
 * Rewrites a card so that its program reads the cluster at `index`. The second or third cluster is added as a
 * separate file, which leaves cluster.yaml unchanged.
 */
export function withClusterInView(text: string, index: number, cluster = ''): string {
  const { first, others } = splitFiles(text);
  const { file = CONTEST_CLUSTER } = contestClusters[index] ?? {};
  const isAdded = (name: string): boolean => contestClusters.slice(1).some((each) => each.file === name);
  const files = Object.fromEntries(Object.entries(others).filter(([name]) => !isAdded(name)));
  return joinFiles({
    first: first.replace(READS_CLUSTER, file),
    others: isAdded(file) ? { ...files, [file]: cluster } : files,
  });
}

/** Rewrites a card for scoring: its program runs with `cluster` as its cluster.yaml. */
export const buildContestProgram = (text: string, cluster: string): string =>
  withFile(withClusterInView(text, 0), CONTEST_CLUSTER, cluster);
