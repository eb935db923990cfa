/** Computes each participant's rank in the contest. */
import { type Bill, sumOfBills, totalOf } from '../protocol/bill.ts';
import type { ContestPlace } from '../protocol/room.ts';
import { placeOf, type SavedRankings } from '../protocol/saved-ranking.ts';
import type { Submission } from '../protocol/shared-code.ts';

const sumOf = (bills: readonly Bill[]): number => totalOf(sumOfBills(bills));

/** Returns the ranks by participant number, from the finale if there is one, and otherwise from practice. */
export function computePlaces(
  { practice, finale }: SavedRankings,
  newest: readonly Submission[],
): Map<number, ContestPlace> {
  const { round, results, entries = newest } = finale.round ? finale : practice;
  if (!round) return new Map();
  const all = Object.values(results).filter(({ bills }) => bills);
  // A finale's ranks don't change when someone leaves, so a rank can exceed the number of results. Avoid "5th
  // of 4".
  const of = Math.max(all.length, ...all.map(({ place = 0 }) => place));
  const shared = { of, standard: sumOf(round.bills), isFinale: round.isFinale };
  return new Map(
    entries.flatMap(({ id, participant }) => {
      const { bills, place } = results[id] ?? {};
      return bills
        ? [[participant, { place: place ?? placeOf(bills, all), sum: sumOf(bills), ...shared }]]
        : [];
    }),
  );
}
