/** Where a line of code may wrap on a narrow screen. Left alone, browsers cut long expressions in the middle of a word. */

/** Matches text without spaces that's too long for one line on the smallest phone. */
const longRuns = /\S{26,}/g;
/**
 * Matches the good places to wrap: after an opening bracket or a separator, before the `.` or `?.` of a
 * property, and between two placeholders in a template.
 */
const breakPoints = /(?<=[([<|,;:=/])(?=[^\s)\]<|,;:=/>])|(?<=[\w)\]}])(?=\??\.[A-Za-z#])|(?<=\})(?=\$\{)/g;

/**
 * Matches names such as `--dry-run` and `node-1`, which shouldn't wrap at a hyphen. Only the first three
 * words of a flag match, so that a long flag still fits on a phone.
 */
export const hyphenated: RegExp = /(?<![\w-])(?:--?[a-z]+(?:-[a-z]+){0,2}|[a-z]+-\d+\b)/gi;

/** The offsets in the text where it may wrap, in addition to its spaces. */
export const findBreakOffsets = (text: string): readonly number[] =>
  [...text.matchAll(longRuns)].flatMap((run) =>
    [...run[0].matchAll(breakPoints)].map(({ index }) => run.index + index),
  );
