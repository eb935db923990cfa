/**
 * The class as a table for a spreadsheet. A participant gets a line for each task that they solved or whose
 * solution they used, or one line if there's none.
 */
import type { Participant } from './class-store.ts';
import type { Task } from './tasks.ts';

export function csvOf(participants: readonly Participant[], tasks: ReadonlyMap<string, Task>): string {
  const rows = participants.flatMap(({ number, name, joined, solved, usedSolutions }) => {
    const who = [String(number), asText(name), timeOf(joined)];
    const solvedAt = new Map(solved.map(({ cell, at }) => [cell, timeOf(at)]));
    const cells = [...new Set([...solvedAt.keys(), ...usedSolutions])];
    if (cells.length === 0) return [[...who, '', '', '', '', '']];
    return cells.map((cell) => [
      ...who,
      asText(cell),
      solvedAt.get(cell) ?? '',
      usedSolutions.includes(cell) ? 'yes' : 'no',
      asText(tasks.get(cell)?.title ?? ''),
      tasks.get(cell)?.kind ?? '',
    ]);
  });
  const lines = [
    ['number', 'name', 'joined', 'exercise', 'solved', 'used_solution', 'title', 'kind'],
    ...rows,
  ];
  // The mark at the beginning tells Excel that this is UTF-8.
  return `\uFEFF${lines.map((cells) => cells.map(quoted).join(',')).join('\r\n')}\r\n`;
}

const timeOf = (at: number): string => new Date(at).toISOString();

/**
 * An apostrophe keeps a spreadsheet from reading a name or title as a formula, a number or a truth value. Quotes don't: with
 * `;` or a space as the separator, a cell can start in the middle of a name, after anything but a letter or digit.
 */
const asText = (name: string): string =>
  name.replace(/(?<![\p{L}\p{M}\p{N}])(?=[=+\-@＝＋－＠])|^(?=[.,($€]?\d|(?:true|false)$)/giu, "'");

const quoted = (text: string): string =>
  /[",;\t\r\n']/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
