/** Prepares the columns of a scheduler comparison's chart: one per node, with its name and capacity. */

import { quantityMillis, quantityValue } from '@one-pod/simulator/api/quantities.ts';
import { priceOf, ZONE_LABEL, zoneOf } from '@one-pod/simulator/workbench/comparison/figures.ts';
import type { Comparison } from '#engine';
import { formatLabelValue, labelsOf } from './labels.ts';

type ComparedNode = Comparison['nodes'][number];

/** One node's column in the chart. With more than `COLUMNS_MAX` nodes, it's drawn as a tile instead. */
export interface NodeColumn {
  readonly name: string;
  readonly shortName: string;
  readonly zone: string;
  /** An index into the comparison's nodes. */
  readonly node: number;
  readonly capacity: number;
  /** The node's values for the labels that the chart shows. Labels that it lacks are skipped. */
  readonly values: readonly string[];
  /** The node's price per day, such as `$5`. */
  readonly price: string | undefined;
}

export const COLUMNS_MAX = 12;

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

const capacityOf = (nodes: readonly ComparedNode[], resource: string): number =>
  sum(
    nodes.map(({ status }) =>
      (resource === 'cpu' ? quantityMillis : quantityValue)(status.allocatable?.[resource] ?? 0),
    ),
  );

/**
 * Lists the resources that Pods request. Those that most nodes have come first, and within each group, the
 * scarcest. Returns `['pods']` if there are none.
 */
export function rankResources({ nodes, pods }: Comparison): string[] {
  const names = [...new Set(pods.flatMap(({ requests }) => Object.keys(requests)))];
  const shares = names
    .map((name) => ({
      name,
      isCommon: 2 * nodes.filter((node) => capacityOf([node], name) > 0).length > nodes.length,
      share: sum(pods.map(({ requests }) => requests[name] ?? 0)) / capacityOf(nodes, name),
    }))
    .filter(({ share }) => share > 0 && Number.isFinite(share))
    .sort((a, b) => Number(b.isCommon) - Number(a.isCommon) || b.share - a.share);
  return shares.length > 0 ? shares.map(({ name }) => name) : ['pods'];
}

export const formatResourceName = (resource: string): string =>
  resource.replace(/.*\/|ephemeral-/, '').replace(/^[cg]pu$/, (name) => name.toUpperCase());

const LABELS_MAX = 2;

/** Picks the node labels to show: those that the reader's plugin reads, except the zone, or else `disk`. */
export function chartLabelsOf(comparison: Comparison): string[] {
  const read = labelsOf(comparison).filter((label) => label !== ZONE_LABEL);
  if (read.length > 0) return read.slice(0, LABELS_MAX);
  return comparison.nodes.some(({ metadata }) => metadata.labels?.['disk']) ? ['disk'] : [];
}

export function buildNodeColumns(comparison: Comparison, resource: string): NodeColumn[] {
  const { nodes } = comparison;
  const shown = chartLabelsOf(comparison);
  const shortNames = shortenNames(nodes.map(({ metadata }) => metadata.name ?? ''));
  const { compare } = new Intl.Collator('en', { numeric: true });
  return nodes
    .map((node, index): NodeColumn => {
      const [{ name = '', labels }, price] = [node.metadata, priceOf(node)];
      return {
        name,
        shortName: shortNames[index] ?? name,
        zone: zoneOf(node),
        node: index,
        capacity: capacityOf([node], resource),
        values: shown.flatMap((label) =>
          labels?.[label] === undefined ? [] : formatLabelValue(labels[label]),
        ),
        price: price === undefined ? undefined : `$${price}`,
      };
    })
    .sort((a, b) => compare(a.zone, b.zone) || compare(a.name, b.name));
}

/** Shortens names to unique suffixes, without the domain: `ip-10-0-1-108.ec2.internal` becomes `108`. */
export function shortenNames(names: readonly string[]): string[] {
  const parts = names.map((name) => name.replace(/\.[a-z].*/, '').split(/[-.]|vmss0*(?=.)/));
  for (let count = 1; count <= 3; count++) {
    const ends = parts.map((each) => each.slice(-count).join('-'));
    for (const short of [ends.map((end) => (end.length > 7 ? end.slice(-5) : end)), ends])
      if (new Set(short).size === names.length) return short;
  }
  return [...names];
}
