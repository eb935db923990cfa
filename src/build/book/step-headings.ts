/**
 * The headings of a step. Its text comes first, and may have its own. Then come these, in this order. `## Your turn: Keep them
 * together` also names its exercise. Further exercises are under More, as `<More title="Exercise: …">`.
 */
const headings = ['Try it', 'True or false?', 'Your turn', 'More'] as const;
const required: readonly string[] = ['Try it', 'Your turn'];

/** `file:line: what's wrong, and what to write instead`. */
export function mistakesInHeadings(file: string, text: string): string[] {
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
