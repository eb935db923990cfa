/** Goals for a scheduler comparison. They must hold on most of its 30 days (rounds), to rule out luck. */
import type { DayFigures } from '#engine';
import { formatCount } from '../../../../../../explain/wording/format-count.ts';
import type { Goal } from '../../../close-up.ts';
import type { DayFacts } from './facts.ts';

/** The digest of a comparison with the book's cluster.yaml and seed. If you change that file, a test prints the new one. */
export const BOOK_DIGEST = '34fb938a';
const DAYS = 30;
const GOOD_DAYS_NEEDED = 27;

const usesBookSetup = (day: DayFacts): boolean => day.digest === BOOK_DIGEST && day.plannedDays === DAYS;

/**
 * Creates a goal that's met if `isGood` holds on at least `GOOD_DAYS_NEEDED` days.
 * @param success describes a good day, such as `every Pod fits`
 */
export function createDayGoal(
  text: string,
  success: string,
  isGood: (figures: DayFigures) => boolean,
): Goal<{ readonly day?: DayFacts }> {
  const goodDays = (figures: readonly DayFigures[] = []): number => figures.filter(isGood).length;
  return {
    text,
    isMet: ({ day }) =>
      day?.repeats === true &&
      day.outcome !== 'untested' &&
      usesBookSetup(day) &&
      goodDays(day.figures.with) >= GOOD_DAYS_NEEDED,
    finding: ({ day }) =>
      `On ${goodDays(day?.figures.with)} of ${DAYS} days, ${success}. The default scheduler manages ${formatCount(goodDays(day?.figures.without), 'day')}.`,
    hint({ day }) {
      if (day?.repeats === undefined || day.outcome === 'untested') return undefined;
      if (!usesBookSetup(day)) return 'This goal only counts with the book’s cluster.yaml and its 30 days.';
      if (!day.repeats) return 'This goal only counts if day 1 repeats.';
      if (!day.hasMovedPods) return undefined;
      const missed = day.figures.with.findIndex((figures) => !isGood(figures));
      const figures = day.figures.with[missed];
      const good = goodDays(day.figures.with);
      return (
        figures &&
        `${good} of ${DAYS} days ${good === 1 ? 'meets' : 'meet'} the goal. On day ${missed + 1}, ${describeFlaw(figures)}.`
      );
    },
  };
}

function describeFlaw({ pending, waiting, appsAtRisk, emptyNodes }: DayFigures): string {
  if (pending > 0) return `there’s no node for ${formatCount(pending, 'Pod')}`;
  if (waiting > 0) return 'a Pod is still held back';
  if (appsAtRisk > 0) return 'an app runs in only one zone';
  return emptyNodes === 0 ? 'no node stays empty' : 'only one node stays empty';
}
