/** Puts a comparison into words: the headline, and a line each for the gains and the harms. */
import type { Comparison, DayOutcome } from '#engine';
import {
  appsInOneZone,
  meanOf,
  shortNumber,
  verdictOf,
} from '../../../../engine/workbench/comparison/figures.ts';
import {
  capitalized,
  findingOf,
  inDays,
  movementOf,
  preemptionsOf,
} from '../../../../engine/workbench/comparison/finding.ts';
import {
  type ComparisonResult,
  isChange,
  isSearched,
  type Row,
} from '../../../../engine/workbench/comparison/result.ts';
import { changeOf } from '../../../../engine/workbench/comparison/shift.ts';
import { shortName } from '../../../../engine/workbench/comparison/short-name.ts';
import { ruleNameOf } from '../../../../engine/workbench/comparison/summary.ts';
import { changedRows, fittingDays, type Measure, ownRows } from './measure.ts';

export type Phrase = string | { readonly words: string; readonly isGain: boolean };

export interface OutcomeLine {
  readonly phrases: readonly Phrase[];
  /** A day on which it happens, counted from 1. */
  readonly day?: number;
}

export interface DaysOutcome {
  readonly headline: string;
  readonly lines: readonly OutcomeLine[];
}

const APPS_MAX = 3;

export function outcomeOf(comparison: Comparison, result: ComparisonResult, measure: Measure): DaysOutcome {
  const rule = ruleOf(comparison);
  const alone = (headline: string): DaysOutcome => ({ headline, lines: [] });
  if (result.outcome === 'untested') return alone(findingOf(comparison, result));
  if (result.outcome === 'failed') return alone(`Your plugin failed on day ${comparison.days.length}.`);
  if (result.outcome === 'unmoved')
    return alone(
      measure.figure === 'own' ? ownInWords(measure) : `${capitalized(rule)} didn’t move any Pod.`,
    );

  const changed = changedRows(comparison, result);
  const fit = changed.find(({ figure, countsDays }) => countsDays && figure !== measure.figure);
  const others = changed.filter((row) => row.figure !== measure.figure && row !== fit);
  const gains = others.filter((row) => changeOf(row) < 0);
  const harms = appHarms(comparison, result);
  const isToldByApp = ({ figure, hasHarm, without }: Row) =>
    figure === 'zones' && hasHarm && !without.some(Boolean);
  const costs = others.filter((row) => changeOf(row) > 0 && !isToldByApp(row));
  const isGoodSoFar = gains.length > 0 || (fit ?? measure).verdict !== 'worse';
  const remarks = [
    ...ownRows(result).flatMap((row) => (row === measure ? [] : ownInWords(row))),
    ...(changed.length === 0 ? lesserEffects(comparison, result, measure) : []),
  ];
  const lines: OutcomeLine[] = [];
  if (remarks.length > 0) lines.push({ phrases: [remarks.join(' ')] });
  if (fit) lines.push(fitLine(fit));
  if (gains.length > 0) lines.push(averageDay('An', gains));
  if (costs.length > 0) lines.push(averageDay(isGoodSoFar ? 'But an' : 'An', costs));
  for (const [index, { phrases, day }] of harms.entries())
    lines.push({ phrases: [isGoodSoFar && costs.length + index === 0 ? 'But ' : 'Also, ', ...phrases], day });
  if (lines.length === 0)
    lines.push({
      phrases: [
        measure.verdict === 'worse' ? 'We measured no gain in return.' : 'No figure got clearly worse.',
      ],
    });
  return { headline: headlineOf(rule, measure, result), lines };
}

/** What makes the two sides differ, as a singular noun. */
export const ruleOf = (comparison: Comparison): string => ruleNameOf(comparison).replace('changes', 'rule');

function headlineOf(rule: string, measure: Measure, { hasMovedPods }: ComparisonResult): string {
  const subject = capitalized(rule);
  if (measure.figure === 'own') return ownInWords(measure);
  if (missesTheProblem(measure))
    return `${subject} ${hasMovedPods ? 'moves Pods, but doesn’t help more of them' : 'doesn’t help more Pods'} fit.`;
  if (mayGain(measure)) return `${subject} may help, but the gain could be chance.`;
  if (!isChange(measure))
    return hasMovedPods
      ? `${subject} moves Pods, but no figure clearly changed.`
      : 'No figure clearly changed.';
  if (measure.countsDays) return `${subject} fits all Pods on ${fitInWords(measure).join('')}`;
  const before = valueInWords(measure, meanOf(measure.without));
  const [verb, amount] = clauseOf(measure);
  const falls = changeOf(measure) < 0;
  return measure.figure === 'cost'
    ? `${subject} ${falls ? 'cuts' : 'raises'} the average cost from ${before} to ${amount}.`
    : `${subject} ${verb}${amount} on average, ${falls ? 'down' : 'up'} from ${before}.`;
}

/** Whether the default scheduler leaves Pods without a node, and the rule doesn't help. */
const missesTheProblem = (unplaced: Measure): boolean =>
  !isChange(unplaced) &&
  unplaced.without.some(Boolean) &&
  fittingDays(unplaced.with) <= fittingDays(unplaced.without) &&
  Math.round(changeOf(unplaced)) >= 0;

/** Whether all Pods fit on more days, but not on enough of them to rule out chance. */
const mayGain = (unplaced: Measure): boolean =>
  !isChange(unplaced) && fittingDays(unplaced.with) > fittingDays(unplaced.without);

function fitInWords(unplaced: Measure): [days: string, rest: string] {
  const before = fittingDays(unplaced.without);
  const after = fittingDays(unplaced.with);
  const rest = after === before ? ' either way' : `, ${after > before ? 'up' : 'down'} from ${before}`;
  // The headline already doubts a gain.
  const doubt = after >= before || isChange(unplaced) ? '' : ', which could be chance';
  return [`${after} of ${inDays(unplaced.with.length)}`, `${rest}${doubt}.`];
}

function fitLine(unplaced: Measure): OutcomeLine {
  const [words, rest] = fitInWords(unplaced);
  const isGain = unplaced.verdict === 'better';
  return { phrases: [isGain ? 'All Pods fit on ' : 'But all Pods fit on ', { words, isGain }, rest] };
}

function ownInWords(row: Row): string {
  if (isChange(row)) return `${movementOf(row)}.`;
  return `“${row.name}” didn’t change${row.verdict === 'same' ? '' : ' by more than chance'}.`;
}

/** What there is to say if none of our figures changed. */
function lesserEffects(
  comparison: Comparison,
  { rows, leading, shift }: ComparisonResult,
  measure: Measure,
): string[] {
  const lesser = [leading, ...rows].find((row) => row && isSearched(row) && isChange(row));
  const isOwn = measure.figure === 'own';
  return [
    ...(isOwn ? [] : [`All Pods fit on ${fitInWords(measure).join('')}`]),
    ...(isOwn || missesTheProblem(measure) ? ['The main figures didn’t clearly change.'] : []),
    ...(comparison.changesPreemption ? [preemptionsOf(comparison.days)] : []),
    ...(lesser && !isChange(measure) ? [`${movementOf(lesser, shift)}.`] : []),
  ];
}

/** A price keeps its cents unless it's large. */
export function valueInWords({ figure }: Pick<Row, 'figure'>, value: number): string {
  if (figure !== 'cost') return shortNumber(value);
  return `$${Number.isInteger(value) || value >= 100 ? Math.round(value) : value.toFixed(2)}`;
}

const wordings: Partial<Record<Row['figure'], readonly [verb: string, noun: string, ending?: string]>> = {
  pending: ['leaves', 'Pod', ' without a node'],
  nodes: ['uses', 'node'],
  zones: ['has', 'app', ' in one zone'],
  preempted: ['preempts', 'Pod'],
};

/** Follows "an average day", as in "uses 4.6 nodes instead of 6". */
function clauseOf(row: Row): [verb: string, amount: string, rest: string] {
  const [verb = 'costs', noun, ending = ''] = wordings[row.figure] ?? [];
  const after = valueInWords(row, meanOf(row.with));
  const amount = noun ? `${after} ${noun}${after === '1' ? '' : 's'}${ending}` : after;
  return [`${verb} `, amount, ` instead of ${valueInWords(row, meanOf(row.without))}`];
}

function averageDay(article: string, rows: readonly Row[]): OutcomeLine {
  const clauses = rows.flatMap((row, index): Phrase[] => {
    const [verb, words, rest] = clauseOf(row);
    const link = index === 0 ? '' : index === rows.length - 1 ? ', and ' : ', ';
    // Preemption may be what the reader wants.
    return [
      link + verb,
      row.figure === 'preempted' ? words : { words, isGain: row.verdict === 'better' },
      rest,
    ];
  });
  return { phrases: [`${article} average day `, ...clauses, '.'] };
}

/** What happens to an app only with the rule, however seldom. */
function appHarms(comparison: Comparison, { harms }: ComparisonResult): Required<OutcomeLine>[] {
  const { pods, days } = comparison;
  const all = [...new Set(pods.map(({ app }) => app))];
  return (['no node', 'one zone'] as const).flatMap((kind) => {
    const apps = harms.filter((harm) => harm.kind === kind).map(({ app }) => app);
    if (apps.length === 0) return [];
    const hitOn = ({ places }: DayOutcome): string[] =>
      kind === 'one zone'
        ? appsInOneZone(comparison, places)
        : pods.flatMap(({ app }, index) => (typeof places[index] === 'number' ? [] : app));
    const hits = days.map((day) => Number(hitOn(day.with).some((app) => apps.includes(app))));
    const names = apps.map((app) => shortName(app, all));
    if (names.length > APPS_MAX) names.splice(APPS_MAX - 1, names.length, 'another app');
    const subject = new Intl.ListFormat('en', { type: 'disjunction' }).format(names);
    const words = kind === 'one zone' ? `${subject} ends up in one zone` : `a Pod of ${subject} gets no node`;
    const doubt = verdictOf([], hits) === 'worse' ? '' : ' That could be chance.';
    return {
      phrases: [{ words, isGain: false }, ` on ${inDays(hits.filter(Boolean).length)}, up from 0.${doubt}`],
      day: hits.indexOf(1) + 1,
    };
  });
}
