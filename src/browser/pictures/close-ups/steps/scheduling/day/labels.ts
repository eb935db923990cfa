/**
 * Counts a scheduler comparison's Pods by app and node label, for the labels that the reader's plugin reads.
 */

import type { Side } from '@one-pod/simulator/workbench/comparison/figures.ts';
import { shortName } from '@one-pod/simulator/workbench/comparison/short-name.ts';
import type { ComparedDay, Comparison } from '#engine';

/** How many of an app's Pods are on a group of nodes, without and with the reader's plugin. */
export interface AppCount extends Record<Side, number> {
  readonly app: string;
}

export interface LabelValue {
  /** The label's value as displayed, such as `spot` or `no label`. */
  readonly name: string;
  readonly nodes: number;
  /** The apps that have a Pod on a node with this value, on either side of the comparison. */
  readonly apps: readonly AppCount[];
}

export interface LabelCounts {
  readonly label: string;
  readonly values: readonly LabelValue[];
  /** Each node's value for the label, as displayed. */
  readonly ofNodes: readonly string[];
}

/** Labels to ignore. They hold a node's name or price, so counting by them would only repeat the chart. */
const PER_NODE = ['price', 'kubernetes.io/hostname'];

export const labelsOf = ({ labelsRead = [] }: Comparison): string[] =>
  labelsRead.filter((label) => !PER_NODE.includes(label));

/** Formats a label's value. An empty one, as in `node-role.kubernetes.io/worker`, becomes "set". */
export const formatLabelValue = (value: string | undefined): string =>
  value === '' ? 'set' : (value ?? 'no label');

/**
 * Counts each app's Pods per node label value, averaged over `days` (rounds of the comparison). Skips
 * DaemonSet Pods and static Pods.
 */
export function countPodsByLabel(comparison: Comparison, days: readonly ComparedDay[]): LabelCounts[] {
  const { nodes, pods } = comparison;
  const all = [...new Set(pods.map(({ app }) => app))];
  return labelsOf(comparison).map((label) => {
    const values = nodes.map(({ metadata }) => metadata.labels?.[label]);
    // `toSorted` puts undefined last, so nodes without the label come at the end.
    const sums = new Map(values.toSorted().map((value) => [value, new Map<string, Record<Side, number>>()]));
    for (const [index, { app, isFixed }] of pods.entries())
      for (const day of isFixed ? [] : days)
        for (const side of ['without', 'with'] as const) {
          const place = day[side].places[index];
          const apps = typeof place === 'number' ? sums.get(values[place]) : undefined;
          const sum = apps?.get(app) ?? { without: 0, with: 0 };
          sum[side]++;
          apps?.set(app, sum);
        }
    return {
      label,
      ofNodes: values.map(formatLabelValue),
      values: [...sums].map(([value, apps]) => ({
        name: formatLabelValue(value),
        nodes: values.filter((each) => each === value).length,
        apps: [...apps].map(([app, sum]) => ({
          app: shortName(app, all),
          without: sum.without / days.length,
          with: sum.with / days.length,
        })),
      })),
    };
  });
}
