/** Detects whether a plugin is a copy of one of the book's solutions, by its bills or by its code. */
import { type Bill, totalOf } from '../protocol/bill.ts';

/** What the contest's solution pays on each of the book's clusters. finale.test.ts verifies both rounds. */
const SOLUTION_BILLS = { practice: [14.45, 15.13, 15.5], finale: [14.15, 15.27, 14.57] };

/**
 * The fraction of a solution's trigrams that makes a plugin a copy. Even unrelated plugins have some in
 * common, such as the code that reads a price.
 */
const SHARE_MIN = 0.7;
const WORDS_IN_A_ROW = 3;
/** Matches the boilerplate lines that every plugin has, which are left out of the comparison. */
const BOILERPLATE = /^(?:import |export | +name: | +score\().*/gm;

/** Returns the code's trigrams: every sequence of three names or numbers, ignoring comments. */
function extractTrigrams(code: string): Set<string> {
  const words = code.replace(/\/\/.*|\/\*[\s\S]*?(?:\*\/|$)/g, ' ').match(/\w+/g) ?? [];
  return new Set(words.slice(WORDS_IN_A_ROW - 1).map((_, at) => words.slice(at, at + WORDS_IN_A_ROW).join()));
}

/** Whether a plugin pays exactly what the solution does on every cluster, as a copy with other names would. */
export const hasBooksBills = (bills: readonly Bill[]): boolean =>
  Object.values(SOLUTION_BILLS).some((totals) => totals.join() === bills.map(totalOf).join());

/** Whether a program contains most of a solution, ignoring comments, layout and small edits. */
export function isBooksSolution(program: string, solutions: readonly string[]): boolean {
  const programTrigrams = extractTrigrams(program);
  return solutions
    .map((solution) => [...extractTrigrams(solution.replace(BOILERPLATE, ''))])
    .some(
      (trigrams) =>
        trigrams.filter((trigram) => programTrigrams.has(trigram)).length >= SHARE_MIN * trigrams.length,
    );
}
