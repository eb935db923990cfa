/** What a comparison assumed about the reader's cluster, in words. */
import { listed } from '../display/listed.ts';
import type { Comparison } from './comparison.ts';

const NAMES_MAX = 3;
const REASONS_MAX = 5;

export function notesOn({
  pods,
  unusedProfiles = [],
}: Pick<Comparison, 'pods' | 'unusedProfiles'>): string[] {
  const reasons = [...new Set(pods.flatMap(({ keptBecause }) => keptBecause ?? []))];
  const kept = reasons.slice(0, REASONS_MAX).map((reason) => {
    const keys = pods.filter(({ keptBecause }) => keptBecause === reason).map(({ key }) => key);
    const [stay, them] = keys.length > 1 ? ['stay where they run', 'them'] : ['stays where it runs', 'it'];
    return `${listed(keys, NAMES_MAX)} ${stay}, on both sides, because the default filters would refuse ${them} there: ${reason}.`;
  });
  const withDisks = [...new Set(pods.filter(({ diskZone }) => diskZone).map(({ app }) => app))];
  return [
    ...kept,
    reasons.length > REASONS_MAX && 'More Pods stay for other reasons.',
    withDisks.length > 0 &&
      `The Pods of ${listed(withDisks, NAMES_MAX)} have volume claims. We assumed that their disks can't move, so each Pod stays in its zone.`,
    unusedProfiles.length > 0 &&
      `No Pod's schedulerName is ${unusedProfiles.join(' or ')}, so ${unusedProfiles.length > 1 ? 'those profiles place' : 'that profile places'} nothing.`,
  ].filter((note) => note !== false);
}
