/** Each participant's place in the contest. */
import { type Bill, sumOfBills, totalOf } from '../protocol/bill.ts';
import type { Place } from '../protocol/room.ts';
import { placeOf, type SavedRankings } from '../protocol/saved-ranking.ts';
import type { Submission } from '../protocol/shared-code.ts';

const sumOf = (bills: readonly Bill[]): number => totalOf(sumOfBills(bills));

/** By the participant's number. Practice only counts if there was no finale. */
export function placesIn(
  { practice, finale }: SavedRankings,
  newest: readonly Submission[],
): Map<number, Place> {
  const { round, results, entries = newest } = finale.round ? finale : practice;
  if (!round) return new Map();
  const all = Object.values(results).filter(({ bills }) => bills);
  // A finale's places stay when someone leaves.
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
