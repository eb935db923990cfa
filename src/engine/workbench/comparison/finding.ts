/** What a rule changes, in a sentence or two. It only names differences that chance doesn't explain. */
import { listed } from '../../display/listed.ts';
import type { Comparison, DayOutcome } from './comparison.ts';
import { appsInOneZone, meanOf, placesFewer, type Side, shortNumber, verdictOf } from './figures.ts';
import { shownNumber } from './more-figures.ts';
import { type ComparisonResult, isChange, isSearched, type Row, resultOf } from './result.ts';
import { changeOf, type Shift } from './shift.ts';
import { shortName } from './short-name.ts';
import { lackOf } from './untested-words.ts';

const NAMES_MAX = 2;
/** More wouldn't make a headline. The table has the rest. */
const FACTS_MAX = 3;
/** With fewer days, a headline that finds nothing says how many there were. */
const DAYS_ENOUGH = 30;

export const inDays = (count: number): string => (count === 1 ? '1 day' : `${count} days`);

/** A resource such as `nvidia.com/gpu` keeps its spelling. */
export const capitalized = (words: string): string =>
  words.replace(/^[a-z](?![^\s]*[/-])/, (first) => first.toUpperCase());

export function findingOf(comparison: Comparison, result: ComparisonResult = resultOf(comparison)): string {
  const gaps = result.untested.filter(({ figure }) => figure === undefined);
  if (result.outcome === 'untested') return `Your rule couldn’t be tested, because ${lackOf(gaps)}.`;
  if (result.outcome === 'failed')
    return `A plugin failed on day ${comparison.days.length}, so the comparison stopped there.`;
  const found = result.outcome === 'changed' ? changesOf(comparison, result) : noChangeOf(comparison, result);
  if (gaps.length > 0) return `${found} Part of your rule couldn’t be tested: ${lackOf(gaps)}.`;
  return result.untested.length > 0
    ? `${found} Your figure couldn’t be counted: ${lackOf(result.untested)}.`
    : found;
}

function noChangeOf({ days, changesPreemption }: Comparison, { outcome, rows }: ComparisonResult): string {
  const after = `After ${inDays(days.length)}, `;
  if (outcome === 'unmoved') return `${after}every figure is the same on both sides.`;
  const hasOwn = rows.some(({ figure, verdict }) => figure === 'own' && verdict !== 'not tested');
  const none = `${hasOwn ? 'neither our figures nor yours' : 'none of our figures'} changed by more than chance.`;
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
  const own = rows.filter((row) => row.figure === 'own' && isChange(row)).slice(0, NAMES_MAX);
  const allCosts = those('worse').map((each) => costOf(each, comparison));
  // Pods that don't fit and Pods that wait may only rule out chance together.
  const namesUnplaced = those('worse').some(({ figure }) => figure === 'pending' || figure === 'waiting');
  if (!namesUnplaced && placesFewer(comparison.days)) allCosts.unshift('fewer Pods get a node');
  const preempted = those('rises').find(({ figure }) => figure === 'preempted');
  if (preempted && own.length + those('better').length > 0) allCosts.push('more Pods are preempted');
  // A gain is never named without its first cost.
  const room = FACTS_MAX - own.length;
  const gains = those('better').slice(0, Math.min(2, room - Math.min(1, allCosts.length)));
  const lost = allCosts.slice(0, Math.min(2, room - gains.length)).join(', and ');
  const gained = [
    own.map((row) => movementOf(row)).join(', and '),
    capitalized(bothGains(gains.map((each) => gainOf(each, comparison)))),
  ].filter(Boolean);
  // We can't tell whether a change in the reader's own figure is a gain.
  const link = gains.length > 0 ? 'but' : 'and';
  if (gained.length > 0) return `${gained.join('. ')}${lost && `, ${link} ${lost}`}.`;
  if (!leading || (lost && isSearched(leading))) return `With your rule, ${lost}.`;
  return `${movementOf(leading, shift)}${lost && `, and ${lost}`}.`;
}

/** At the end, the second gain's days would seem to apply to the first gain too. */
const bothGains = (gains: readonly string[]): string =>
  listed(gains).replace(/ and (frees a node) (on \d+ of \d+ days)$/, ', and $2 also $1');

/** Such as "Nodes with Job Pods fall from 7.1 to 3 on average". */
export function movementOf(row: Omit<Row, 'verdict'>, shift?: Pick<Shift, 'words'>): string {
  const { figure, name } = row;
  const subjects: Partial<Record<Row['figure'], string>> = {
    own: `“${name}”`,
    shift: `Pods on ${shift?.words}`,
    stack: `The ${name}`,
  };
  const ending = figure === 'own' || figure === 'fullest' ? 's' : '';
  return `${subjects[figure] ?? capitalized(name)} ${changeOf(row) > 0 ? 'rise' : 'fall'}${ending} ${fromTo(row)}`;
}

function fromTo(series: Pick<Row, 'figure' | Side>): string {
  const varies = new Set(series.without).size > 1 || new Set(series.with).size > 1;
  return `from ${shownNumber(series, meanOf(series.without))} to ${shownNumber(series, meanOf(series.with))}${varies ? ' on average' : ''}`;
}

function gainOf(series: Row, comparison: Comparison): string {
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

function costOf(series: Row, comparison: Comparison): string {
  if (series.figure === 'waiting') return 'Pods are held back';
  if (series.figure === 'nodes') return `it takes ${nodesOf(series, comparison)}`;
  if (series.figure === 'cost') return `the cost rises ${fromTo(series)}`;
  const { names, days, isNew } = appsBehind(series, comparison);
  const [thing, one, many] =
    series.figure === 'pending'
      ? ['Pod', 'lacks a node', 'lack a node']
      : ['app', 'ends up in one zone', 'end up in one zone'];
  // A longer list would read as if all of them were hit on the same day.
  if (names.length === 0 || names.length > NAMES_MAX) {
    if (series.without.some(Boolean)) return `more ${thing}s ${many}`;
    const range = rangeOf(series.with);
    return Math.max(...series.with) > 1
      ? `${range} ${thing}s ${many}`
      : `one ${thing} ${range === '1' ? '' : 'often '}${one}`;
  }
  const verb = names.length > 1 ? many : one;
  if (!isNew)
    return thing === 'Pod' ? `more ${listed(names)} Pods ${many}` : `${listed(names)} ${verb} more often`;
  const often = days.every((count) => count === comparison.days.length) ? '' : 'often ';
  return `${listed(names)} ${often}${verb}`;
}

function rangeOf(values: readonly number[]): string {
  const [least, most] = [Math.min(...values), Math.max(...values)];
  return least === most ? `${least}` : least === 0 ? `up to ${most}` : `${least}–${most}`;
}

function nodesOf(series: Row, { nodes, days }: Comparison): string {
  const sign = Math.sign(changeOf(series));
  const changes = series.with.map((each, day) => sign * (each - (series.without[day] ?? 0)));
  const isMixed = changes.some((change) => change < 0);
  const amount = isMixed ? shortNumber(meanOf(changes)) : rangeOf(changes);
  if (amount === 'up to 1')
    return `${sign < 0 ? 'a' : 'one more'} node on ${changes.filter(Boolean).length} of ${inDays(days.length)}`;
  const more = amount === '1' ? 'one more node' : `${amount} more nodes`;
  return `${sign < 0 ? `${amount} of ${nodes.length} nodes` : more}${isMixed ? ' on average' : ''}`;
}

interface Apps {
  readonly names: readonly string[];
  /** On how many days the figure counts each app, with the rule. */
  readonly days: readonly number[];
  /** Without the rule, the figure never counts any of them. */
  readonly isNew: boolean;
}

/** The apps that changed the same way as the figure, the clearest first. */
function appsBehind({ figure, verdict }: Row, comparison: Comparison): Apps {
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
    isNew: !found.some(({ app }) => hit.without.some((apps) => apps.includes(app))),
  };
}
