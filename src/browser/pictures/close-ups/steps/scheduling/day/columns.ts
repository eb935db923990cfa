/** What a busy day's drawing has room for: one resource, and up to twelve columns with short names. */
import type { Comparison } from '#engine';
import { quantityMillis, quantityValue } from '../../../../../../engine/api/quantities.ts';
import { priceOf, zoneOf } from '../../../../../../engine/comparison/figures.ts';

type ComparedNode = Comparison['nodes'][number];

/** A node, or a group of nodes in a large cluster. */
export interface Column {
  readonly name: string;
  readonly shortName: string;
  /** Then `name` is the nodes' type, and `shortName` is their number. */
  readonly isGroup?: boolean;
  readonly zone: string;
  /** Indexes into the comparison's nodes. */
  readonly nodes: readonly number[];
  readonly capacity: number;
  /** Its disk and its price. */
  readonly notes: readonly string[];
}

const COLUMNS_MAX = 12;

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

const capacityOf = (nodes: readonly ComparedNode[], resource: string): number =>
  sum(
    nodes.map(({ status }) =>
      (resource === 'cpu' ? quantityMillis : quantityValue)(status.allocatable?.[resource] ?? 0),
    ),
  );

/** The resources that Pods request, with the scarcest first. Without any requests, the Pods themselves are counted. */
export function resourcesOf({ nodes, pods }: Comparison): string[] {
  const names = [...new Set(pods.flatMap(({ requests }) => Object.keys(requests)))];
  const shares = names
    .map((name) => ({
      name,
      share: sum(pods.map(({ requests }) => requests[name] ?? 0)) / capacityOf(nodes, name),
    }))
    .filter(({ share }) => share > 0 && Number.isFinite(share))
    .sort((a, b) => b.share - a.share);
  return shares.length > 0 ? shares.map(({ name }) => name) : ['pods'];
}

export const resourceWords = (resource: string): string =>
  resource.replace(/.*\/|ephemeral-/, '').replace(/^[cg]pu$/, (name) => name.toUpperCase());

export function columnsOf({ nodes }: Comparison, resource: string): Column[] {
  const typeOf = ({ metadata, status }: ComparedNode): string =>
    metadata.labels?.['node.kubernetes.io/instance-type'] ?? `${status.allocatable?.['cpu']} CPUs`;
  const groupings: ((node: ComparedNode) => readonly [zone: string, name: string])[] = [
    (node) => [zoneOf(node), node.metadata.name ?? ''],
    (node) => [zoneOf(node), typeOf(node)],
    (node) => [zoneOf(node), 'nodes'],
    () => ['', 'nodes'],
  ];
  const keys =
    groupings
      .map((keyOf) => nodes.map((node) => keyOf(node).join('\n')))
      .find((each) => new Set(each).size <= COLUMNS_MAX) ?? [];
  const groups = [...new Set(keys)].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const shortNames = shortened(groups.map((key) => key.split('\n')[1] ?? ''));
  return groups.map((key, at) => {
    const [zone = '', name = ''] = key.split('\n');
    const indexes = keys.flatMap((each, index) => (each === key ? index : []));
    const members = indexes.flatMap((index) => nodes[index] ?? []);
    const column = { zone, nodes: indexes, capacity: capacityOf(members, resource) };
    const [node] = members;
    if (!node || nodes.length > COLUMNS_MAX)
      return { ...column, name, isGroup: true, shortName: `×${members.length}`, notes: [] };
    const price = priceOf(node);
    const notes = [node.metadata.labels?.['disk'] ?? [], price === undefined ? [] : `$${price}`].flat();
    return { ...column, name, shortName: shortNames[at] ?? name, notes };
  });
}

/** The shortest ends that tell the names apart, without a domain: `ip-10-0-1-108.ec2.internal` becomes `108`. */
export function shortened(names: readonly string[]): string[] {
  const parts = names.map((name) => name.replace(/\.[a-z].*/, '').split(/[-.]|vmss0*(?=.)/));
  for (let count = 1; count <= 3; count++) {
    const ends = parts.map((each) => each.slice(-count).join('-'));
    for (const short of [ends.map((end) => (end.length > 7 ? end.slice(-5) : end)), ends])
      if (new Set(short).size === names.length) return short;
  }
  return [...names];
}
