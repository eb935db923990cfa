/** A part of a line. Lines count from 1, and offsets from 0. */
export interface LineSpan {
  readonly line: number;
  readonly from: number;
  readonly to: number;
}

/** Splits a range of the text into one span per line, leaving out indentation and blank lines. */
export function splitIntoSpans(text: string, [start, end]: readonly [number, number]): LineSpan[] {
  const before = text.slice(0, start).split('\n');
  return text
    .slice(start, end)
    .split('\n')
    .flatMap((part, index) => {
      const column = index === 0 ? (before.at(-1)?.length ?? 0) : 0;
      const from = column + part.search(/\S/);
      return from < column ? [] : [{ line: before.length + index, from, to: column + part.length }];
    });
}
