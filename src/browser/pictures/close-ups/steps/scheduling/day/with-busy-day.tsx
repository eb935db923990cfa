/**
 * Extends a close-up of one Pod's scheduling to show a busy day (one round of a scheduler comparison). The
 * original close-up draws any Pod that the reader clicks.
 */
import type { Comparison } from '#engine';
import { readCalls } from '../../../../../../explain/questions/calls.ts';
import { readComparison } from '../../../../../../explain/questions/comparison.ts';
import { podsOf } from '../../../../../../explain/questions/requests.ts';
import type { Run } from '../../../../../../explain/questions/run.ts';
import { BUSY_DAY, type CloseUp } from '../../../close-up.ts';
import { attemptsOf, buildDayRun } from './attempts.ts';
import { DayDrawing } from './drawing.tsx';
import { type DayFacts, dayNumberOf, readDay } from './facts.ts';
import { FigurePanel } from './figure-panel.tsx';
import { dayStops, type ExtensionPoint } from './stops.tsx';

/**
 * Caches each run's comparison by its last event, so that picking another day doesn't evaluate all days
 * again.
 */
const comparisons = new WeakMap<object, Comparison | undefined>();

export function cachedComparisonOf(run: Run): Comparison | undefined {
  const last = run.events.at(-1) ?? run;
  if (!comparisons.has(last)) comparisons.set(last, readComparison(run));
  return comparisons.get(last);
}

/**
 * Returns a run with the scheduler's attempts on the selected day, or `run` itself if it has no comparison.
 */
function runForView(run: Run, view: string | undefined): Run {
  const comparison = readComparison(run);
  return comparison ? buildDayRun(comparison, attemptsOf(run, dayNumberOf(comparison, view))) : run;
}

const canOpenPods = (run: Run, days: Comparison, view: string | undefined): boolean =>
  attemptsOf(run, dayNumberOf(days, view)) !== undefined;

/**
 * Whether the reader's plugin may have been called at `point`. Always true for a large cluster, whose
 * scheduling attempts aren't recorded.
 */
const mayHaveCalled = (run: Run, comparison: Comparison, point: ExtensionPoint): boolean =>
  comparison.days.some((_, index) => {
    const attempts = attemptsOf(run, index + 1);
    return !attempts || readCalls(buildDayRun(comparison, attempts)).some(({ kind }) => kind === point);
  });

/**
 * Wraps `onePod`, so that it shows a comparison's busy day until the reader opens a Pod.
 * @param noPod the facts to use while no Pod is open
 */
export function withBusyDay<Facts extends { readonly pod: string; readonly day?: DayFacts }>(
  point: ExtensionPoint,
  noPod: NoInfer<Facts>,
  onePod: CloseUp<Facts>,
): CloseUp<Facts> {
  return {
    ...onePod,
    subjects(run, view) {
      const days = cachedComparisonOf(run);
      if (!days) return podsOf(run);
      const pods = canOpenPods(run, days, view)
        ? days.pods.filter(({ isFixed, keptBecause }) => !isFixed && !keptBecause)
        : [];
      return [BUSY_DAY, ...pods.map(({ key }) => key)];
    },
    calls: (run, view) => readCalls(runForView(run, view)),
    read(run, subject, isEdited, view) {
      const days = cachedComparisonOf(run);
      if (!days) return onePod.read(run, subject, isEdited);
      const opened = subject === BUSY_DAY ? undefined : onePod.read(runForView(run, view), subject, isEdited);
      const day = readDay(days, view, canOpenPods(run, days, view));
      const isNeverCalled = !day.hasPluginActed && !mayHaveCalled(run, days, point);
      return { ...(opened ?? noPod), day: { ...day, ...(isNeverCalled && { isNeverCalled }) } };
    },
    stops(facts) {
      const stops = facts.day && !facts.pod ? dayStops(facts.day, point) : onePod.stops(facts);
      return facts.day ? stops.map((stop) => ({ ...stop, fillsIn: true })) : stops;
    },
    table: (facts) => (facts.day && !facts.pod ? undefined : onePod.table?.(facts)),
    panel({ day, pod }) {
      return !pod && (day?.open || day?.unfolded) ? () => <FigurePanel day={day} /> : undefined;
    },
    Drawing({ facts, ...props }) {
      if (facts.day && !facts.pod) return <DayDrawing {...props} facts={facts.day} />;
      return <onePod.Drawing {...props} facts={facts} />;
    },
  };
}
