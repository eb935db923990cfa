/** Makes the link to a card's text. */
import { encodeLink, type Link } from '../permalink/link.ts';
import { type Card, sendCard } from './send-card.ts';
import { isStepProgram } from './source.ts';

/**
 * Undefined if the reader canceled.
 * @param use gets the hash before it's ready, because Safari only copies during a click
 */
export function sendLink<Used>(
  card: Omit<Card, 'way'>,
  { place, ...run }: Pick<Link, 'seed' | 'runtime' | 'place'>,
  use: (hash: Promise<string>, link: Link) => Promise<Used>,
): Promise<Used | undefined> {
  const { source } = card;
  return sendCard({ ...card, way: 'link' }, (text, leftOut) => {
    const link: Link = {
      cell: source.key,
      ...(text !== source.original ? { code: text } : isStepProgram(source) && { defaults: 3 }),
      ...run,
      // With other files, the run doesn't have this moment.
      ...(leftOut.length > 0 ? { leftOut } : place && { place }),
    };
    return use(encodeLink(link), link);
  });
}
