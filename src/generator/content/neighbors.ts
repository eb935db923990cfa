/** Where a page's Back and Next lead. The five chapters are one sequence, and the rest of the book is another. */
import { clusterChapters } from '../../explain/chapters/chapters.ts';
import { COURSE, coursePages } from '../../explain/course.ts';
import type { Chapter } from './outline.ts';
import { shortPathStart } from './short-path.ts';

export interface Neighbor {
  readonly path: string;
  readonly title: string;
  /** The step's number, if the page is a step. */
  readonly number?: number;
  /** The text of a Next link to this page. It overrides `next` in the previous page's frontmatter. */
  readonly teaser?: string;
}

const isClusterChapter = ({ path }: Pick<Neighbor, 'path'>): boolean =>
  clusterChapters.some(({ slug }) => path === `${slug}/`);

/** Returns the previous and next page. The last of the five chapters leads to the short path. */
export function neighbors(
  chapters: readonly Chapter[],
  path: string,
): { readonly before: Neighbor | undefined; readonly after: Neighbor | undefined } {
  const all = chapters.flatMap(({ slug, title, steps, ending }): readonly Neighbor[] => [
    { path: `${slug}/`, title },
    ...(slug === COURSE ? coursePages.slice(1) : []),
    ...steps,
    ...(ending
      ? [{ path: ending.path, title: 'Three questions', teaser: 'three questions about these steps' }]
      : []),
  ]);
  const pages = isClusterChapter({ path })
    ? [...all.filter(isClusterChapter), { path: shortPathStart(), title: 'The short path' }]
    : all.filter((page) => !isClusterChapter(page));
  const at = pages.findIndex((page) => page.path === path);
  return { before: pages[at - 1], after: pages[at + 1] };
}
