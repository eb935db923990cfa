/**
 * A permalink: what a cell held, in the hash of its page's address. Links of version 1 are read for ever
 * (tests/browser/widgets/permalink/link.test.ts holds some). A link comes from anybody: nothing in it is believed.
 */

import { isJsonObject } from '../../../engine/api/object.ts';
import { steps } from '../../../engine/trace/steps.ts';
import { broken, LINK_CHARS_MAX, LinkError, pack, unpack } from './packing.ts';

export { LinkError };

/** A moment of a run, found again where the run is another today. */
export interface Place {
  /** A step of the headline run. */
  readonly step: number;
  readonly kind: string;
  /** What the event is about, such as `default/nginx`. */
  readonly object: string;
  /** The how manieth of its kind about that object in that step, from 1. */
  readonly ordinal: number;
  /** Tells whether the run was the same up to there. */
  readonly digest: string;
  /** The engine's version. */
  readonly engine: string;
}

export interface Link {
  /** The cell's file, below content/cells. */
  readonly cell: string;
  /** The reader's text; left out where it is the book's. */
  readonly code?: string;
  /** For a step's program without `code`: the version of embeds whose default settings it has. Without this, it's 2. */
  readonly defaults?: 3;
  /** The sender's files that stayed behind. `code` has the book's version of each. */
  readonly leftOut?: readonly string[];
  readonly seed?: number;
  readonly runtime?: 'sandbox' | 'webcontainer';
  readonly place?: Place;
}

export const leftOutWords = (names: readonly string[], whose: string): string =>
  `It leaves out ${whose} ${names.join(' and ')}, and uses the book’s instead.`;

/** What a link may unpack to. */
const TEXT_BYTES_MAX = 200_000;

/** The hash, with its `#`: the version, and the packed link. */
export async function encodeLink(link: Link): Promise<string> {
  let json = JSON.stringify(link);
  const bytes = new TextEncoder().encode(json).length;
  let hash: string;
  // Sites take a `_` or `-` at the end of a link for punctuation. A space after the JSON gives the link another end.
  do {
    hash = `#v1.${await pack(json)}`;
    json += ' ';
  } while (/[_-]$/.test(hash));
  if (hash.length > LINK_CHARS_MAX || bytes > TEXT_BYTES_MAX)
    throw new LinkError(
      'This program is too long for a link. Go to “Your work”, save it as a file, and send that.',
    );
  return hash;
}

/** Rejects with a LinkError. */
export async function decodeLink(hash: string): Promise<Link> {
  const [, version, packing, data = ''] = /^#v(\d+)\.(\w)\.(.*)$/.exec(hash) ?? [];
  if (version !== undefined && version !== '1')
    throw new LinkError(
      'A newer version of the book made this link. Reload the page, or open the link there.',
    );
  if (hash.length > LINK_CHARS_MAX) throw new LinkError('This link is too long. This book didn’t make it.');
  // Email programs wrap long lines, and some include the period or bracket after a link.
  const [letters = ''] = /^[\w-]*/.exec(data.replace(/%(?:20|0D|0A)/gi, '')) ?? [];
  // Links of the first release can end in characters that GitHub and others cut off.
  for (const lost of ['', '_', '-', '__', '-_', '_-', '--']) {
    try {
      return checked(parse(await unpack(`${packing}.${letters}${lost}`, TEXT_BYTES_MAX, 'program')));
    } catch (error) {
      if ((error as Error).message !== broken) throw error;
    }
  }
  throw new LinkError(broken);
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new LinkError(broken);
  }
}

/** The link with what it may hold and nothing else. */
function checked(value: unknown): Link {
  if (!isJsonObject(value)) throw new LinkError(broken);
  const { cell, code, defaults, leftOut, seed, runtime, place } = value;
  const isSound =
    isText(cell, 200) &&
    /^[\w-]+(?:[./][\w-]+)*$/.test(cell) &&
    (code === undefined || isText(code, TEXT_BYTES_MAX)) &&
    (leftOut === undefined || isFileList(leftOut)) &&
    (seed === undefined || isCount(seed, 0, 2 ** 32 - 1)) &&
    (runtime === undefined || runtime === 'sandbox' || runtime === 'webcontainer') &&
    (place === undefined || isPlace(place));
  if (!isSound) throw new LinkError(broken);
  return {
    cell,
    ...(code !== undefined && { code }),
    ...(defaults === 3 && { defaults }),
    ...(leftOut !== undefined && { leftOut }),
    ...(seed !== undefined && { seed }),
    ...(runtime !== undefined && { runtime }),
    ...(place !== undefined && { place }),
  };
}

function isPlace(value: unknown): value is Place {
  if (!isJsonObject(value)) return false;
  const { step, kind, object, ordinal, digest, engine } = value;
  return (
    isCount(step, 1, steps.length) &&
    isText(kind, 100) &&
    isText(object, 500) &&
    isCount(ordinal, 1, 1_000_000) &&
    isText(digest, 100) &&
    isText(engine, 100)
  );
}

const isFileList = (value: unknown): value is string[] =>
  Array.isArray(value) &&
  isCount(value.length, 1, 10) &&
  value.every((name) => isText(name, 40) && /^[\w-]+\.yaml$/.test(name));

const isText = (value: unknown, max: number): value is string =>
  typeof value === 'string' && value.length <= max;

const isCount = (value: unknown, min: number, max: number): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max;
