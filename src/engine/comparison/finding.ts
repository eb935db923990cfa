/** What a rule gains and what it costs, in one sentence. It only names differences that chance doesn't explain. */
import { listed } from '../display/listed.ts';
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

const NAMES_MAX = 2;
/** More wouldn't fit under the picture. The table has the rest. */
const [GAINS_MAX, COSTS_MAX] = [2, 2];

export const inDays = (count: number): string => (count === 1 ? '1 day' : `${count} days`);

/** A name without its namespace, unless one of the others would then be the same. */
function shortName(name: string, all: readonly string[]): string {
  const end = (each: string): string => each.slice(each.indexOf('/') + 1);
  return all.some((other) => other !== name && end(other) === end(name)) ? name : end(name);
}

export function findingOf(comparison: Comparison): string {
  const { days } = comparison;
  if (days.at(-1)?.with.error)
    return `A plugin failed on day ${days.length}, so the comparison stopped there.`;
  const series = seriesOf(comparison);
  // Pods without a node matter most, and then what the reader chose to count.
  const rank = ({ figure }: Series): number => ['pending', 'waiting', 'own'].indexOf(figure) >>> 0;
  const ranked = series.toSorted((a, b) => rank(a) - rank(b));
  const those = (verdict: Series['verdict']): Series[] => ranked.filter((each) => each.verdict === verdict);
  const gains = listed(
    those('better')
      .slice(0, GAINS_MAX)
      .map((each) => gainOf(each, comparison)),
  );
  const costs = those('worse')
    .slice(0, COSTS_MAX)
    .map((each) => costOf(each, comparison))
    .join(', and ');
  if (gains) return `${gains[0]?.toUpperCase()}${gains.slice(1)}${costs && `, but ${costs}`}.`;
  if (costs) return `There’s no clear gain, and ${costs}.`;
  return series.every(({ verdict }) => verdict === 'same')
    ? `After ${inDays(days.length)}, every figure is the same on both sides.`
    : `After ${inDays(days.length)}, chance could explain every difference.`;
}

function gainOf(series: Series, comparison: Comparison): string {
  const names = (): string => listed(appsBehind(series, comparison).names, NAMES_MAX);
  switch (series.figure) {
    case 'pending':
      return `makes room for ${names() || 'more Pods'}`;
    case 'waiting':
      return 'holds back fewer Pods';
    case 'nodes':
      return `frees ${nodesOf(series, comparison)}`;
    case 'zones':
      return `spreads ${names() || 'more apps'} over zones`;
    default:
      return `lowers ${changeOf(series)}`;
  }
}

function costOf(series: Series, comparison: Comparison): string {
  const { names, isUsual } = appsBehind(series, comparison);
  const apps = (otherwise: string, one: string, many: string): string =>
    names.length === 0
      ? `${otherwise} ${many}`
      : `${listed(names, NAMES_MAX)} ${isUsual ? '' : 'often '}${names.length > 1 ? many : one}`;
  switch (series.figure) {
    case 'pending':
      return apps('more Pods', 'lacks a node', 'lack a node');
    case 'waiting':
      return 'Pods are held back';
    case 'nodes':
      return `it takes ${nodesOf(series, comparison)}`;
    case 'zones':
      return apps('more apps', 'ends up in one zone', 'end up in one zone');
    default:
      return `it raises ${changeOf(series)}`;
  }
}

function nodesOf(series: Series, { nodes, days }: Comparison): string {
  const difference = meanOf(series.without) - meanOf(series.with);
  const whole = Math.round(Math.abs(difference));
  if (difference >= 1) return `${whole} of ${nodes.length} nodes`;
  if (difference <= -1) return whole > 1 ? `${whole} more nodes` : 'one more node';
  const count = series.with.filter(
    (each, day) => ((series.without[day] ?? 0) - each) * difference > 0,
  ).length;
  return `${difference > 0 ? 'a' : 'one more'} node on ${count} of ${inDays(days.length)}`;
}

const changeOf = (series: Series): string =>
  `${series.figure === 'cost' ? 'the cost' : `“${series.name}”`} from ${shortNumber(meanOf(series.without))} to ${shortNumber(meanOf(series.with))}`;

/** The apps whose own days have the figure's verdict, the clearest first. `isUsual`: it happens to each on most days. */
function appsBehind(
  { figure, verdict }: Series,
  comparison: Comparison,
): { names: string[]; isUsual: boolean } {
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
    isUsual: found.every((each) => 2 * each.days > days.length),
  };
}
