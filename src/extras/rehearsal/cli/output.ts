/** Sanitizes output, so that text from a manifest can't control the terminal or CI. Also prints progress. */

/** Replaces the control characters that a terminal would obey. */
export const printable = (text: string): string => text.replace(/[^\P{Cc}\n\t]/gu, '\ufffd');

/**
 * Sanitizes text for a terminal and for GitHub's runner, which obeys lines that start with `::` or contain
 * `##[`.
 */
export const sanitizeText = (text: string): string =>
  printable(text)
    .replace(/^([^\S\n]*)::/gm, '$1\\::')
    .replaceAll('##[', '##\\[');

/**
 * Sanitizes JSON with `\u` escapes, so its values don't change. Its strings have no line breaks, so `::` is
 * safe.
 */
export const sanitizeJson = (json: string): string =>
  json.replace(/[\x7f-\x9f]|(?<=##)\[/g, (each) => `\\u${each.charCodeAt(0).toString(16).padStart(4, '0')}`);

const FIRST_STATUS_MS = 2_000;
const NEXT_STATUS_MS = 5_000;

/** Returns a function that prints a status to stderr every few seconds. A short rehearsal prints none. */
export function createStatusPrinter(): (status: string) => void {
  const began = performance.now();
  let due = FIRST_STATUS_MS;
  return (status) => {
    const elapsed = performance.now() - began;
    if (elapsed < due) return;
    due = elapsed + NEXT_STATUS_MS;
    console.error(`${status} (${Math.round(elapsed / 1_000)} s)`);
  };
}
