/**
 * Wraps the close-up of a scheduler comparison to add a written report, and to show the most illustrative day
 * (round) until the reader picks one.
 */
import type { Comparison } from '#engine';
import type { Run } from '../../../../explain/questions/run.ts';
import type { CloseUp } from '../../../pictures/close-ups/close-up.ts';
import {
  cachedResultOf,
  dayNumberOf,
  ruleOf,
} from '../../../pictures/close-ups/steps/scheduling/day/facts.ts';
import { cachedComparisonOf } from '../../../pictures/close-ups/steps/scheduling/day/with-busy-day.tsx';
import { buildAdvice, describeRejections } from './advice.ts';
import { describeDay } from './day-caption.ts';
import { buildUnplacedMetric, chooseHeadlineMetric, findBestExampleDay, type Measure } from './measure.ts';
import { type DaysOutcome, describeComparison } from './outcome.ts';

export interface DaysReport extends DaysOutcome {
  /** What the report calls the reader's change to the scheduler, such as "your plugin". */
  readonly rule: string;
  readonly measure: Measure;
  readonly unplaced: Measure;
  /** Sentences about likely mistakes and the limits of the comparison. Backticks mark code. */
  readonly caveats: readonly string[];
  /** A sentence about how often the reader's filter rejected a node, or an empty string. */
  readonly rejections: string;
  /** The selected day's caption. The summary continues a label such as "Day 4". */
  readonly caption: readonly [summary: string, problem: string];
  /** Whether the reader has changed the book's code, or their plugin had an effect on any day. */
  readonly isEdited: boolean;
  /** The day that the reader picked, or 0. */
  readonly picked: number;
}

export function withReport(closeUp: CloseUp): CloseUp {
  const { subjects, calls, read } = closeUp;
  return {
    ...closeUp,
    ...(subjects && { subjects: (run, view) => subjects(run, withDay(run, view)) }),
    ...(calls && { calls: (run, view) => calls(run, withDay(run, view)) }),
    read(run, subject, isEdited, view) {
      const shown = withDay(run, view);
      const facts = read(run, subject, isEdited, shown);
      const comparison = cachedComparisonOf(run);
      if (!facts || !comparison) return facts;
      return {
        ...facts,
        report: buildReport(comparison, dayNumberOf(comparison, shown), pickedIn(view), isEdited),
      };
    },
  };
}

const pickedIn = (view = ''): number => Number.parseInt(view, 10) || 0;

/**
 * Fills in the best example day if `view` has none. A view starts with the day's number, or 0 if none was
 * picked.
 */
function withDay(run: Run, view = '0'): string {
  const comparison = cachedComparisonOf(run);
  if (!comparison || pickedIn(view)) return view;
  return view.replace(
    '0',
    `${findBestExampleDay(comparison, chooseHeadlineMetric(comparison, cachedResultOf(comparison)))}`,
  );
}

function buildReport(comparison: Comparison, number: number, picked: number, isEdited = false): DaysReport {
  const result = cachedResultOf(comparison);
  const measure = chooseHeadlineMetric(comparison, result);
  return {
    ...describeComparison(comparison, result, measure),
    rule: ruleOf(comparison),
    measure,
    unplaced: buildUnplacedMetric(comparison),
    caveats: buildAdvice(comparison, result),
    rejections: describeRejections(comparison, number),
    caption: describeDay(comparison, result, measure, number),
    isEdited: isEdited || comparison.days.some((day) => day.with.hasPluginActed),
    picked,
  };
}
