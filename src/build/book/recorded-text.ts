/** What a recording says at a place, short enough to be read beside a claim. */
import { toYaml } from '../../explain/object-text.ts';

/** Lines of one place, and how many stand around one that proves the claim. */
const LINES_MAX = 14;
const AROUND = 2;
const LINE_LENGTH_MAX = 160;

/** @param holds the texts that prove the claim; the lines that have them are shown */
export function recordedText(value: unknown, holds: readonly string[]): string {
  const lines = (typeof value === 'string' ? value : toYaml(value)).split('\n').map(shortened);
  if (lines.length <= LINES_MAX) return lines.join('\n');
  const proofs = holds.flatMap((text) => lines.findIndex((line) => line.includes(text)));
  const found = proofs.filter((line) => line >= 0);
  const shown = new Set(
    found.length > 0
      ? found.flatMap((line) => lines.flatMap((_, at) => (Math.abs(at - line) <= AROUND ? at : [])))
      : Array.from({ length: LINES_MAX }, (_, at) => at),
  );
  return lines
    .flatMap((line, at) => (shown.has(at) ? line : shown.has(at - 1) || at === 0 ? '…' : []))
    .join('\n');
}

const shortened = (line: string): string =>
  line.length <= LINE_LENGTH_MAX ? line : `${line.slice(0, LINE_LENGTH_MAX)}…`;
