/** Undoes what terminals, browsers and chats do to text that's copied from them. */

/** Matches ANSI color codes and zero-width characters. */
const invisible = new RegExp(`${String.fromCharCode(27)}\\[[\\d;]*[mK]|[\\u200b\\u2060\\ufeff]`, 'g');
/** Matches the `>` that marks a quotation in mail or Markdown, and the window borders of k9s. */
const margins = /^ ?(?:> ?)*> ?|^│ ?|(?<! ) *│$/g;

const command =
  /^(?:(?![\s{"-]|\[\{).{0,120}?[$%>#❯»] ?|[$%>#❯] ?|➜ .{0,80} )?(?:sudo )?(?:(?:microk8s|k3s|minikube)[ .])?(?:kubectl(?:\.exe)?|kc?|oc) +(?:-|get |describe |events\b)/;
const emptyPrompt =
  /^(?:(?:\(\S+\) )?(?:[\w.-]+@\S+(?: \S+ )?|\[\S+@[^\]]+\]))?[$%❯] ?$|^\S+@.*# ?$|^(?:PS )?[A-Z]:\\.*> ?$/;
const remark =
  /^(?:```|~~~|Error from server|Warning: (?!FailedScheduling)|No resources found|[EW]\d{4} (?!.*nodes are available))/;

/** Whether a line isn't part of the data: a prompt, a kubectl command, kubectl's errors, or a code fence. */
export const isNoise = (line: string): boolean =>
  line[0] !== ' ' && (remark.test(line) || emptyPrompt.test(line) || command.test(line));

/** Removes invisible characters and margins, and normalizes spaces. This is safe for every output format. */
export const cleanLine = (line: string): string =>
  line
    .replace(invisible, '')
    .replace(/[\u00a0\u2000-\u200a\u202f]/g, ' ')
    .replace(margins, '');

const replacements: Readonly<Record<string, string>> = {
  '&lt;': '<',
  '&gt;': '>',
  '&quot;': '"',
  '&#39;': "'",
  '&nbsp;': ' ',
  '‘': "'",
  '’': "'",
  '“': '"',
  '”': '"',
};

/**
 * Normalizes a line of `kubectl describe` or a table: decodes HTML entities, straightens quotes and expands
 * tabs.
 */
export const plainLine = (line: string): string =>
  line
    .replace(/&#?\w+;|[‘’“”]/g, (match) => replacements[match] ?? match)
    .replace(/(?<=^|\t)([^\t]*)\t/g, (_, cell: string) => cell.padEnd(cell.length + 8 - (cell.length % 8)));

/**
 * Blanks the lines outside code fences, which preserves line numbers. Does nothing if there are no fences.
 */
export function insideFences(lines: readonly string[]): readonly string[] {
  const isFence = (line: string): boolean => /^(?:```|~~~)/.test(line);
  if (lines.filter(isFence).length < 2) return lines;
  let isInside = false;
  return lines.map((line) => {
    if (isFence(line)) isInside = !isInside;
    return isInside && !isFence(line) ? line : '';
  });
}

/** The narrowest terminal that we expect. Shorter lines aren't treated as wrapped. */
export const TERMINAL_WIDTH_MIN = 40;
export const widthOf = (lines: readonly string[]): number =>
  lines.reduce((most, { length }) => Math.max(most, length), 0);

/**
 * Rejoins YAML lines that a terminal wrapped. A continuation follows a full-width line, and is neither
 * indented nor a key.
 */
export function unwrapYaml(lines: readonly string[]): string[] {
  const width = widthOf(lines);
  const joined: string[] = [];
  for (const [index, line] of lines.entries()) {
    const isRest =
      /^ ?\S/.test(line) && !/^ ?(?:-(?: |--|$)|\.\.\.|[#\]}]|["']?[\w-]+["']? *:(?: |$))/.test(line);
    if (isRest && width >= TERMINAL_WIDTH_MIN && lines[index - 1]?.length === width)
      joined[joined.length - 1] += line;
    else joined.push(line);
  }
  return joined;
}
