/**
 * Writes the notes that tell the reader what a scheduler comparison ignored or assumed about their cluster.
 */
import type { Node } from '../../api/generated/core-v1.ts';
import { formatList } from '../../display/listed.ts';
import type { ClusterFile } from '../export/cluster-file.ts';
import type { Comparison } from './comparison.ts';
import { priceOf } from './figures.ts';

const NAMES_MAX = 3;
const REASONS_MAX = 5;

/**
 * Returns notes about what's ignored in the cluster file: unknown fields, unusable prices and other kinds.
 */
export function describeIgnoredInput(file: ClusterFile): string[] {
  const unknown = [...file.unknownFields]
    .slice(0, REASONS_MAX)
    .map(
      ([path, objects]) =>
        `\`${path}\` is an unknown field in ${formatList(objects, 'and', NAMES_MAX)}, so the scheduler ignores it. Check its spelling and its indentation.`,
    );
  const nodes = file.ofKind<Node>('Node');
  const unpriced = nodes.filter((node) => priceOf(node) === undefined).map(({ metadata }) => metadata);
  const wrong = unpriced.flatMap(({ name, labels }) =>
    labels?.['price'] === undefined ? [] : `${name} ("${labels['price']}")`,
  );
  const without = unpriced.flatMap(({ name = '', labels }) => (labels?.['price'] === undefined ? name : []));
  return [
    ...unknown,
    file.unknownFields.size > REASONS_MAX && 'The file has more unknown fields.',
    wrong.length > 0 &&
      `The price isn't a number on ${formatList(wrong, 'and', NAMES_MAX)}, so the cost leaves it out. Write a price as "1.5".`,
    without.length > 0 &&
      unpriced.length < nodes.length &&
      `There's no label \`price\` on ${formatList(without, 'and', NAMES_MAX)}, so the cost only counts the other nodes.`,
    file.skippedKinds.size > 0 &&
      `The comparison leaves out these kinds: ${[...file.skippedKinds].join(', ')}.`,
  ].filter((note) => note !== false);
}

export function describeAssumptions({
  pods,
  unusedProfiles = [],
}: Pick<Comparison, 'pods' | 'unusedProfiles'>): string[] {
  const reasons = [...new Set(pods.flatMap(({ keptBecause }) => keptBecause ?? []))];
  const pinnedNotes = reasons.slice(0, REASONS_MAX).map((reason) => {
    const keys = pods.filter(({ keptBecause }) => keptBecause === reason).map(({ key }) => key);
    const [stay, them] = keys.length > 1 ? ['stay where they run', 'them'] : ['stays where it runs', 'it'];
    return `${formatList(keys, 'and', NAMES_MAX)} ${stay}, on both sides, because the default filters would refuse ${them} there: ${reason}.`;
  });
  const withDisks = [...new Set(pods.filter(({ diskZone }) => diskZone).map(({ app }) => app))];
  return [
    ...pinnedNotes,
    reasons.length > REASONS_MAX && 'More Pods stay for other reasons.',
    withDisks.length > 0 &&
      `The Pods of ${formatList(withDisks, 'and', NAMES_MAX)} have volume claims. We assumed that their disks can't move, so each Pod stays in its zone.`,
    unusedProfiles.length > 0 &&
      `No Pod's schedulerName is ${unusedProfiles.join(' or ')}, so ${unusedProfiles.length > 1 ? 'those profiles place' : 'that profile places'} nothing.`,
  ].filter((note) => note !== false);
}
