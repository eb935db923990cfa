/**
 * The five chapters share one draft, but a class has a card for each, with its own submissions and handout.
 * That card's key names the chapter's file, such as `cluster/scheduler.ts`. Likewise, a class has a card for each
 * stage of a card that several pages share, such as `first-day/intranet.ts@pending`.
 */

import { type ClusterChapter, clusterChapters } from '../../explain/chapters/chapters.ts';
import { CHAPTERS_KEY } from '../../explain/chapters/key.ts';

export const chapterCardKey = (file: string): string => `cluster/${file}`;

export const chapterOfCard = (key: string | undefined): ClusterChapter | undefined =>
  clusterChapters.find(({ file }) => chapterCardKey(file) === key);

export const stageCardKey = (key: string, stage: string): string => `${key}@${stage}`;

export const isStageCard = (key: string): boolean => key.includes('@');

interface PageCard {
  readonly key: string;
  readonly tab?: string | undefined;
  readonly stage?: string | undefined;
}

/** Returns the key by which a class knows a page's card. */
export function classKeyOf({ key, tab, stage }: PageCard): string {
  if (stage) return stageCardKey(key, stage);
  return key === CHAPTERS_KEY && tab ? chapterCardKey(tab) : key;
}

/** Returns the key by which a page knows a class's card. */
export const draftKeyOf = (key: string): string =>
  chapterOfCard(key) ? CHAPTERS_KEY : key.replace(/@.*/, '');

/** Returns the path of a chapter's card in the projector view. */
export const projectorPathOf = ({ path }: { readonly path: string }): string =>
  `${path}#projector/${CHAPTERS_KEY}`;
