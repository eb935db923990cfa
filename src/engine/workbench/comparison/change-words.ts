/** Phrases that say how much a metric changed, and for which apps. */
import { listed } from '../../display/listed.ts';
import type { Comparison } from './comparison.ts';
import { meanOf, type Series, type Side, shortNumber, verdictOf } from './figures.ts';
import type { Counter } from './members.ts';
import { changeOf } from './shift.ts';
import { shortName } from './short-name.ts';

/** A metric's values on each day. */
export type Sides = Pick<Series, Side>;

const NAMES_MAX = 2;

export const inDays = (count: number): string => (count === 1 ? '1 day' : `${count} days`);

/** A resource such as `nvidia.com/gpu` keeps its spelling. */
export const capitalized = (words: string): string =>
  words.replace(/^[a-z](?![^\s]*[/-])/, (first) => first.toUpperCase());

export function fromTo(sides: Sides, shown = shortNumber): string {
  const varies = new Set(sides.without).size > 1 || new Set(sides.with).size > 1;
  return `from ${shown(meanOf(sides.without))} to ${shown(meanOf(sides.with))}${varies ? ' on average' : ''}`;
}

function rangeOf(values: readonly number[]): string {
  const [least, most] = [Math.min(...values), Math.max(...values)];
  return least === most ? `${least}` : least === 0 ? `up to ${most}` : `${least}–${most}`;
}

/** A change, and the days on which it happens if those are only some. */
export type Clause = readonly [words: string, when?: string];

export function nodesInWords(sides: Sides, { nodes, days }: Comparison): Clause {
  const sign = Math.sign(changeOf(sides));
  const changes = sides.with.map((each, day) => sign * (each - (sides.without[day] ?? 0)));
  const isMixed = changes.some((change) => change < 0);
  const amount = isMixed ? shortNumber(meanOf(changes)) : rangeOf(changes);
  if (amount === 'up to 1')
    return [
      sign < 0 ? 'frees a node' : 'it takes one more node',
      `on ${changes.filter(Boolean).length} of ${inDays(days.length)}`,
    ];
  const more = amount === '1' ? 'one more node' : `${amount} more nodes`;
  const words = sign < 0 ? `frees ${amount} of ${nodes.length} nodes` : `it takes ${more}`;
  return [isMixed ? `${words} on average` : words];
}

/** A problem that apps can have, such as a Pod without a node. */
export interface Trouble {
  readonly counter: Counter;
  readonly thing: 'Pod' | 'app';
  /** What happens to one such thing, and to several. */
  readonly one: string;
  readonly many: string;
  /** What a rule does that spares these apps. */
  relief(apps: string): string;
}

export function reliefInWords(trouble: Trouble, comparison: Comparison): string {
  const { names, days } = appsBehind(trouble, 'better', comparison);
  const apps = listed(names, NAMES_MAX) || `more ${trouble.thing}s`;
  return `${trouble.relief(apps)}${days.some(Boolean) ? ' more often' : ''}`;
}

export function troubleInWords(trouble: Trouble, sides: Sides, comparison: Comparison): string {
  const { thing, one, many } = trouble;
  const { names, days, isNew } = appsBehind(trouble, 'worse', comparison);
  // A longer list would read as if all of them were hit on the same day.
  if (names.length === 0 || names.length > NAMES_MAX) {
    if (sides.without.some(Boolean)) return `more ${thing}s ${many}`;
    const range = rangeOf(sides.with);
    return Math.max(...sides.with) > 1
      ? `${range} ${thing}s ${many}`
      : `one ${thing} ${range === '1' ? '' : 'often '}${one}`;
  }
  const verb = names.length > 1 ? many : one;
  if (!isNew)
    return thing === 'Pod' ? `more ${listed(names)} Pods ${many}` : `${listed(names)} ${verb} more often`;
  const often = days.every((count) => count === comparison.days.length) ? '' : 'often ';
  return `${listed(names)} ${often}${verb}`;
}

interface Apps {
  readonly names: readonly string[];
  /** On how many days each app has the problem, with the rule. */
  readonly days: readonly number[];
  /** Without the rule, none of them ever has it. */
  readonly isNew: boolean;
}

/** The apps for which the problem has this verdict, the clearest first. */
function appsBehind({ counter }: Trouble, verdict: Series['verdict'], comparison: Comparison): Apps {
  const { pods, days } = comparison;
  const appsOn = (side: Side): string[][] =>
    days.map((day) => counter(day[side], comparison).map(([app]) => app));
  const hit = { without: appsOn('without'), with: appsOn('with') };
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
