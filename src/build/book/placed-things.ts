import { chapterSlugs } from './chapters.ts';
import { type PlacedCell as CellInText, cellsOnPage } from './placed-cells.ts';
import { sectionsOf } from './sections.ts';
import { allowsDrafts, bookSteps } from './steps.ts';
import { untilFilesChange } from './until-files-change.ts';

export interface PlacedCell extends CellInText {
  /** The title of the text that places it, and where that's read. */
  readonly section: string;
  readonly path: string;
}

export interface PlacedThings {
  /** By file, below content/cells. */
  readonly cells: ReadonlyMap<string, PlacedCell>;
  /** Such as `score/fourteen`. */
  readonly claims: ReadonlySet<string>;
  /** Where it's told first, by the ledger's id. */
  readonly beliefs: ReadonlyMap<string, string>;
}

/** Read from the MDX of chapters and steps. */
export const placedThings = untilFilesChange((): PlacedThings => {
  const cells = new Map<string, PlacedCell>();
  const claims = new Set<string>();
  const beliefs = new Map<string, string>();
  const all = bookSteps();
  for (const slug of chapterSlugs()) {
    const steps = all.filter(({ path }) => path.startsWith(`${slug}/`));
    for (const { name: section, title, path, text } of sectionsOf({ slug, title: slug, steps })) {
      for (const cell of cellsInDraft(section, text)) cells.set(cell.file, { ...cell, section: title, path });
      for (const [, id] of text.matchAll(/<Claim id="([^"]+)"/g)) claims.add(`${section}/${id}`);
      for (const [, id = ''] of text.matchAll(/<(?:Belief|TrueOrFalse) id="([^"]+)"/g))
        if (!beliefs.has(id)) beliefs.set(id, `${path}#${id}`);
    }
  }
  return { cells, claims, beliefs };
});

function cellsInDraft(name: string, text: string): readonly CellInText[] {
  try {
    return cellsOnPage({ name, text });
  } catch (error) {
    // A draft's own page shows its syntax error.
    if (allowsDrafts) return [];
    throw error;
  }
}

/** The page with the programs that saved work and permalinks know as mysteries. */
export const MYSTERY_PROGRAMS = 'mysteries/programs/';
