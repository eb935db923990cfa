/** What a rule changes, in a sentence or two. It only names differences that chance doesn't explain. */
import { listed } from '../../display/listed.ts';
import type { Comparison, DayOutcome } from './comparison.ts';
import {
  appsInOneZone,
  meanOf,
  type Series,
  type Side,
  seriesOf,
  shortNumber,
  verdictOf,
} from './figures.ts';
import { changeOf, shiftOf } from './shift.ts';
import { shortName } from './short-name.ts';

const NAMES_MAX = 2;
/** More wouldn't make a headline. The table has the rest. */
const FACTS_MAX = 3;

export const inDays = (count: number): string => (count === 1 ? '1 day' : `${count} days`);

export const hasMovedPods = ({ days }: Pick<Comparison, 'days'>): boolean =>
  days.some((day) => day.with.places.some((place, pod) => place !== day.without.places[pod]));

export function findingOf(comparison: Comparison): string {
  const { days, missing = [] } = comparison;
  const hasFailed = days.at(-1)?.with.error !== undefined;
  const lack = `this cluster file has no ${listed(missing, NAMES_MAX).replace(' and ', ' or ')}`;
  if (missing.length > 0)
    return hasFailed || !hasMovedPods(comparison)
      ? `Your rule couldn’t be tested, because ${lack}.`
      : `${changesOf(comparison)} Part of your rule couldn’t be tested: ${lack}.`;
  if (hasFailed) return `A plugin failed on day ${days.length}, so the comparison stopped there.`;
  return changesOf(comparison);
}

function changesOf(comparison: Comparison): string {
  const series = seriesOf(comparison);
  const clear = series.filter(({ verdict }) => verdict === 'better' || verdict === 'worse');
  const own = clear.find(({ figure }) => figure === 'own');
  const those = (verdict: Series['verdict']): Series[] =>
    clear.filter((each) => each.figure !== 'own' && each.verdict === verdict);
  // A gain is never named without its first cost.
  const room = FACTS_MAX - (own ? 1 : 0);
  const gains = those('better').slice(0, Math.min(2, room - Math.min(1, those('worse').length)));
  const costs = those('worse').slice(0, Math.min(2, room - gains.length));
  const shift = !own && (gains.length === 0 || gains.length + costs.length < 2) && shiftOf(comparison);
  // We can't tell whether more is better for these two, so they only rise or fall.
  const neutral = own
    ? `“${own.name}” ${changeOf(own) > 0 ? 'rises' : 'falls'} ${fromTo(own)}`
    : shift && shiftWords(shift);
  const gained = listed(gains.map((each) => gainOf(each, comparison)));
  const lost = costs.map((each) => costOf(each, comparison)).join(', and ');
  if (gained)
    return `${gained[0]?.toUpperCase()}${gained.slice(1)}${lost && `, but ${lost}`}.${neutral ? ` ${neutral}.` : ''}`;
  if (neutral || lost) return `${neutral || 'There’s no clear gain'}${lost && `, and ${lost}`}.`;
  const days = inDays(comparison.days.length);
  if (series.some(({ verdict }) => verdict !== 'same'))
    return `After ${days}, chance could explain every difference.`;
  return hasMovedPods(comparison)
    ? `Pods go to other nodes, but after ${days}, every figure is the same on both sides.`
    : `After ${days}, every figure is the same on both sides.`;
}

export const shiftWords = (shift: Pick<Series, Side> & { readonly words: string }): string =>
  `Pods on ${shift.words} ${changeOf(shift) > 0 ? 'rise' : 'fall'} ${fromTo(shift)}`;

function fromTo(series: Pick<Series, Side>): string {
  const varies = new Set(series.without).size > 1 || new Set(series.with).size > 1;
  return `from ${shortNumber(meanOf(series.without))} to ${shortNumber(meanOf(series.with))}${varies ? ' on average' : ''}`;
}

function gainOf(series: Series, comparison: Comparison): string {
  if (series.figure === 'waiting') return 'holds back fewer Pods';
  if (series.figure === 'nodes') return `frees ${nodesOf(series, comparison)}`;
  if (series.figure === 'cost') return `lowers the cost ${fromTo(series)}`;
  const apps = appsBehind(series, comparison);
  const names = listed(apps.names, NAMES_MAX);
  const often = apps.days.some(Boolean) ? ' more often' : '';
  return series.figure === 'pending'
    ? `makes room for ${names || 'more Pods'}${often}`
    : `spreads ${names || 'more apps'} over zones${often}`;
}

function costOf(series: Series, comparison: Comparison): string {
  if (series.figure === 'waiting') return 'Pods are held back';
  if (series.figure === 'nodes') return `it takes ${nodesOf(series, comparison)}`;
  if (series.figure === 'cost') return `the cost rises ${fromTo(series)}`;
  const { names, days } = appsBehind(series, comparison);
  const [thing, one, many] =
    series.figure === 'pending'
      ? ['Pod', 'lacks a node', 'lack a node']
      : ['app', 'ends up in one zone', 'end up in one zone'];
  // A longer list would read as if all of them were hit on the same day.
  if (names.length === 0 || names.length > NAMES_MAX) {
    const range = rangeOf(series.with);
    return Math.max(...series.with) > 1
      ? `${range} ${thing}s ${many}`
      : `one ${thing} ${range === '1' ? '' : 'often '}${one}`;
  }
  const often = days.every((count) => count === comparison.days.length) ? '' : 'often ';
  return `${listed(names)} ${often}${names.length > 1 ? many : one}`;
}

function rangeOf(values: readonly number[]): string {
  const [least, most] = [Math.min(...values), Math.max(...values)];
  return least === most ? `${least}` : least === 0 ? `up to ${most}` : `${least}–${most}`;
}

function nodesOf(series: Series, { nodes, days }: Comparison): string {
  const sign = Math.sign(changeOf(series));
  const changes = series.with.map((each, day) => sign * (each - (series.without[day] ?? 0)));
  const isMixed = changes.some((change) => change < 0);
  const amount = isMixed ? shortNumber(meanOf(changes)) : rangeOf(changes);
  if (amount === 'up to 1')
    return `${sign < 0 ? 'a' : 'one more'} node on ${changes.filter(Boolean).length} of ${inDays(days.length)}`;
  const more = amount === '1' ? 'one more node' : `${amount} more nodes`;
  return `${sign < 0 ? `${amount} of ${nodes.length} nodes` : more}${isMixed ? ' on average' : ''}`;
}

/** The apps that changed the same way as the figure, the clearest first, each with its number of days under the rule. */
function appsBehind(
  { figure, verdict }: Series,
  comparison: Comparison,
): { names: string[]; days: number[] } {
  const { pods, days } = comparison;
  const appsOf = ({ places }: DayOutcome): string[] =>
    figure === 'zones'
      ? appsInOneZone(comparison, places)
      : pods.flatMap(({ app }, index) => (places[index] === 'pending' ? app : []));
  const hit = { without: days.map((day) => appsOf(day.without)), with: days.map((day) => appsOf(day.with)) };
  const found = [...new Set([...hit.without, ...hit.with].flat())].flatMap((app) => {
    const on = (side: Side): number[] => hit[side].map((apps) => apps.filter((each) => each === app).length);
    const [before, after] = [on('without'), on('with')];
    const size = Math.abs(meanOf(after) - meanOf(before));
    return verdictOf(before, after) === verdict ? { app, size, days: after.filter(Boolean).length } : [];
  });
  const all = [...new Set(pods.map(({ app }) => app))];
  return {
    names: found.sort((a, b) => b.size - a.size).map(({ app }) => shortName(app, all)),
    days: found.map((each) => each.days),
  };
}
