import { cacheUntilFilesChange } from '../until-files-change.ts';
import { chapterSlugs } from './chapters.ts';
import { ledgerOf } from './evidence/claims.ts';
import { type MdxCell as CellInText, cellsIn } from './mdx/mdx-cells.ts';
import { sectionsOf } from './sections.ts';
import { allowsDrafts, bookSteps } from './steps.ts';

export interface PlacedCell extends CellInText {
  /** The title of the page that contains the cell. `path` is that page's path. */
  readonly section: string;
  readonly path: string;
}

export interface ContentIndex {
  /** All cells, keyed by their paths relative to content/cells. */
  readonly cells: ReadonlyMap<string, PlacedCell>;
  /** The IDs of all claims, such as `score/fourteen`. */
  readonly claims: ReadonlySet<string>;
  /** Maps the ID of each `<TrueOrFalse>` to the URL where it first appears. */
  readonly beliefs: ReadonlyMap<string, string>;
}

/** Indexes the cells, claims and beliefs in the MDX of all chapters and steps. */
export const contentIndex = cacheUntilFilesChange((): ContentIndex => {
  const cells = new Map<string, PlacedCell>();
  const claims = new Set<string>();
  const beliefs = new Map<string, string>();
  const all = bookSteps();
  for (const slug of chapterSlugs()) {
    const steps = all.filter(({ path }) => path.startsWith(`${slug}/`));
    for (const { name: section, title, path, text } of sectionsOf({ slug, title: slug, steps })) {
      for (const cell of cellsInDraft(text)) cells.set(cell.file, { ...cell, section: title, path });
      for (const id of Object.keys(ledgerOf(section).claims)) claims.add(`${section}/${id}`);
      for (const [, id = ''] of text.matchAll(/<TrueOrFalse id="([^"]+)"/g))
        if (!beliefs.has(id)) beliefs.set(id, `${path}#${id}`);
    }
  }
  return { cells, claims, beliefs };
});

function cellsInDraft(text: string): readonly CellInText[] {
  try {
    return cellsIn(text);
  } catch (error) {
    // In `npm run dev`, a syntax error in an MDX file should only break that file's page.
    if (allowsDrafts) return [];
    throw error;
  }
}
