/**
 * The five chapters share one draft, but a class has a card for each, with its own submissions and handout.
 * That card's key names the chapter's file, such as `cluster/scheduler.ts`.
 */

import { type ClusterChapter, clusterChapters } from '../../explain/chapters/chapters.ts';
import { CHAPTERS_KEY } from '../../explain/chapters/key.ts';

export const chapterCardKey = (file: string): string => `cluster/${file}`;

export const chapterOfCard = (key: string | undefined): ClusterChapter | undefined =>
  clusterChapters.find(({ file }) => chapterCardKey(file) === key);

/** Returns the key by which a class knows a page's card. */
export const classKeyOf = ({
  key,
  tab,
}: {
  readonly key: string;
  readonly tab?: string | undefined;
}): string => (key === CHAPTERS_KEY && tab ? chapterCardKey(tab) : key);

/** Returns the key by which a page knows a class's card. */
export const draftKeyOf = (key: string): string => (chapterOfCard(key) ? CHAPTERS_KEY : key);

/** Returns the path of a chapter's card in the projector view. */
export const projectorPathOf = ({ path }: { readonly path: string }): string =>
  `${path}#projector/${CHAPTERS_KEY}`;
