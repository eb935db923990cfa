/** Picks the lines of a Pod's YAML to show at a stop (keyframe), with their parent lines for context. */
import { linesAt, type TrackedLine } from './line-history.ts';

export interface ExcerptLine {
  readonly line: TrackedLine;
  /** Whether the stop is about this line. Other rows are parents that give context. */
  readonly isFocus: boolean;
  /** Whether to mark that the next line is left out. After a focus line, only a changed line counts. */
  readonly skips: boolean;
}

/**
 * Returns a line's indentation. A leading dash subtracts half a level, so that a list item's first line is
 * the parent of its other fields.
 */
const depthOf = ({ text }: TrackedLine): number => text.search(/[^ -]/) - (/^ *- /.test(text) ? 1 : 0);

/** False for a parent line, and for the empty `resources` that comes with a container that the reader adds. */
const hasValue = ({ text, tone }: TrackedLine): boolean =>
  !text.endsWith(':') && !(tone === 'reader' && text.endsWith('resources: {}'));

const wordsIn = (text: string): string[] => text.match(/\w+/g) ?? [];

/** Returns the indexes of a line's parents, outermost first, followed by its own index. */
function withParents(lines: readonly TrackedLine[], index: number): number[] {
  const line = lines[index];
  const parent = line ? lines.findLastIndex((each, at) => at < index && depthOf(each) < depthOf(line)) : -1;
  return parent < 0 ? [index] : [...withParents(lines, parent), index];
}

/**
 * The positions of the `ranked` lines that fit, and of their parents.
 * @param skipped how many parents to leave out. The top-level one and the nearest one always stay.
 */
function selectFittingLines(
  lines: readonly TrackedLine[],
  ranked: readonly number[],
  room: number,
  skipped: number,
): Set<number> {
  let shown = new Set<number>();
  for (const index of ranked) {
    const path = withParents(lines, index);
    const more = new Set([...shown, ...path.toSpliced(1, Math.max(0, Math.min(skipped, path.length - 3)))]);
    if (more.size <= room) shown = more;
    // If even the top-ranked line doesn't fit with all its parents, drop the outer ones.
    else if (shown.size === 0) shown = new Set([...more].slice(more.size - room));
  }
  return shown;
}

/**
 * Returns the lines that change at a stop or, if none do, the containers' images and the reader's lines.
 * @param room how many rows fit
 * @param reason why the Pod is rejected. The reader's lines that it mentions have priority.
 */
export function selectExcerpt(
  all: readonly TrackedLine[],
  stop: number,
  room: number,
  reason: string,
): ExcerptLine[] {
  const present = new Set(linesAt(all, stop));
  const lines = all.filter((line) => present.has(line) || line.removed === stop);
  const changed = lines.filter(({ added, removed }) => added === stop || removed === stop);
  const evidence = lines.filter(({ text }) => /^[ -]*(?:image|automount\w+):/.test(text));
  const wanted =
    changed.length > 0 ? changed : [...evidence, ...lines.filter(({ tone }) => tone === 'reader')];
  const mentioned = new Set(wordsIn(reason));
  const spec = lines.findIndex(({ text }) => text === 'spec:');
  const rank = (line: TrackedLine): number => {
    const { tokenOf, text, tone } = line;
    if (!hasValue(line)) return 3;
    if (tone !== 'reader') return tokenOf || evidence.includes(line) ? 1 : 2;
    // Prefer lines in `spec` to those in `metadata`, because what the Pod runs matters more than a label.
    return (
      (lines.indexOf(line) < spec ? 0.5 : 0) - wordsIn(text).filter((word) => mentioned.has(word)).length
    );
  };
  const ranked = wanted.toSorted((a, b) => rank(a) - rank(b)).map((line) => lines.indexOf(line));
  const readerLines = wanted.filter((line) => line.tone === 'reader' && hasValue(line));
  // Drop up to three parents, if that makes all the reader's lines fit.
  const choices = [0, 1, 2, 3].map((skipped) => selectFittingLines(lines, ranked, room, skipped));
  const shown =
    choices.find((each) => readerLines.every((line) => each.has(lines.indexOf(line)))) ?? choices[0];
  const isFocus = (line: TrackedLine): boolean =>
    wanted.includes(line) ||
    (changed.length === 0 && line.added > 0 && wanted.some(({ added }) => added === line.added));
  return lines.flatMap((line, at) => {
    if (!shown?.has(at)) return [];
    const next = lines[at + 1];
    const skips = next !== undefined && !shown.has(at + 1) && (!isFocus(line) || changed.includes(next));
    return { line, isFocus: isFocus(line), skips };
  });
}
