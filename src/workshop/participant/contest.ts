/** The workshop's contest: the lowest bill on three clusters wins. People write their plugins on the Score workbench. */

import { onBusyDay } from '../../browser/state/saved-work/home.ts';
import { fileIn, joinFiles, splitFiles, withFile } from '../../runtime/card-text.ts';

export { CONTEST_CELL, contestEntries, LESSON_CELL } from '../protocol/contest-entries.ts';

export const CONTEST_CLUSTER = 'cluster.yaml';

export const contestClusters: readonly { readonly file: string; readonly title: string }[] = [
  { file: CONTEST_CLUSTER, title: 'First cluster' },
  { file: 'memory-runs-out.yaml', title: 'Memory runs out' },
  { file: 'one-cheap-zone.yaml', title: 'One cheap zone' },
];

/** Each seed gives 30 other days. People practice on the book's. */
export const PRACTICE_SEED = 1;
export const FINALE_SEED = 2;
export const DAYS = 30;

/** The sum of the bills of the book's solution, on the book's clusters. finale.test.ts checks both against a run. */
export const BOOKS_SUM = { practice: 45.08, finale: 43.98 } as const;

/** The cluster in someone's own card, or else the book's. */
export const contestCluster = (own: string | undefined, original: string): string =>
  fileIn(own ?? '', CONTEST_CLUSTER) ?? fileIn(original, CONTEST_CLUSTER) ?? '';

const READS_CLUSTER = RegExp(
  `(?<=readFile\\(\\s*['"\`])(?:${contestClusters.map(({ file }) => file).join('|')})`,
  'g',
);

/** The index of the cluster that a card's program reads. */
export function clusterInView(text: string): number {
  const [read] = fileIn(text)?.match(READS_CLUSTER) ?? [];
  return Math.max(
    0,
    contestClusters.findIndex(({ file }) => file === read),
  );
}

/** A card's text whose program reads this cluster. The second or third comes as a file of its own, so cluster.yaml stays. */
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

/** A card's text with this cluster in place of its own. */
export const contestEntry = (text: string, cluster: string): string =>
  withFile(onBusyDay(withClusterInView(text, 0)), CONTEST_CLUSTER, cluster);
