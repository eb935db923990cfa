/** The book's three parts. Pages and slides get the parts' names from here. */

export interface BookPart {
  /** The number and the title, such as "Part 2: The full cluster". */
  readonly name: string;
  /** The path of the part's first page. */
  readonly path: string;
}

export const bookParts: Readonly<Record<1 | 2 | 3, BookPart>> = {
  1: { name: 'Part 1: Build a small cluster', path: '1-client/' },
  2: { name: 'Part 2: The full cluster', path: '0-prologue/' },
  3: { name: 'Part 3: The rest of its life', path: '7-life/' },
};

/** Returns the searches that should find a part's first page, such as "Part 2. The full cluster". */
export const searchesForPart = (slug: string | undefined): string | undefined =>
  Object.values(bookParts)
    .find(({ path }) => path === `${slug}/`)
    ?.name.replace(': ', '. ');
