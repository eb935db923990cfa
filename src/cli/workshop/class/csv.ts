/**
 * The class as a table for a spreadsheet. A participant gets a line for each task that they solved or whose
 * solution they used, or one line if there's none. Each of their lines ends with how they did in the ranking.
 */
import { sumOfBills, totalOf } from '../../../explain/questions/bill.ts';
import type { Participant } from './class-store.ts';
import { placeOf, type SavedRanking } from './saved-ranking.ts';
import type { Submission } from './shared-code.ts';
import type { Task } from './tasks.ts';

const TASK_COLUMNS = ['exercise', 'solved', 'used_solution', 'title', 'kind'];
const RANKING_COLUMNS = ['round', 'place', 'bill', 'bill_1', 'bill_2', 'bill_3', 'verdict'];

export function csvOf(
  participants: readonly Participant[],
  tasks: ReadonlyMap<string, Task>,
  submissions: readonly Submission[],
  ranking: SavedRanking,
): string {
  const rows = participants.flatMap(({ number, name, joined, solved, usedSolutions }) => {
    const who = [String(number), asText(name), timeOf(joined)];
    const entry = submissions.findLast(
      ({ id, participant }) => participant === number && ranking.results[id],
    );
    const ranked = entry ? rankingCells(entry, ranking) : RANKING_COLUMNS.map(() => '');
    const solvedAt = new Map(solved.map(({ cell, at }) => [cell, timeOf(at)]));
    const cells = [...new Set([...solvedAt.keys(), ...usedSolutions])];
    if (cells.length === 0) return [[...who, ...TASK_COLUMNS.map(() => ''), ...ranked]];
    return cells.map((cell) => [
      ...who,
      asText(cell),
      solvedAt.get(cell) ?? '',
      usedSolutions.includes(cell) ? 'yes' : 'no',
      asText(tasks.get(cell)?.title ?? ''),
      tasks.get(cell)?.kind ?? '',
      ...ranked,
    ]);
  });
  const lines = [['number', 'name', 'joined', ...TASK_COLUMNS, ...RANKING_COLUMNS], ...rows];
  // The mark at the beginning tells Excel that this is UTF-8.
  return `\uFEFF${lines.map((cells) => cells.map(quoted).join(',')).join('\r\n')}\r\n`;
}

/** If a plugin got no bill, its verdict is the error. */
function rankingCells({ id, verdict }: Submission, { round, results }: SavedRanking): string[] {
  const { bills, error = verdict } = results[id] ?? {};
  const amounts = bills
    ? [
        String(placeOf(bills, Object.values(results))),
        ...[sumOfBills(bills), ...bills].map((bill) => totalOf(bill).toFixed(2)),
      ]
    : ['', '', '', '', ''];
  return [round?.isFinale ? 'finale' : 'practice', ...amounts, asText(error.replace(/[\s\p{Cc}]+/gu, ' '))];
}

const timeOf = (at: number): string => new Date(at).toISOString();

/**
 * An apostrophe keeps a spreadsheet from reading a name, title or verdict as a formula, a number or a truth value. Quotes don't: with
 * `;` or a space as the separator, a cell can start in the middle of a name, after anything but a letter or digit.
 */
const asText = (name: string): string =>
  name.replace(/(?<![\p{L}\p{M}\p{N}])(?=[=+\-@＝＋－＠])|^(?=[.,($€]?\d|(?:true|false)$)/giu, "'");

const quoted = (text: string): string =>
  /[",;\t\r\n']/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
