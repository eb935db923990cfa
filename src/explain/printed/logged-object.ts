import type { Output } from '../../runtime/protocol.ts';

/** A logged object with more lines than this is folded. */
const UNFOLDED_LINES_MAX = 8;
const PREVIEW_CHARS = 44;

/**
 * Returns a one-line preview of a large object or array from `console.log`, such as `{ name: 'node-1', … }`.
 * Returns undefined for any other output.
 */
export function previewLoggedObject(output: Output): string | undefined {
  if (output.kind !== 'log') return undefined;
  const lines = output.text.split('\n');
  const closingBracket = lines.at(-1)?.match(/^[}\]]/)?.[0];
  if (!closingBracket || lines.length <= UNFOLDED_LINES_MAX) return undefined;
  const start = lines.slice(0, UNFOLDED_LINES_MAX).join(' ').replace(/\s+/g, ' ');
  const wholeWords = start.slice(0, PREVIEW_CHARS).replace(/ \S*$/, '');
  return `${wholeWords} … ${closingBracket}`;
}
