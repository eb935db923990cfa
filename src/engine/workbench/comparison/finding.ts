/** What a rule changes, in a sentence or two. It only names differences that chance doesn't explain. */
import { capitalized, fromTo, inDays } from './change-words.ts';
import type { Comparison } from './comparison.ts';
import { placesFewer, type Side } from './figures.ts';
import { isOwn, isSearched, metricOf, shownNumber } from './metrics.ts';
import { type ComparisonResult, isChange, type Row, resultOf } from './result.ts';
import { changeOf, type Shift } from './shift.ts';
import { lackOf } from './untested-words.ts';

const NAMES_MAX = 2;
/** More wouldn't make a headline. The table has the rest. */
const FACTS_MAX = 3;
/** With fewer days, a headline that finds nothing says how many there were. */
const DAYS_ENOUGH = 30;

/** The page says "metric". Saved programs print "figure". */
export type MetricWord = 'figure' | 'metric';

export function findingOf(
  comparison: Comparison,
  result: ComparisonResult = resultOf(comparison),
  word: MetricWord = 'figure',
): string {
  const gaps = result.untested.filter(({ figure }) => figure === undefined);
  if (result.outcome === 'untested') return `Your rule couldn’t be tested, because ${lackOf(gaps)}.`;
  if (result.outcome === 'failed')
    return `A plugin failed on day ${comparison.days.length}, so the comparison stopped there.`;
  const found =
    result.outcome === 'changed' ? changesOf(comparison, result) : noChangeOf(comparison, result, word);
  if (gaps.length > 0) return `${found} Part of your rule couldn’t be tested: ${lackOf(gaps)}.`;
  return result.untested.length > 0
    ? `${found} Your ${word} couldn’t be counted: ${lackOf(result.untested)}.`
    : found;
}

function noChangeOf(
  { days, changesPreemption }: Comparison,
  { outcome, rows }: ComparisonResult,
  word: MetricWord,
): string {
  const after = `After ${inDays(days.length)}, `;
  if (outcome === 'unmoved') return `${after}every ${word} is the same on both sides.`;
  const hasOwn = rows.some((row) => isOwn(row) && row.verdict !== 'not tested');
  const none = `${hasOwn ? `neither our ${word}s nor yours` : `none of our ${word}s`} changed by more than chance.`;
  const sentence = days.length < DAYS_ENOUGH ? after + none : capitalized(none);
  return changesPreemption ? `${preemptionsOf(days)} ${sentence}` : sentence;
}

/** Preemption is rare, so a rule about it seldom gets enough days to rule out chance. */
export function preemptionsOf(days: Comparison['days']): string {
  const on = (side: Side): number => days.filter((day) => day[side].preempted).length;
  return on('without') + on('with') === 0
    ? 'Preemption couldn’t be tested, because no day needed it.'
    : `Pods are preempted on ${on('without')} of ${inDays(days.length)} without your rule, and on ${on('with') || 'none'} with it.`;
}

function changesOf(comparison: Comparison, { rows, leading, shift }: ComparisonResult): string {
  const those = (verdict: Row['verdict']): Row[] => rows.filter((each) => each.verdict === verdict);
  const own = rows.filter((row) => isOwn(row) && isChange(row)).slice(0, NAMES_MAX);
  const allCosts = those('worse').flatMap((row) => metricOf(row).judged?.loss(row, comparison) ?? []);
  // Pods that don't fit and Pods that wait may only rule out chance together.
  const namesUnplaced = those('worse').some((row) => metricOf(row).isUnplaced);
  if (!namesUnplaced && placesFewer(comparison.days)) allCosts.unshift('fewer Pods get a node');
  if (own.length + those('better').length > 0)
    allCosts.push(...those('rises').flatMap((row) => metricOf(row).sideEffect ?? []));
  // A gain is never named without its first cost.
  const room = FACTS_MAX - own.length;
  const gains = those('better').slice(0, Math.min(2, room - Math.min(1, allCosts.length)));
  const lost = allCosts.slice(0, Math.min(2, room - gains.length)).join(', and ');
  const gained = [
    own.map((row) => movementOf(row)).join(', and '),
    capitalized(gainsInWords(gains, comparison)),
  ].filter(Boolean);
  // We can't tell whether a change in the reader's own metric is a gain.
  const link = gains.length > 0 ? 'but' : 'and';
  if (gained.length > 0) return `${gained.join('. ')}${lost && `, ${link} ${lost}`}.`;
  if (!leading || (lost && isSearched(leading))) return `With your rule, ${lost}.`;
  return `${movementOf(leading, shift)}${lost && `, and ${lost}`}.`;
}

function gainsInWords(rows: readonly Row[], comparison: Comparison): string {
  const [first = [], [words, when] = []] = rows.map((row) => metricOf(row).judged?.gain(row, comparison));
  // At the end, the second gain's days would seem to apply to the first gain too.
  if (when) return `${first.join(' ')}, and ${when} also ${words}`;
  return words ? `${first.join(' ')} and ${words}` : first.join(' ');
}

/** Such as "Nodes with Job Pods fall from 7.1 to 3 on average". */
export function movementOf(row: Omit<Row, 'verdict'>, shift?: Pick<Shift, 'words'>): string {
  const { subject } = metricOf(row);
  const verb = `${changeOf(row) > 0 ? 'rise' : 'fall'}${subject?.isSingular ? 's' : ''}`;
  const amounts = fromTo(row, (value) => shownNumber(row, value));
  return `${subject?.of(row.name, shift?.words) ?? capitalized(row.name)} ${verb} ${amounts}`;
}
