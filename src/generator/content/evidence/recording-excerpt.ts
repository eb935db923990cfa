/** Formats a short excerpt of a recording, to show beside a claim. */
import { toYaml } from '../../../explain/object-text.ts';

/** A value with at most this many lines is shown in full. */
const LINES_MAX = 14;
const CONTEXT_LINES = 2;
const LINE_LENGTH_MAX = 160;

/**
 * Formats a value as YAML. A long one is cut to the lines around the strings in `holds`, or to its start if
 * none match.
 */
export function formatRecordingExcerpt(value: unknown, holds: readonly string[]): string {
  const lines = (typeof value === 'string' ? value : toYaml(value)).split('\n').map(truncateLine);
  if (lines.length <= LINES_MAX) return lines.join('\n');
  const proofs = holds.flatMap((text) => lines.findIndex((line) => line.includes(text)));
  const matchingLines = proofs.filter((line) => line >= 0);
  const shown = new Set(
    matchingLines.length > 0
      ? matchingLines.flatMap((line) =>
          lines.flatMap((_, at) => (Math.abs(at - line) <= CONTEXT_LINES ? at : [])),
        )
      : Array.from({ length: LINES_MAX }, (_, at) => at),
  );
  return lines
    .flatMap((line, at) => (shown.has(at) ? line : shown.has(at - 1) || at === 0 ? '…' : []))
    .join('\n');
}

const truncateLine = (line: string): string =>
  line.length <= LINE_LENGTH_MAX ? line : `${line.slice(0, LINE_LENGTH_MAX)}…`;
