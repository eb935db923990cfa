/** Phrases that say how much a metric changed, and for which apps. */
import { formatList } from '../../display/listed.ts';
import type { Comparison } from './comparison.ts';
import { formatShortNumber, meanOf, type Series, type Side, verdictOf } from './figures.ts';
import type { MemberLister } from './members.ts';
import { meanChangeOf } from './shift.ts';
import { shortName } from './short-name.ts';

/** A metric's value on each day, without the reader's scheduling rule and with it. */
export type DailyValues = Pick<Series, Side>;

const NAMES_MAX = 2;

export const formatDays = (count: number): string => (count === 1 ? '1 day' : `${count} days`);

/** Capitalizes the first letter, unless the text starts with a name such as `nvidia.com/gpu`. */
export const capitalized = (text: string): string =>
  text.replace(/^[a-z](?![^\s]*[/-])/, (first) => first.toUpperCase());

export function describeMeanChange(sides: DailyValues, format = formatShortNumber): string {
  const varies = new Set(sides.without).size > 1 || new Set(sides.with).size > 1;
  return `from ${format(meanOf(sides.without))} to ${format(meanOf(sides.with))}${varies ? ' on average' : ''}`;
}

function formatRange(values: readonly number[]): string {
  const [least, most] = [Math.min(...values), Math.max(...values)];
  return least === most ? `${least}` : least === 0 ? `up to ${most}` : `${least}–${most}`;
}

/** A phrase that describes a change. `when`, such as "on 3 of 30 days", is set if only some days have it. */
export type Clause = readonly [text: string, when?: string];

export function describeNodeChange(sides: DailyValues, { nodes, days }: Comparison): Clause {
  const sign = Math.sign(meanChangeOf(sides));
  const changes = sides.with.map((each, day) => sign * (each - (sides.without[day] ?? 0)));
  const isMixed = changes.some((change) => change < 0);
  const amount = isMixed ? formatShortNumber(meanOf(changes)) : formatRange(changes);
  if (amount === 'up to 1')
    return [
      sign < 0 ? 'frees a node' : 'it takes one more node',
      `on ${changes.filter(Boolean).length} of ${formatDays(days.length)}`,
    ];
  const more = amount === '1' ? 'one more node' : `${amount} more nodes`;
  const text = sign < 0 ? `frees ${amount} of ${nodes.length} nodes` : `it takes ${more}`;
  return [isMixed ? `${text} on average` : text];
}

/** A problem that apps can have, such as a Pod without a node, and the phrases that describe it. */
export interface AppProblem {
  readonly counter: MemberLister;
  readonly thing: 'Pod' | 'app';
  /** The verb phrase in the singular, such as "lacks a node". `many` is the plural. */
  readonly one: string;
  readonly many: string;
  /** Describes how a rule solves the problem for these apps, such as "makes room for web". */
  relief(apps: string): string;
}

export function describeImprovement(problem: AppProblem, comparison: Comparison): string {
  const { names, days } = findAffectedApps(problem, 'better', comparison);
  const apps = formatList(names, 'and', NAMES_MAX) || `more ${problem.thing}s`;
  return `${problem.relief(apps)}${days.some(Boolean) ? ' more often' : ''}`;
}

export function describeWorsening(problem: AppProblem, sides: DailyValues, comparison: Comparison): string {
  const { thing, one, many } = problem;
  const { names, days, isNew } = findAffectedApps(problem, 'worse', comparison);
  // Give a count instead of a long list, which would read as if all its apps were affected on the same day.
  if (names.length === 0 || names.length > NAMES_MAX) {
    if (sides.without.some(Boolean)) return `more ${thing}s ${many}`;
    const range = formatRange(sides.with);
    return Math.max(...sides.with) > 1
      ? `${range} ${thing}s ${many}`
      : `one ${thing} ${range === '1' ? '' : 'often '}${one}`;
  }
  const list = formatList(names, 'and', names.length);
  const verb = names.length > 1 ? many : one;
  if (!isNew) return thing === 'Pod' ? `more ${list} Pods ${many}` : `${list} ${verb} more often`;
  const often = days.every((count) => count === comparison.days.length) ? '' : 'often ';
  return `${list} ${often}${verb}`;
}

interface AffectedApps {
  readonly names: readonly string[];
  /** On how many days each app has the problem, with the rule. */
  readonly days: readonly number[];
  /** Whether none of these apps ever has the problem without the rule. */
  readonly isNew: boolean;
}

/** Finds the apps for which the problem gets better or worse (`verdict`), with the largest change first. */
function findAffectedApps(
  { counter }: AppProblem,
  verdict: Series['verdict'],
  comparison: Comparison,
): AffectedApps {
  const { pods, days } = comparison;
  const appsOn = (side: Side): string[][] =>
    days.map((day) => counter(day[side], comparison).map(([app]) => app));
  const hit = { without: appsOn('without'), with: appsOn('with') };
  const affected = [...new Set([...hit.without, ...hit.with].flat())].flatMap((app) => {
    const on = (side: Side): number[] => hit[side].map((apps) => apps.filter((each) => each === app).length);
    const [before, after] = [on('without'), on('with')];
    const size = Math.abs(meanOf(after) - meanOf(before));
    return verdictOf(before, after) === verdict ? { app, size, days: after.filter(Boolean).length } : [];
  });
  const all = [...new Set(pods.map(({ app }) => app))];
  return {
    names: affected.sort((a, b) => b.size - a.size).map(({ app }) => shortName(app, all)),
    days: affected.map((each) => each.days),
    isNew: !affected.some(({ app }) => hit.without.some((apps) => apps.includes(app))),
  };
}
