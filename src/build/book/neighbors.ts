/** What comes before and after a page, for someone who reads the book from start to end. */
import { COURSE, coursePages } from '../../explain/course.ts';
import type { Chapter } from './outline.ts';

export interface Neighbor {
  readonly path: string;
  readonly title: string;
  /** Only a step has one. */
  readonly number?: number;
  /** What Next says when it leads here, whatever happens next in the story. */
  readonly teaser?: string;
}

/** Each chapter's own page comes before its steps, and its questions come after them. */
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
