/**
 * Makes a unified diff of two texts, with three lines of context. Like the diffs in the API server's messages, it
 * keeps the longest run of equal lines, and then does the same above and below that run.
 */
const CONTEXT = 3;
/** From this many lines on, a line that makes up more than about 1% of the new text can only extend a run. */
const LONG_TEXT_LINES = 200;

/** A line of the old text (`from`), and a line of the new one (`to`), counted from zero. */
interface Place {
  readonly from: number;
  readonly to: number;
}

/** Lines that both texts have in a row. */
interface CommonLines extends Place {
  readonly length: number;
}

interface Row extends Place {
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
  const range = (side: keyof Place, other: Row['mark']): string => {
    const count = rows.filter(({ mark }) => mark !== other).length;
    // An empty range names the line before it.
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
  const agreeAt = (place: Place): boolean => old[place.from] === updated[place.to];
  // Adds the rows above the longest run, then the run itself, and then the rest.
  const addUpTo = (end: Place, candidates: readonly CommonLines[]): void => {
    const runs = candidates.map((run) => clipped(run, { from, to }, end)).filter(({ length }) => length > 0);
    let kept: Place | undefined = runs.length > 0 ? runs.reduce(longer) : undefined;
    if (kept) {
      while (kept.from > from && kept.to > to && agreeAt(moved(kept, -1))) kept = moved(kept, -1);
      addUpTo(kept, runs);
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

const moved = ({ from, to }: Place, lines: number): Place => ({ from: from + lines, to: to + lines });

/** The part of a run between two places. Its length is zero or less if there's none. */
function clipped(run: CommonLines, start: Place, end: Place): CommonLines {
  const cut = Math.max(start.from - run.from, start.to - run.to, 0);
  return { ...moved(run, cut), length: Math.min(run.length, end.from - run.from, end.to - run.to) - cut };
}

/** Of two runs with the same length, the earlier one wins. */
const longer = (a: CommonLines, b: CommonLines): CommonLines =>
  (b.length - a.length || a.from - b.from || a.to - b.to) > 0 ? b : a;
