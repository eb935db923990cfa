/**
 * The URL hash of the page that plays a mystery: `#stuck-pending/2` has an ID and a seed. A compressed file
 * can replace the ID, as in `#m1.d.…/2`. Links in the `m1` format must keep working.
 */

import {
  BROKEN_LINK_MESSAGE,
  LINK_CHARS_MAX,
  LinkError,
  pack,
  unpack,
} from '../../../browser/widgets/permalink/packing.ts';
import { MYSTERY_BYTES_MAX } from '../core/limits.ts';

export interface MysteryAddress {
  /** A mystery's ID, a file encoded by `packFile`, or DRAFT. */
  readonly name: string;
  readonly seed: number;
}

/**
 * The name that refers to the mystery in the author's editor. Its text is in browser storage, not in the URL.
 */
export const DRAFT = 'your.draft';

export const SEED_MAX = 999_999_999;

export const formatMysteryHash = ({ name, seed }: MysteryAddress): string => `#${name}/${seed}`;

/** Parses a URL hash. Ignores the whitespace and trailing punctuation that email programs add to links. */
export function parseMysteryHash(hash: string): MysteryAddress {
  const [, name = '', seed] =
    /^#?([\w.-]*[\w-])?(?:\/(\d{1,9})(?!\d))?/.exec(hash.replace(/%(?:20|0D|0A)/gi, '')) ?? [];
  return { name, seed: Number(seed) || 1 };
}

export const isPackedFile = (name: string): boolean => /^m\d+\./.test(name);

/** Encodes a mystery's file for a URL hash. Rejects with a LinkError if it's too long. */
export async function packFile(text: string): Promise<string> {
  const name = `m1.${await pack(text)}`;
  if (name.length > LINK_CHARS_MAX)
    throw new LinkError('This mystery is too long for a link. Shorten it, or hand out the file.');
  return name;
}

/**
 * Decodes the result of `packFile`. Rejects with a LinkError if it's damaged, too long, or from a newer
 * version.
 */
export async function unpackFile(name: string): Promise<string> {
  if (!name.startsWith('m1.'))
    throw new LinkError(
      'A newer version of the book made this link. Reload the page, or open the link there.',
    );
  if (name.length > LINK_CHARS_MAX) throw new LinkError('This link is too long. This book didn’t make it.');
  const text = await unpack(name.slice('m1.'.length), MYSTERY_BYTES_MAX, 'mystery');
  if (text === '') throw new LinkError(BROKEN_LINK_MESSAGE);
  return text;
}
