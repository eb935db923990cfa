/** Parses an exercise's hints.md, which has one numbered line for each hint, with code in backticks. */
import { escapeHtml } from '../html/escape-html.ts';

/**
 * Returns the text of each hint. Throws if the file is empty, or if a line isn't a correctly numbered hint.
 */
export function parseHints(file: string, text: string): string[] {
  const lines = text.trimEnd().split('\n');
  return lines.map((line, index) => {
    const [, number, hint] = /^(\d+)\. (.+)$/.exec(line) ?? [];
    if (hint === undefined || Number(number) !== index + 1)
      throw new Error(`${file}:${index + 1}: write "${index + 1}. " and the hint, on one line`);
    return hint;
  });
}

/** Converts text to HTML. Backticks become `<code>`, and apostrophes outside them become curly. */
export const backticksToHtml = (text: string): string =>
  text
    .split('`')
    .map((part, at) =>
      at % 2 === 0 ? escapeHtml(part.replaceAll("'", '’')) : `<code>${escapeHtml(part)}</code>`,
    )
    .join('');
