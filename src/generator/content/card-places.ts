/** Lists every card in the book with its page, for links and for the "Your work" page. */
import { lastChapter } from '../../explain/chapters/chapters.ts';
import { CHAPTERS_KEY } from '../../explain/chapters/key.ts';
import { YOUR_CLUSTER } from '../../explain/course.ts';
import { FIRST_DAY_KEY, puzzlePath } from '../../explain/first-day/puzzles.ts';
import { NIGHT } from '../../explain/night.ts';
import { PLAYGROUND } from '../../explain/playground.ts';
import { workbenches, workbenchKey, workbenchPath } from '../../explain/workbenches.ts';
import { builtIns } from '../programs/built-ins.ts';
import { contentIndex } from './content-index.ts';
import { readText } from './read-text.ts';

export interface CardPlace {
  readonly key: string;
  /** The title of the card's page. `path` is that page's path. */
  readonly title: string;
  readonly path: string;
}

/** Returns each card once. If two pages have a card, the later one in this list wins. */
export function listCardPlaces(): CardPlace[] {
  const errorPrograms = readText('content/pages/errors.mdx').matchAll(/ program="([^"]+)"/g);
  const places: CardPlace[] = [
    ...builtIns().map(({ program, name, file }) => ({ key: program, title: name, path: `source/${file}/` })),
    ...[...errorPrograms].map(([, key = '']) => ({ key, title: 'Fix my Pod', path: 'errors/' })),
    ...[...contentIndex().cells].map(([key, { section, path }]) => ({ key, title: section, path })),
    ...workbenches.map((each) => ({
      key: workbenchKey(each),
      title: `${each.title}: ${each.label}`,
      path: workbenchPath(each),
    })),
    { key: CHAPTERS_KEY, title: 'The five chapters', path: `${lastChapter.slug}/` },
    { key: FIRST_DAY_KEY, title: 'Your first day', path: puzzlePath({ id: 'connect' }) },
    { key: NIGHT.cell, title: NIGHT.title, path: NIGHT.path },
    YOUR_CLUSTER,
    PLAYGROUND,
  ];
  return [...new Map(places.map((place) => [place.key, place])).values()];
}
