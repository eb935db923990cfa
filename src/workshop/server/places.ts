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
  const all = Object.values(results);
  const places = all.flatMap((result) => result.place ?? placeOf(result, all) ?? []);
  // A finale's ranks don't change when someone leaves, so a rank can exceed the number of results. Avoid "5th
  // of 4".
  const of = Math.max(places.length, ...places);
  const shared = { of, standard: sumOf(round.bills), isFinale: round.isFinale };
  return new Map(
    entries.flatMap(({ id, participant }) => {
      const result = results[id] ?? {};
      const { bills, place = placeOf(result, all) } = result;
      return bills && place ? [[participant, { place, sum: sumOf(bills), ...shared }]] : [];
    }),
  );
}
