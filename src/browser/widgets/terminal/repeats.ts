/** Finds what a command prints again and again, so that the terminal can show it once. */

/**
 * How many lines to look back for a duplicate. A `kubectl drain` that waits for 12 Pods prints 24 lines per
 * retry.
 */
const ROUND_LINES_MAX = 24;
/** The minimum number of repeated lines that's worth collapsing. */
const FOLDED_LINES_MIN = 16;

export interface OutputSegment {
  readonly lines: readonly string[];
  /** Whether these lines only repeat lines just above them. */
  readonly isRepeat: boolean;
}

/** Splits lines into segments to show and segments to collapse, in order. */
export function splitAtRepeats(lines: readonly string[]): readonly OutputSegment[] {
  const segments: OutputSegment[] = [];
  const lastSeen = new Map<string, number>();
  let [shownFrom, repeatsFrom] = [0, 0];
  const endRepeats = (end: number): void => {
    const repeats = lines.slice(repeatsFrom, end);
    // Require two repeats per line on average, so that the lines shared by two similar YAML objects aren't
    // collapsed.
    if (repeats.length >= Math.max(FOLDED_LINES_MIN, 2 * new Set(repeats).size)) {
      segments.push(
        { lines: lines.slice(shownFrom, repeatsFrom), isRepeat: false },
        { lines: repeats, isRepeat: true },
      );
      shownFrom = end;
    }
    repeatsFrom = end + 1;
  };
  for (const [index, line] of lines.entries()) {
    if (index - (lastSeen.get(line) ?? -Infinity) > ROUND_LINES_MAX) endRepeats(index);
    lastSeen.set(line, index);
  }
  endRepeats(lines.length);
  if (shownFrom < lines.length) segments.push({ lines: lines.slice(shownFrom), isRepeat: false });
  return segments;
}
