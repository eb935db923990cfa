/** Formats an answer of `one-pod why` as plain text, for the terminal and the clipboard. */

import { count, series } from '../words.ts';
import type { Answer, Note, Row, Suggestion } from './answer.ts';
import { stepPaths, stepRange, stepTopics } from './steps.ts';

const WIDTH = 100;
/** How many nodes a row names. */
export const NODES_SHOWN = 3;

/**
 * Replaces control characters with spaces, because text from a cluster could contain terminal escape
 * sequences.
 */
export const printable = (text: string): string => text.replace(/(?!\n)[\p{Cc}\p{Cf}]/gu, ' ');

export const plain = (text: string): string => printable(text.replaceAll('`', ''));

/** Formats a whole answer. `book` is the URL of the book's title page, if it's known. */
export function answerText(answer: Answer, book: string | undefined): string {
  const { headline, step, rows = [], notes = [], suggestions = [], timings = [], doubts = [] } = answer;
  const section = (title: string, lines: string[]): string[] =>
    lines.length > 0 ? [title, ...lines.map((line) => `  ${line}`)] : [];

  const blocks = [
    [plain(headline)],
    alignColumns(rows.flatMap(rowCells)),
    ...notes.map(noteLines),
    section('What would help', suggestionLines(suggestions)),
    wrapped(plain(answer.whereToEdit ?? '')),
    section(
      'How long each step took',
      alignColumns(timings.map(({ from, to, text, duration }) => [stepRange(from, to), text, duration])),
    ),
    section("What's still uncertain", doubts.flatMap(noteLines)),
    [
      `Step ${step} ${book ? '' : 'of the book '}explains ${stepTopics[step]}${book ? `: ${book}${stepPaths[step]}` : '.'}`,
    ],
  ];
  return printable(
    blocks
      .filter((lines) => lines.length > 0)
      .map((lines) => lines.join('\n'))
      .join('\n\n'),
  );
}

/** The lines that name a row's first nodes. */
export function nodeLines({ nodes }: Row, most = NODES_SHOWN): string[] {
  if (nodes.length === 0) return [];
  if (nodes.every(({ detail }) => !detail))
    return [
      series(
        nodes.map(({ name }) => name),
        'and',
        most,
      ),
    ];
  const lines = nodes.map(({ name, detail }) => (detail ? `${name}: ${detail}` : name));
  return lines.length > most + 1
    ? [...lines.slice(0, most), `and ${count(lines.length - most, 'more node')}`]
    : lines;
}

const rowCells = (row: Row): string[][] => [
  [count(row.count, 'node'), plain(row.text)],
  ...[...nodeLines(row), ...wrapped(row.also ?? '')].map((line) => ['', `  ${plain(line)}`]),
];

/** Formats the suggestions, with their outcomes in a second column if there's room. */
function suggestionLines(suggestions: readonly Suggestion[]): string[] {
  const table = alignColumns(suggestions.map(({ text, outcome }) => [plain(text), `→ ${plain(outcome)}`]));
  const fits = table.every((line) => line.length < WIDTH);
  return suggestions.flatMap(({ text, outcome, caveat }, index) => [
    ...(fits ? table.slice(index, index + 1) : [...wrapped(plain(text)), `  → ${plain(outcome)}`]),
    ...wrapped(plain(caveat)).map((line) => `  ${line}`),
  ]);
}

const noteLines = ({ text, quote, command }: Note): string[] => [
  ...wrapped(plain(text)),
  ...wrapped(quote ?? '').map((line) => `  > ${line}`),
  ...(command ? [`  ${command}`] : []),
];

export const wrapped = (text: string): string[] =>
  text.match(new RegExp(`\\S.{0,${WIDTH - 5}}(?=\\s|$)|\\S+`, 'g')) ?? [];

function alignColumns(rows: readonly string[][]): string[] {
  const widthOf = (column: number): number => Math.max(...rows.map((cells) => cells[column]?.length ?? 0));
  return rows.map((cells) =>
    cells
      .map((cell, column) => cell.padEnd(widthOf(column)))
      .join('  ')
      .trimEnd(),
  );
}
