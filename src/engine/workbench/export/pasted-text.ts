/** Undoes what terminals, browsers and chats do to text that's copied from them. */

/** Colors, and characters without a width. */
const invisible = new RegExp(`${String.fromCharCode(27)}\\[[\\d;]*[mK]|[\\u200b\\u2060\\ufeff]`, 'g');
/** The marks of a quotation in mail or Markdown, and the frame of a window in k9s. */
const margins = /^ ?(?:> ?)*> ?|^│ ?|(?<! ) *│$/g;

const command =
  /^(?:(?![\s{"-]|\[\{).{0,120}?[$%>#❯»] ?|[$%>#❯] ?|➜ .{0,80} )?(?:sudo )?(?:(?:microk8s|k3s|minikube)[ .])?(?:kubectl(?:\.exe)?|kc?|oc) +(?:-|get |describe |events\b)/;
const emptyPrompt =
  /^(?:(?:\(\S+\) )?(?:[\w.-]+@\S+(?: \S+ )?|\[\S+@[^\]]+\]))?[$%❯] ?$|^\S+@.*# ?$|^(?:PS )?[A-Z]:\\.*> ?$/;
const remark =
  /^(?:```|~~~|Error from server|Warning: (?!FailedScheduling)|No resources found|[EW]\d{4} (?!.*nodes are available))/;

/** Whether a line was only copied along: a prompt, the command, kubectl's errors, or a code fence. */
export const isNoise = (line: string): boolean =>
  line[0] !== ' ' && (remark.test(line) || emptyPrompt.test(line) || command.test(line));

/** A line as kubectl printed it, as far as that's the same in every format. */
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

/** A line of a description or a table, with plain quotes, and with spaces in place of tabs. */
export const plainLine = (line: string): string =>
  line
    .replace(/&#?\w+;|[‘’“”]/g, (found) => replacements[found] ?? found)
    .replace(/(?<=^|\t)([^\t]*)\t/g, (_, cell: string) => cell.padEnd(cell.length + 8 - (cell.length % 8)));

/** If there are code fences, the lines outside them become empty, so that the others keep their numbers. */
export function insideFences(lines: readonly string[]): readonly string[] {
  const isFence = (line: string): boolean => /^(?:```|~~~)/.test(line);
  if (lines.filter(isFence).length < 2) return lines;
  let isInside = false;
  return lines.map((line) => {
    if (isFence(line)) isInside = !isInside;
    return isInside && !isFence(line) ? line : '';
  });
}

/** Shorter lines weren't wrapped. */
export const WIDTH_MIN = 40;
export const widthOf = (lines: readonly string[]): number =>
  lines.reduce((most, { length }) => Math.max(most, length), 0);

/** In YAML, the rest of a line that a terminal broke is neither indented nor a key. */
export function unwrapYaml(lines: readonly string[]): string[] {
  const width = widthOf(lines);
  const joined: string[] = [];
  for (const [index, line] of lines.entries()) {
    const isRest =
      /^ ?\S/.test(line) && !/^ ?(?:-(?: |--|$)|\.\.\.|[#\]}]|["']?[\w-]+["']? *:(?: |$))/.test(line);
    if (isRest && width >= WIDTH_MIN && lines[index - 1]?.length === width) joined[joined.length - 1] += line;
    else joined.push(line);
  }
  return joined;
}
