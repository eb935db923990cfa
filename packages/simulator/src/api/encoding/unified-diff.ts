/**
 * Makes a unified diff of two texts, with three lines of context. Like the diffs in the API server's messages, it
 * keeps the longest run of equal lines, and then does the same above and below that run.
 */
const CONTEXT = 3;
/**
 * If the new text has at least this many lines, its frequent lines (each over 1% of the text) can extend a
 * run of equal lines, but can't start one.
 */
const LONG_TEXT_LINES = 200;

/** A pair of line indexes, in the old text (`from`) and the new one (`to`). */
interface LinePair {
  readonly from: number;
  readonly to: number;
}

/** A run of consecutive lines that both texts have. */
interface CommonLines extends LinePair {
  readonly length: number;
}

interface Row extends LinePair {
  readonly mark: ' ' | '-' | '+';
  readonly text: string | undefined;
}

export function unifiedDiff(before: string, after: string): string {
  const rows = rowsOf(before.split('\n'), after.split('\n'));
  const hunks: Row[][] = [];
  let next = -1;
  for (const [index, row] of rows.entries()) {
    const near = rows.slice(Math.max(index - CONTEXT, 0), index + CONTEXT + 1);
    if (near.every(({ mark }) => mark === ' ')) continue;
    if (index !== next) hunks.push([]);
    hunks.at(-1)?.push(row);
    next = index + 1;
  }
  return hunks.map(printHunk).join('');
}

function printHunk(rows: readonly Row[]): string {
  const range = (side: keyof LinePair, other: Row['mark']): string => {
    const count = rows.filter(({ mark }) => mark !== other).length;
    // In the unified format, an empty range has the number of the line before it.
    const first = (rows[0]?.[side] ?? 0) + Math.min(count, 1);
    return count === 1 ? `${first}` : `${first},${count}`;
  };
  const lines = rows.map(({ mark, text }) => `${mark}${text}\n`);
  return `@@ -${range('from', '+')} +${range('to', '-')} @@\n${lines.join('')}`;
}

/** Lists every line of both texts as kept, removed or added. */
function rowsOf(old: readonly string[], updated: readonly string[]): Row[] {
  const rows: Row[] = [];
  let [from, to] = [0, 0];
  const agreeAt = (place: LinePair): boolean => old[place.from] === updated[place.to];
  // Adds the rows above the longest run, then the run itself, and then the rest.
  const addUpTo = (end: LinePair, candidates: readonly CommonLines[]): void => {
    const runs = candidates.map((run) => clipped(run, { from, to }, end)).filter(({ length }) => length > 0);
    let longest: LinePair | undefined = runs.length > 0 ? runs.reduce(longer) : undefined;
    if (longest) {
      while (longest.from > from && longest.to > to && agreeAt(moved(longest, -1)))
        longest = moved(longest, -1);
      addUpTo(longest, runs);
    }
    const length = rows.length;
    while (from < end.from && to < end.to && agreeAt({ from, to }))
      rows.push({ mark: ' ', text: old[from], from: from++, to: to++ });
    if (rows.length > length) return addUpTo(end, runs);
    while (from < end.from) rows.push({ mark: '-', text: old[from], from: from++, to });
    while (to < end.to) rows.push({ mark: '+', text: updated[to], from, to: to++ });
  };
  addUpTo({ from: old.length, to: updated.length }, commonRuns(old, updated));
  return rows;
}

/** Finds all runs that both texts have, even those that overlap or are out of order. */
function commonRuns(old: readonly string[], updated: readonly string[]): CommonLines[] {
  const places = new Map(updated.map((line): [string, number[]] => [line, []]));
  for (const [to, line] of updated.entries()) places.get(line)?.push(to);
  const most = updated.length < LONG_TEXT_LINES ? updated.length : updated.length / 100 + 1;
  const rarePlaces = old.map((line) => places.get(line) ?? []).map((all) => (all.length > most ? [] : all));
  const isShared = (from: number, to: number): boolean =>
    Boolean(rarePlaces[from]?.length) && old[from] === updated[to];
  return rarePlaces.flatMap((all, from) =>
    all
      .filter((to) => !isShared(from - 1, to - 1))
      .map((to) => {
        let length = 1;
        while (isShared(from + length, to + length)) length++;
        return { from, to, length };
      }),
  );
}

const moved = ({ from, to }: LinePair, lines: number): LinePair => ({ from: from + lines, to: to + lines });

/** Returns the part of a run between two positions. Its length is zero or less if there's none. */
function clipped(run: CommonLines, start: LinePair, end: LinePair): CommonLines {
  const cut = Math.max(start.from - run.from, start.to - run.to, 0);
  return { ...moved(run, cut), length: Math.min(run.length, end.from - run.from, end.to - run.to) - cut };
}

/** Returns the longer run, or the earlier one in a tie. */
const longer = (a: CommonLines, b: CommonLines): CommonLines =>
  (b.length - a.length || a.from - b.from || a.to - b.to) > 0 ? b : a;
