/** Where a line of code may wrap on a narrow screen. Left alone, browsers cut long expressions in the middle of a word. */

/** Shorter ones fit on a line of the smallest phone. */
const longRuns = /\S{26,}/g;
/** After a bracket or a separator, before the dot or the `?.` of a property, or between two values in a template. */
const joints = /(?<=[([<|,;:=/])(?=[^\s)\]<|,;:=/>])|(?<=[\w)\]}])(?=\??\.[A-Za-z#])|(?<=\})(?=\$\{)/g;

/** Browsers would break `--dry-run` and `node-1` after a hyphen. A flag may break after three words, to fit on a phone. */
export const hyphenated: RegExp = /(?<![\w-])(?:--?[a-z]+(?:-[a-z]+){0,2}|[a-z]+-\d+\b)/gi;

/** The offsets in the text where it may wrap, in addition to its spaces. */
export const breaksIn = (text: string): readonly number[] =>
  [...text.matchAll(longRuns)].flatMap((run) =>
    [...run[0].matchAll(joints)].map(({ index }) => run.index + index),
  );
