/** The sentences that the book's authors write: one for each suggested change, and one for each exercise. */
import type { CheckResult } from '../exercise/checks.ts';
import { parseSentence, type SentencePart } from './sentence.ts';

/** What a suggested change does. */
export interface ExpectedEffect {
  /** The words after "With your change,". */
  readonly words: string;
  /**
   * Text from the output that proves the words. Each starts with a sign: `+` if only the changed program prints it,
   * `-` if only the original does, and `=` if both do. `…` stands for any text within a line.
   */
  readonly evidence: readonly string[];
}

/** Whether an output has the text of a piece of evidence. The number of spaces doesn't matter. */
export function isPrinted(evidence: string, output: string): boolean {
  const singleSpaced = (text: string): string => text.replace(/[ \t]+/g, ' ');
  const pieces = singleSpaced(evidence.slice(2)).split(/ ?… ?/);
  return output.split('\n').some((line) => hasInOrder(singleSpaced(` ${line} `), pieces));
}

function hasInOrder(line: string, [piece, ...rest]: readonly string[]): boolean {
  if (piece === undefined) return true;
  const at = line.indexOf(piece);
  return at >= 0 && hasInOrder(line.slice(at + piece.length), rest);
}

/** The sentence for a suggested change, if the reader's program is that change and its output has the evidence. */
export function describeSuggestedChange(
  { words, evidence }: ExpectedEffect,
  suggested: string,
  ran: { readonly code: string; readonly output: string },
): readonly SentencePart[] | undefined {
  if (normalizeCode(ran.code) !== normalizeCode(suggested)) return undefined;
  const isProven = evidence.every((each) => isPrinted(each, ran.output) !== each.startsWith('-'));
  return isProven ? ['With your change, ', ...parseSentence(words)] : undefined;
}

/**
 * Normalizes a program's whitespace, line comments and quotes, so that a change also matches if it's typed by
 * hand.
 */
const normalizeCode = (code: string): string =>
  (code.match(/\/\/.*|'[^'\n]*'|"[^"\n]*"|`[^`]*`|[\w$]+|\S/g) ?? [])
    .filter((token) => !token.startsWith('//'))
    .map((token) => token.replace(/^"(.*)"$/, "'$1'"))
    .join('\n');

/** The sentence for an exercise: what the solution achieved, or the first thing that's missing. */
export function describeExerciseResult(results: readonly CheckResult[]): readonly SentencePart[] {
  const failed = results.find(({ passed }) => !passed);
  if (failed) return ['Not solved yet. ', failed.words.replace(/([.?!]) [A-Z].*/s, '$1')];
  const outcome = results.find((result) => result.outcome)?.outcome;
  return outcome ? ['Solved: ', ...parseSentence(outcome)] : ['Solved.'];
}
