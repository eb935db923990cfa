/** Creates a shareable link to a card's code. */
import { encodeLink, type Link } from '../permalink/link.ts';
import { type CardToShare, shareCard } from './share-card.ts';

/**
 * Builds the link and passes it to `use`. Returns the result of `use`, or undefined if the reader canceled.
 * @param use gets the URL hash as a promise, because Safari only allows copying during the click itself
 */
export function shareCardLink<Used>(
  card: Omit<CardToShare, 'way'>,
  { place, ...run }: Pick<Link, 'seed' | 'runtime' | 'place'>,
  use: (hash: Promise<string>, link: Link) => Promise<Used>,
): Promise<Used | undefined> {
  const { source } = card;
  return shareCard({ ...card, way: 'link' }, (text, leftOut) => {
    const link: Link = {
      cell: source.key,
      ...(text !== source.original && { code: text }),
      ...run,
      // Omit the playback position if files were left out, because the recipient's run will differ.
      ...(leftOut.length > 0 ? { leftOut } : place && { place }),
    };
    return use(encodeLink(link), link);
  });
}
