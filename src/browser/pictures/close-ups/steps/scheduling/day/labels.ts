/** The node labels that the reader's plugin reads, and how many of each app's Pods went to each of their values. */
import type { ComparedDay, Comparison } from '#engine';
import type { Side } from '../../../../../../engine/workbench/comparison/figures.ts';
import { shortName } from '../../../../../../engine/workbench/comparison/short-name.ts';

/** An app's Pods on some nodes, on each side. */
export interface AppCount extends Record<Side, number> {
  readonly app: string;
}

export interface LabelValue {
  /** Such as `spot`, or `no label`. */
  readonly name: string;
  readonly nodes: number;
  /** The apps that have a Pod there on either side. */
  readonly apps: readonly AppCount[];
}

export interface LabelCounts {
  readonly label: string;
  readonly values: readonly LabelValue[];
  /** The name of each node's value. */
  readonly ofNodes: readonly string[];
}

/** These name a node or its price, so counting by them would only repeat the chart. */
const PER_NODE = ['price', 'kubernetes.io/hostname'];

export const labelsOf = ({ labelsRead = [] }: Comparison): string[] =>
  labelsRead.filter((label) => !PER_NODE.includes(label));

/** A label such as `node-role.kubernetes.io/worker` has no value. */
export const valueName = (value: string | undefined): string =>
  value === '' ? 'set' : (value ?? 'no label');

/** The averages of these days, without DaemonSets' Pods and static Pods. */
export function countsByLabel(comparison: Comparison, days: readonly ComparedDay[]): LabelCounts[] {
  const { nodes, pods } = comparison;
  const all = [...new Set(pods.map(({ app }) => app))];
  return labelsOf(comparison).map((label) => {
    const values = nodes.map(({ metadata }) => metadata.labels?.[label]);
    // This puts undefined last.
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
      ofNodes: values.map(valueName),
      values: [...sums].map(([value, apps]) => ({
        name: valueName(value),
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
