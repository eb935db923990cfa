/** Lists the page that "Your work" links to for each key of saved work. */

import { existsSync } from 'node:fs';
import { bookCluster } from '../../browser/pages/small/book-cluster.ts';
import { switchNames } from '../../browser/pages/story/examples.ts';
import type { CellPlaces } from '../../browser/pages/your-work/work-list.tsx';
import { agendaKey } from '../../browser/state/saved-work/agendas.ts';
import { filesByName, hashOfFile } from '../../browser/state/saved-work/file-edits.ts';
import { storyKey } from '../../browser/state/saved-work/text-keys.ts';
import { lastChapter } from '../../explain/chapters/chapters.ts';
import { CHAPTERS_KEY } from '../../explain/chapters/key.ts';
import { YOUR_CLUSTER } from '../../explain/course.ts';
import { puzzleKey, puzzleName, puzzlePath, puzzles } from '../../explain/first-day/puzzles.ts';
import { progressKey } from '../../explain/mystery-keys.ts';
import { NIGHT } from '../../explain/night.ts';
import { readCard } from '../programs/card-files.ts';
import { readChapterCard } from '../programs/chapter-card.ts';
import { type CardPlace, listCardPlaces } from './card-places.ts';
import { page } from './links.ts';
import { bookMysteries } from './mysteries.ts';
import { readNightCard } from './night.ts';
import { AGENDA_IDS } from './workshop/catalog.ts';

export function listWorkPlaces(): CellPlaces {
  const places: CardPlace[] = [
    ...listCardPlaces().map((card) => ({ ...card, path: `${card.path}#${card.key}` })),
    ...puzzles.map((each) => ({ key: puzzleKey(each), title: puzzleName(each), path: puzzlePath(each) })),
    NIGHT,
    ...switchNames.map((name) => ({ key: storyKey(name), title: `The title page’s ${name}`, path: '' })),
    ...bookMysteries().map(({ id, mystery }) => ({
      key: progressKey(id),
      title: `Mystery: ${mystery.title.replaceAll('`', '')}`,
      path: `mysteries/#${id}`,
    })),
    ...AGENDA_IDS.map((id) => ({ key: agendaKey(id), title: 'Your agenda', path: `class/#edit/${id}` })),
  ];
  return Object.fromEntries(
    places.map(({ key, title, path }) => [key, { title, href: page(path), hashes: hashBookFiles(key) }]),
  );
}

/** Lets an import tell which of a card's files the reader has changed. */
function hashBookFiles(key: string): string[] | undefined {
  const original = readOriginal(key);
  return original ? Object.values(filesByName(key, original)).map(hashOfFile) : undefined;
}

function readOriginal(key: string): string | undefined {
  if (key === CHAPTERS_KEY) return readChapterCard(lastChapter).original;
  if (key === YOUR_CLUSTER.key) return bookCluster;
  if (key === NIGHT.cell) return readNightCard().original;
  return existsSync(`content/cells/${key}`) ? readCard(key).original : undefined;
}
