/** Splits one of the chapters' files into its exported functions, which the slides show one at a time. */

export interface FileFunction {
  readonly name: string;
  /** The numbers of its first and last lines, from 1. They include its comment, and any helpers below it. */
  readonly lines: readonly [first: number, last: number];
}

const HEADER = /^export (?:async )?function (\w+)/;
const COMMENT = /^(?:\/[/*]| \*)/;

/** Only looks at how lines start, so it also works on code that's half typed. */
export function listFunctions(code: string): FileFunction[] {
  const lines = code.split('\n');
  const starts = lines.flatMap((line, at) => {
    const name = HEADER.exec(line)?.[1];
    return name ? { name, first: lines.slice(0, at).findLastIndex((above) => !COMMENT.test(above)) + 2 } : [];
  });
  return starts.map(({ name, first }, at) => {
    const next = starts[at + 1]?.first;
    // Leave out the empty line between two functions.
    const last = next === undefined ? lines.length : next - (lines[next - 2] === '' ? 2 : 1);
    return { name, lines: [first, last] };
  });
}

/** Returns the name of the function that a line belongs to. */
export const functionAtLine = (code: string, line: number): string | undefined =>
  listFunctions(code).find(({ lines: [first, last] }) => line >= first && line <= last)?.name;
