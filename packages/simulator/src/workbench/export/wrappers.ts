/** Finds the YAML in a chat's answer, a README or a shell script. Every line keeps its number. */

const FENCE = /^([ \t>]*)(`{3,}|~{3,})\s*([\w-]*)[^`]*$/;
const HERE_DOCUMENT = /^(?=.*\b(?:kubectl|k|oc|cat)\b).*<<-?\s*['"]?(\w+)/;

/**
 * Blanks every line outside the code fences and here-documents that contain a manifest. Returns undefined if
 * there's nothing to extract.
 */
export function extractManifests(text: string): string | undefined {
  const lines = text.split('\n');
  const output = lines.map(() => '');
  for (let start = 0; start < lines.length; start++) {
    const [, margin = '', fence] = FENCE.exec(lines[start] ?? '') ?? [];
    const mark = fence ?? HERE_DOCUMENT.exec(lines[start] ?? '')?.[1];
    if (!mark) continue;
    const inside = (line = ''): string =>
      margin.startsWith(line.slice(0, margin.length)) ? line.slice(margin.length) : line;
    let end = start + 1;
    while (end < lines.length && inside(lines[end]).trimEnd() !== mark) end++;
    const blockLines = lines.slice(start + 1, end).map(inside);
    const isScript = fence && blockLines.some((line) => /^\S/.test(line) && HERE_DOCUMENT.test(line));
    const block = isScript ? (extractManifests(blockLines.join('\n'))?.split('\n') ?? []) : blockLines;
    if (block.some((line) => /^\s*\{?\s*"?(?:kind|apiVersion)"?\s*:/.test(line)))
      for (const [index, line] of ['---', ...block].entries()) output[start + index] = line;
    start = end;
  }
  if (output.includes('---')) return output.join('\n');
  // Handle text where only the closing fence was copied.
  const last = lines.findLastIndex((line) => line.trim() !== '');
  return last > 0 && FENCE.test(lines[last] ?? '') ? lines.slice(0, last).join('\n') : undefined;
}
