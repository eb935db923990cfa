/** The texts of the workshop contest's second and third cluster. The first one is the workbench's cluster.yaml. */
import { contestClusters } from '../../browser/widgets/class/contest.ts';
import { readText } from './read-text.ts';

export const otherClusters = (): string[] =>
  contestClusters.slice(1).map(({ file }) => readText(`content/workshop/contest/${file}`).trimEnd());
