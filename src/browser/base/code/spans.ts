/** A part of a line. Lines count from 1, and offsets from 0. */
export interface Span {
  readonly line: number;
  readonly from: number;
  readonly to: number;
}

/** The text between two offsets, line by line, without indentation. */
export function spansOf(text: string, [start, end]: readonly [number, number]): Span[] {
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
