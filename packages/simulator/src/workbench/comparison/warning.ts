/**
 * Writes the warning below a comparison's headline, about problems that the reader's rule causes, however
 * rarely.
 */

import { formatDays } from './change-words.ts';
import type { Comparison } from './comparison.ts';
import type { Side } from './figures.ts';
import type { Harm } from './harms.ts';
import { shortName } from './short-name.ts';

const NAMES_MAX = 3;

const verbs = { 'no node': 'lacks a node', 'one zone': 'ends up in one zone' } as const;

/** Returns the warning, or '' if there's nothing to warn about. */
export function describeHarms({ pods, days }: Comparison, harms: readonly Harm[]): string {
  const all = [...new Set(pods.map(({ app }) => app))];
  const ofAll = `of ${formatDays(days.length)}`;
  const sentences = Object.entries(verbs).flatMap(([kind, verb]) => {
    const hit = harms.filter((harm) => harm.kind === kind);
    const named = hit.length > NAMES_MAX + 1 ? hit.slice(0, NAMES_MAX) : hit;
    const parts = named.map(
      (harm, at) =>
        `${shortName(harm.app, all)} ${at === 0 ? `${verb} on ${harm.days} ${ofAll}` : `on ${harm.days}`}`,
    );
    const next = hit[named.length];
    if (next) parts.push(`${hit.length - named.length} more apps on up to ${next.days}`);
    const last = parts.pop();
    return last ? `${parts.length > 0 ? `${parts.join(', ')}, and ` : ''}${last}.` : [];
  });
  const loops = (side: Side): number => days.filter((day) => day[side].keepsPreempting).length;
  const loop = `Pods keep preempting each other on ${loops('with') || 'none'} ${ofAll}`;
  if (loops('with') > 0 && loops('without') === 0) sentences.unshift(`${loop}.`);
  if (sentences.length > 0)
    sentences.push(
      `${sentences.length > 1 ? 'None of that happens' : 'That never happens'} without your rule.`,
    );
  if (loops('without') > 0) sentences.push(`${loop} with your rule, and on ${loops('without')} without.`);
  return sentences.join(' ');
}
