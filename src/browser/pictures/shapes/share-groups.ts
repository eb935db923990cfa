/**
 * Shrinks a page with many similar SVG drawings, by replacing repeated `<g>` contents with `<use>`
 * references.
 */

/** The minimum length, in characters, of content that's worth replacing with a reference. */
const SHORTEST_SHARED = 70;

/** Deduplicates groups across drawings. Put `definitions` in a `<defs>` on the same page as `pictures`. */
export function shareGroups(markup: readonly string[]): { definitions: string; pictures: string[] } {
  const compact = markup.map((each) => each.replace(/><\/(?:path|rect|circle)>/g, '/>'));
  const contents: string[] = [];
  const counts: number[] = [];
  const numbers = new Map<string, number>();
  // First every group becomes `<use href="#N">`, from the inside out.
  const referenced = compact.map((picture) => {
    const open = [{ attributes: '', content: '' }];
    for (const part of picture.split(/(<\/?g\b[^>]*>)/)) {
      if (/^<g\b/.test(part)) open.push({ attributes: part.slice(2, -1), content: '' });
      const closed = part === '</g>' ? open.pop() : undefined;
      const parent = open.at(-1);
      if (closed && !numbers.has(closed.content))
        numbers.set(closed.content, contents.push(closed.content) - 1);
      if (parent && closed)
        parent.content += `<use${closed.attributes} href="#${numbers.get(closed.content)}"/>`;
      else if (parent && !/^<g\b/.test(part)) parent.content += part;
    }
    return open[0]?.content ?? '';
  });
  const reference = /<use([^>]*) href="#(\d+)"\/>/g;
  for (const text of [...contents, ...referenced])
    for (const [, , number] of text.matchAll(reference))
      counts[Number(number)] = (counts[Number(number)] ?? 0) + 1;

  // Then inline the groups that are short or only used once. Also inline each picture's outermost groups,
  // because a browser builds a copy of everything that a definition refers to.
  const definitions = new Map<number, string>();
  const write = (text: string, isOutermost = false): string =>
    text.replace(reference, (_, attributes: string, digits: string) => {
      const number = Number(digits);
      const content = definitions.get(number) ?? write(contents[number] ?? '');
      if (isOutermost || (counts[number] ?? 0) < 2 || content.length < SHORTEST_SHARED)
        return attributes && content ? `<g${attributes}>${content}</g>` : content;
      definitions.set(number, content);
      return `<use${attributes} href="#w${number}"/>`;
    });
  const pictures = referenced.map((picture) => write(picture, true));
  return {
    definitions: [...definitions].map(([number, content]) => `<g id="w${number}">${content}</g>`).join(''),
    pictures,
  };
}
