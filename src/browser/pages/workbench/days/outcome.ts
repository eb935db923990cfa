/** Puts a comparison into words: the headline, and a line each for the gains and the harms. */
import type { Comparison, DayOutcome } from '#engine';
import { capitalized, inDays } from '../../../../engine/workbench/comparison/change-words.ts';
import { appsInOneZone, meanOf, verdictOf } from '../../../../engine/workbench/comparison/figures.ts';
import { findingOf, movementOf, preemptionsOf } from '../../../../engine/workbench/comparison/finding.ts';
import {
  isOwn,
  isSearched,
  metricOf,
  valueInWords,
} from '../../../../engine/workbench/comparison/metrics.ts';
import { type ComparisonResult, isChange, type Row } from '../../../../engine/workbench/comparison/result.ts';
import { changeOf } from '../../../../engine/workbench/comparison/shift.ts';
import { shortName } from '../../../../engine/workbench/comparison/short-name.ts';
import { ruleOf } from '../../../pictures/close-ups/steps/scheduling/day/facts.ts';
import { type Change, changedRows, fittingDays, type Measure, ownRows } from './measure.ts';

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
  if (result.outcome === 'untested') return alone(findingOf(comparison, result, 'metric'));
  if (result.outcome === 'failed') return alone(`Your plugin failed on day ${comparison.days.length}.`);
  if (result.outcome === 'unmoved')
    return alone(isOwn(measure) ? ownInWords(measure) : `${capitalized(rule)} didn’t move any Pod.`);

  const changed = changedRows(comparison, result);
  const fit = changed.find(({ figure, countsDays }) => countsDays && figure !== measure.figure);
  const others = changed.filter((row) => row.figure !== measure.figure && row !== fit);
  const gains = others.filter((row) => changeOf(row) < 0);
  const harms = appHarms(comparison, result);
  const isToldByApp = (row: Row) => metricOf(row).isToldByApp && row.hasHarm && !row.without.some(Boolean);
  const costs = others.filter((row) => changeOf(row) > 0 && !isToldByApp(row));
  const isGoodSoFar = gains.length > 0 || (fit ?? measure).verdict !== 'worse';
  const remarks = [
    ...ownRows(result).flatMap((row) => (row === measure ? [] : ownInWords(row))),
    ...(changed.length === 0 ? lesserEffects(comparison, result, measure) : []),
  ];
  const lines: OutcomeLine[] = [];
  if (remarks.length > 0) lines.push({ phrases: [remarks.join(' ')] });
  if (fit) lines.push(fitLine(fit));
  lines.push(...changeLines(gains, false), ...changeLines(costs, isGoodSoFar));
  for (const [index, { words, rest, day }] of harms.entries()) {
    const opening = isGoodSoFar && costs.length + index === 0 ? 'But ' : 'Also, ';
    lines.push({ phrases: [opening, { words, isGain: false }, rest], day });
  }
  if (lines.length === 0)
    lines.push({
      phrases: [
        measure.verdict === 'worse' ? 'We measured no gain in return.' : 'No metric got clearly worse.',
      ],
    });
  return { headline: headlineOf(rule, measure, changed[0], result), lines };
}

function headlineOf(
  rule: string,
  measure: Measure,
  change: Change | undefined,
  { hasMovedPods }: ComparisonResult,
): string {
  const subject = capitalized(rule);
  if (isOwn(measure)) return ownInWords(measure);
  if (missesTheProblem(measure))
    return `${subject} ${hasMovedPods ? 'moves Pods, but doesn’t help more of them' : 'doesn’t help more Pods'} fit.`;
  if (mayGain(measure)) return `${subject} may help, but the gain could be chance.`;
  if (!change)
    return hasMovedPods
      ? `${subject} moves Pods, but no metric clearly changed.`
      : 'No metric clearly changed.';
  if (measure.countsDays) return `${subject} fits all Pods on ${fitInWords(measure).join('')}`;
  const occurrence = occurrenceOf(change);
  if (occurrence) return `With ${rule}, ${occurrence.words}${occurrence.rest}`;
  const { before, after } = meansOf(change);
  const falls = changeOf(change) < 0;
  const predicate =
    change.lead.changes?.(before, after, falls) ??
    `${change.lead.does(after).join(' ')} on average, ${falls ? 'down' : 'up'} from ${before}`;
  return `${subject} ${predicate}.`;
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

/** What there is to say if none of our metrics changed. */
function lesserEffects(
  comparison: Comparison,
  { rows, leading, shift }: ComparisonResult,
  measure: Measure,
): string[] {
  const lesser = [leading, ...rows].find((row) => row && isSearched(row) && isChange(row));
  return [
    ...(isOwn(measure) ? [] : [`All Pods fit on ${fitInWords(measure).join('')}`]),
    ...(isOwn(measure) || missesTheProblem(measure) ? ['The main metrics didn’t clearly change.'] : []),
    ...(comparison.changesPreemption ? [preemptionsOf(comparison.days)] : []),
    ...(lesser && !isChange(measure) ? [`${movementOf(lesser, shift)}.`] : []),
  ];
}

const meansOf = (row: Row): { before: string; after: string } => ({
  before: valueInWords(row, meanOf(row.without)),
  after: valueInWords(row, meanOf(row.with)),
});

/** The words to mark, and the rest of their sentence. */
interface Statement {
  readonly words: string;
  readonly rest: string;
}

/** Undefined unless the number of days on which it happens shows the change. */
function occurrenceOf(row: Change): Statement | undefined {
  const [before, after] = [row.without.filter(Boolean).length, row.with.filter(Boolean).length];
  if (!row.lead.occurs || (after - before) * changeOf(row) <= 0) return undefined;
  const rest = ` on ${after} of ${inDays(row.with.length)}, ${after > before ? 'up' : 'down'} from ${before}.`;
  return { words: row.lead.occurs, rest };
}

/** One line has the averages. A change that's clearer as a number of days gets its own. */
function changeLines(rows: readonly Change[], contrasts: boolean): OutcomeLine[] {
  const averaged = rows.filter((row) => !occurrenceOf(row));
  const lines = averaged.length > 0 ? [averageDay(contrasts ? 'But an' : 'An', averaged)] : [];
  for (const row of rows) {
    const { words, rest = '' } = occurrenceOf(row) ?? {};
    const opening = contrasts && lines.length === 0 ? 'But ' : 'Also, ';
    if (words) lines.push({ phrases: [opening, marked(row, words), rest] });
  }
  return lines;
}

const marked = (row: Row, words: string): Phrase =>
  metricOf(row).judged ? { words, isGain: row.verdict === 'better' } : words;

function averageDay(article: string, rows: readonly Change[]): OutcomeLine {
  const clauses = rows.flatMap((row, index): Phrase[] => {
    const { before, after } = meansOf(row);
    const [verb, amount] = row.lead.does(after);
    const link = index === 0 ? '' : index === rows.length - 1 ? ', and ' : ', ';
    return [`${link}${verb} `, marked(row, amount), ` instead of ${before}`];
  });
  return { phrases: [`${article} average day `, ...clauses, '.'] };
}

/** What happens to an app only with the rule, however seldom. */
function appHarms(comparison: Comparison, { harms }: ComparisonResult): (Statement & { day: number })[] {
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
      words,
      rest: ` on ${inDays(hits.filter(Boolean).length)}, up from 0.${doubt}`,
      day: hits.indexOf(1) + 1,
    };
  });
}
