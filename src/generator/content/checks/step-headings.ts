/**
 * The standard headings of a step, in their required order. Other headings may only come before them. A
 * heading can have a subtitle, as in `## Your turn: Keep them together`. Further exercises go under `##
 * More`, as `<More title="Exercise: …">`.
 */
const headings = ['Try it', 'True or false?', 'Your turn', 'More'] as const;
const required: readonly string[] = ['Try it', 'Your turn'];

/** Returns a message for each heading that's missing or out of order. */
export function checkHeadings(file: string, text: string): string[] {
  const mistakes: string[] = [];
  let next = 0;
  for (const [index, line] of text.split('\n').entries()) {
    const title = /^## (.*)/.exec(line)?.[1];
    if (title === undefined) continue;
    const at = headings.findIndex((each) => title === each || title.startsWith(`${each}: `));
    if (at < 0 && next === 0) continue;
    if (at < next)
      mistakes.push(
        `${file}:${index + 1}: "${title}" doesn't belong here; a step has the headings ${headings.join(', ')}, in this order`,
      );
    else next = at + 1;
  }
  for (const heading of required)
    if (!new RegExp(`^## ${heading}`, 'm').test(text)) mistakes.push(`${file}: add "## ${heading}"`);
  return mistakes;
}

/** Returns a message unless the step has one `<Ending>` above its folded sections. */
export function checkEnding(file: string, text: string): string[] {
  const [lesson = ''] = text.split(/^## (?:True or false|Your turn|More)/m);
  if (lesson.match(/^<Ending /gm)?.length === 1) return [];
  return [`${file}: write one <Ending of="NAME" />, at the end of "Try it" or above it`];
}
