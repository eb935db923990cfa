/** Formats an answer of `one-pod why` as plain text, for the terminal and the clipboard. */

import { count, formatList } from '../words.ts';
import type { AnswerNote, NodeReasonRow, PodAnswer, Suggestion } from './answer.ts';
import { stepPaths, stepRange, stepTopics } from './steps.ts';

const WIDTH = 100;
/** How many nodes are listed by name under each reason that the Pod doesn't fit. */
export const NODES_SHOWN = 3;

/**
 * Replaces control characters with spaces, because text from a cluster could contain terminal escape
 * sequences.
 */
export const toPrintable = (text: string): string => text.replace(/(?!\n)[\p{Cc}\p{Cf}]/gu, ' ');

export const toPlainText = (text: string): string => toPrintable(text.replaceAll('`', ''));

/** Formats a whole answer. `book` is the URL of the book's title page, if it's known. */
export function formatAnswer(answer: PodAnswer, book: string | undefined): string {
  const { headline, step, rows = [], notes = [], suggestions = [], timings = [], doubts = [] } = answer;
  const section = (title: string, lines: string[]): string[] =>
    lines.length > 0 ? [title, ...lines.map((line) => `  ${line}`)] : [];

  const blocks = [
    [toPlainText(headline)],
    alignColumns(rows.flatMap(rowCells)),
    ...notes.map(noteLines),
    section('What would help', suggestionLines(suggestions)),
    wrapText(toPlainText(answer.whereToEdit ?? '')),
    section(
      'How long each step took',
      alignColumns(timings.map(({ from, to, text, duration }) => [stepRange(from, to), text, duration])),
    ),
    section("What's still uncertain", doubts.flatMap(noteLines)),
    [
      `Step ${step} ${book ? '' : 'of the book '}explains ${stepTopics[step]}${book ? `: ${book}${stepPaths[step]}` : '.'}`,
    ],
  ];
  return toPrintable(
    blocks
      .filter((lines) => lines.length > 0)
      .map((lines) => lines.join('\n'))
      .join('\n\n'),
  );
}

/** Formats the first `most` nodes that share a reason: as one line, or one line each if they have details. */
export function nodeLines({ nodes }: NodeReasonRow, most = NODES_SHOWN): string[] {
  if (nodes.length === 0) return [];
  if (nodes.every(({ detail }) => !detail))
    return [
      formatList(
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

const rowCells = (row: NodeReasonRow): string[][] => [
  [count(row.count, 'node'), toPlainText(row.text)],
  ...[...nodeLines(row), ...wrapText(row.also ?? '')].map((line) => ['', `  ${toPlainText(line)}`]),
];

/** Formats the suggestions, with their outcomes in a second column if there's room. */
function suggestionLines(suggestions: readonly Suggestion[]): string[] {
  const table = alignColumns(
    suggestions.map(({ text, outcome }) => [toPlainText(text), `→ ${toPlainText(outcome)}`]),
  );
  const fits = table.every((line) => line.length < WIDTH);
  return suggestions.flatMap(({ text, outcome, caveat }, index) => [
    ...(fits
      ? table.slice(index, index + 1)
      : [...wrapText(toPlainText(text)), `  → ${toPlainText(outcome)}`]),
    ...wrapText(toPlainText(caveat)).map((line) => `  ${line}`),
  ]);
}

const noteLines = ({ text, quote, command }: AnswerNote): string[] => [
  ...wrapText(toPlainText(text)),
  ...wrapText(quote ?? '').map((line) => `  > ${line}`),
  ...(command ? [`  ${command}`] : []),
];

export const wrapText = (text: string): string[] =>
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
