/** Finds common typos in an agenda's YAML, for which the parser's own errors would be misleading. */
import type { YamlProblem } from '../../explain/yaml-file/file-format.ts';
import { KIND_FIELDS, ROW_FIELDS, TEXT_FIELDS } from './format.ts';

const anyOf = (fields: readonly string[]): string => `(?:${fields.join('|')})`;

const FIELD = anyOf(['format', 'about', 'rows', ...ROW_FIELDS]);
/** What comes before a field's name: the line's indentation and dash, or a brace and any earlier fields. */
const BEFORE_FIELD = '^[ -]*(?:\\{(?:.*,)? *)?';
/** The start of a text in a row with braces, up to its first comma or colon. */
const TEXT_IN_BRACES = `^[ -]*\\{(?:.*,)? *${anyOf(TEXT_FIELDS)}: [^,:[}]*`;

const typos: readonly (readonly [pattern: RegExp, message: string])[] = [
  [
    RegExp(`^ *[•◦▪●·*+–—]\\s+(?:\\{ *)?${FIELD}:`),
    'This row starts with a bullet. Use a plain dash (-) and a space.',
  ],
  [RegExp(`^ *-(?:\\{ *)?${FIELD}:`), 'Put a space after the dash.'],
  [RegExp(`${BEFORE_FIELD}${FIELD}:[\\w"“|]`), 'Put a space after the colon, as in “minutes: 5”.'],
  [
    RegExp(`${BEFORE_FIELD}${FIELD}: +\\[?[“”„‘’]`),
    'YAML doesn’t read curly quotes as quotes. Use straight ones (").',
  ],
  [
    /^[ -]*slide: +#/,
    'YAML reads this heading as a comment. Write “slide: |”, and indent the Markdown below it.',
  ],
  [RegExp(`${TEXT_IN_BRACES} #`), 'This text has a #, which starts a comment. Put the text in quotes.'],
  [
    RegExp(`${TEXT_IN_BRACES}: `),
    'This text has a colon. Put the text in quotes, or add a comma if a new field starts.',
  ],
  [
    RegExp(`${TEXT_IN_BRACES}, *[^ :,}][^:,}]*[,}]`),
    'This text has a comma, which ends it. Put the text in quotes.',
  ],
];

const MISSING_DASH = 'This row has no dash. Start it with “- ”, indented like the other rows.';
/** How many characters of a line are searched. The limit keeps the patterns fast. */
const LINE_CHARS_MAX = 1_000;

/** Replaces a rejected file's problems with the typos that caused them, if there are any. */
export function explainTypos(text: string, problems: readonly YamlProblem[]): readonly YamlProblem[] {
  const unindented = findUnindentedCode(text);
  if (unindented) return [unindented];
  const lines = withoutQuotedText(text);
  const dashless = findRowsWithoutDash(lines);
  const causes = lines.flatMap((source, index) => {
    const line = index + 1;
    // Curly quotes are valid inside a text, so only blame them if their line has a problem.
    const suspect = problems.some((each) => each.line === line) ? source : source.replace(/[“”„‘’]/g, '_');
    const message =
      typos.find(([pattern]) => pattern.test(suspect))?.[1] ?? (dashless.has(index) && MISSING_DASH);
    return message ? { line, column: source.search(/\S/) + 1, message } : [];
  });
  return causes.length > 0 ? causes : problems;
}

/** Finds the first line of a Markdown code block that's indented less than its fence, as after pasting. */
function findUnindentedCode(text: string): YamlProblem | undefined {
  /** The indentation of the open fence, or 0 outside of a code block. */
  let fenceIndent = 0;
  for (const [index, line] of text.split('\n').entries()) {
    const indent = line.search(/\S/);
    if (indent >= 0 && indent < fenceIndent)
      return {
        line: index + 1,
        column: indent + 1,
        message: 'Indent this code at least as far as the ``` above it, and end it with another ```.',
      };
    if (/^ *```[^`]*$/.test(line)) fenceIndent = fenceIndent ? 0 : indent;
  }
  return undefined;
}

/** Splits YAML into lines, and empties its quoted strings and block scalars, in which any text is valid. */
function withoutQuotedText(text: string): string[] {
  /** The column of the key whose block scalar is being skipped. */
  let keyColumn: number | undefined;
  return text.split('\n').map((line) => {
    if (keyColumn !== undefined && !line.slice(0, keyColumn + 1).trim()) return '';
    keyColumn = /^([ -]*)\w+: +[|>]/.exec(line)?.[1]?.length;
    return line.slice(0, LINE_CHARS_MAX).replace(/(?<=[ ,[])(?:"(?:[^"\\]|\\.)*"?|'(?:[^']|'')*'?)/g, '""');
  });
}

/** Returns the indexes of the lines that start a row, as `show:` does, but lack the list's dash. */
function findRowsWithoutDash(lines: readonly string[]): Set<number> {
  const indexes = new Set<number>();
  // A list in square brackets has no dashes.
  if (/^rows:\s*\[/m.test(lines.join('\n'))) return indexes;
  const rowDash = /^ *-(?:$| +(?:\{|&|\w+:))/;
  const kindField = RegExp(`${BEFORE_FIELD}${anyOf(KIND_FIELDS)}:`);
  let hasUnusedDash = false;
  for (const [index, line] of lines.entries()) {
    hasUnusedDash ||= rowDash.test(line.trimEnd());
    if (!kindField.test(line)) continue;
    if (!hasUnusedDash) indexes.add(index);
    hasUnusedDash = false;
  }
  return indexes;
}
