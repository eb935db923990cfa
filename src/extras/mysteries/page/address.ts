/**
 * The URL hash of the page that plays a mystery: `#stuck-pending/2` has an ID and a seed. A compressed file
 * can replace the ID, as in `#m1.d.…/2`. Links in the `m1` format must keep working.
 */

import {
  type LinkFormat,
  pack,
  unpackText,
  unwrapLines,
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
  const [, name = '', seed] = /^#?([\w.-]*[\w-])?(?:\/(\d{1,9})(?!\d))?/.exec(unwrapLines(hash)) ?? [];
  return { name, seed: Number(seed) || 1 };
}

export const isPackedFile = (name: string): boolean => /^m\d+\./.test(name);

const FORMAT: LinkFormat = {
  prefix: 'm',
  version: 1,
  bytesMax: MYSTERY_BYTES_MAX,
  subject: 'mystery',
  ifTooLong: 'Shorten it, or hand out the file.',
};

/** Encodes a mystery's file for a URL hash. Rejects with a LinkError if it's too long. */
export function packFile(text: string): Promise<string> {
  return pack(FORMAT, text);
}

/**
 * Decodes the result of `packFile`. Rejects with a LinkError if it's damaged, too long, or from a newer
 * version.
 */
export const unpackFile = (name: string): Promise<string> => unpackText(FORMAT, name);
