/** The two clusters that the finale of the workshop's contest adds. */
import type { ContestCluster } from '../../browser/pages/class/ranking.ts';
import { readText } from './read-text.ts';

export const finaleClusters = (): ContestCluster[] =>
  ['memory-runs-out.yaml', 'one-cheap-zone.yaml'].map((file) => ({
    file,
    text: readText(`content/workshop/contest/${file}`).trimEnd(),
  }));
