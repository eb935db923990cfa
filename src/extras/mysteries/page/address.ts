/**
 * The hash of the page where a mystery is played: `#stuck-pending/2` has an ID and a seed. An instructor's file can take
 * the ID's place, as in `#m1.d.…/2`. Links of version 1 are read forever.
 */

import {
  broken,
  LINK_CHARS_MAX,
  LinkError,
  pack,
  unpack,
} from '../../../browser/widgets/permalink/packing.ts';
import { MYSTERY_BYTES_MAX } from '../core/limits.ts';

export interface Address {
  /** An ID, or a packed file. */
  readonly name: string;
  readonly seed: number;
}

/** The name for the file that the reader is writing. Such an address holds none of its text. */
export const DRAFT = 'your.draft';

export const SEED_MAX = 999_999_999;

export const hashOf = ({ name, seed }: Address): string => `#${name}/${seed}`;

/** Email programs wrap long lines, and some include the period or bracket after a link. */
export function addressIn(hash: string): Address {
  const [, name = '', seed] =
    /^#?([\w.-]*[\w-])?(?:\/(\d{1,9})(?!\d))?/.exec(hash.replace(/%(?:20|0D|0A)/gi, '')) ?? [];
  return { name, seed: Number(seed) || 1 };
}

export const isPackedFile = (name: string): boolean => /^m\d+\./.test(name);

/** Rejects with a LinkError. */
export async function packFile(text: string): Promise<string> {
  const name = `m1.${await pack(text)}`;
  if (name.length > LINK_CHARS_MAX)
    throw new LinkError('This mystery is too long for a link. Shorten it, or hand out the file.');
  return name;
}

/** Rejects with a LinkError. */
export async function unpackFile(name: string): Promise<string> {
  if (!name.startsWith('m1.'))
    throw new LinkError(
      'A newer version of the book made this link. Reload the page, or open the link there.',
    );
  if (name.length > LINK_CHARS_MAX) throw new LinkError('This link is too long. This book didn’t make it.');
  const text = await unpack(name.slice('m1.'.length), MYSTERY_BYTES_MAX, 'mystery');
  if (text === '') throw new LinkError(broken);
  return text;
}
