/** What comes before and after a page, for someone who reads the book from start to end. */
import { COURSE, coursePages } from '../../explain/course.ts';
import type { Chapter } from './outline.ts';

export interface Neighbor {
  readonly path: string;
  readonly title: string;
  /** The step's number, if the page is a step. */
  readonly number?: number;
  /** The text of a Next link to this page. It overrides `next` in the previous page's frontmatter. */
  readonly teaser?: string;
}

/**
 * Returns the previous and next page. A chapter's order is its opening page, its steps, and then its
 * questions.
 */
export function neighbors(
  chapters: readonly Chapter[],
  path: string,
): { readonly before: Neighbor | undefined; readonly after: Neighbor | undefined } {
  const pages = chapters.flatMap(({ slug, title, steps, ending }): readonly Neighbor[] => [
    { path: `${slug}/`, title },
    ...(slug === COURSE ? coursePages.slice(1) : []),
    ...steps,
    ...(ending
      ? [{ path: ending.path, title: 'Three questions', teaser: 'three questions about this chapter' }]
      : []),
  ]);
  const at = pages.findIndex((page) => page.path === path);
  return { before: pages[at - 1], after: pages[at + 1] };
}
