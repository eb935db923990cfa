/**
 * Encodes and decodes permalinks, which store a cell's contents in the URL hash. Version 1 links must keep
 * working (tests/browser/widgets/permalink/link.test.ts has examples). Links are untrusted input, so every
 * field is validated.
 */

import { isJsonObject } from '@one-pod/simulator/api/object.ts';
import { steps } from '@one-pod/simulator/trace/steps.ts';
import { BROKEN_LINK_MESSAGE, LinkError, type LinkFormat, pack, unpackFields } from './packing.ts';

export { LinkError };

/** Identifies an event in a run, in a way that still works if the run changes in a later version. */
export interface TraceBookmark {
  /** The number of the book's step that the event belongs to. */
  readonly step: number;
  readonly kind: string;
  /** What the event is about, such as `default/nginx`. */
  readonly object: string;
  /** The event's 1-based index among those with the same step, kind and object. */
  readonly ordinal: number;
  /** A hash of the trace up to this event, to detect whether the run has changed. */
  readonly digest: string;
  /** The engine's version. */
  readonly engine: string;
}

export interface Link {
  /** The cell's file, below content/cells. */
  readonly cell: string;
  /** The reader's text. Omitted if it's unchanged from the book's. */
  readonly code?: string;
  /** The names of the files that the sender chose not to share. `code` has the book's version of each. */
  readonly leftOut?: readonly string[];
  readonly seed?: number;
  readonly runtime?: 'sandbox' | 'webcontainer';
  readonly place?: TraceBookmark;
}

export const describeOmittedFiles = (names: readonly string[], whose: string): string =>
  `It leaves out ${whose} ${names.join(' and ')}, and uses the book’s instead.`;

const FORMAT: LinkFormat = {
  prefix: '#v',
  version: 1,
  bytesMax: 200_000,
  subject: 'program',
  ifTooLong: 'Go to “Your work”, save it as a file, and send that.',
};

/** Encodes a link as a URL hash, `#v1.…`. Rejects with a LinkError if it's too long. */
export function encodeLink(link: Link): Promise<string> {
  return pack(FORMAT, link);
}

/**
 * Decodes a URL hash, and drops unknown top-level fields. Rejects with a LinkError if it's damaged, too long, or from
 * a newer version.
 */
export async function decodeLink(hash: string): Promise<Link> {
  const { cell, code, leftOut, seed, runtime, place } = await unpackFields(FORMAT, hash);
  const isValid =
    isText(cell, 200) &&
    /^[\w-]+(?:[./][\w-]+)*$/.test(cell) &&
    (code === undefined || isText(code, FORMAT.bytesMax)) &&
    (leftOut === undefined || isFileList(leftOut)) &&
    (seed === undefined || isCount(seed, 0, 2 ** 32 - 1)) &&
    (runtime === undefined || runtime === 'sandbox' || runtime === 'webcontainer') &&
    (place === undefined || isPlace(place));
  if (!isValid) throw new LinkError(BROKEN_LINK_MESSAGE);
  return {
    cell,
    ...(code !== undefined && { code }),
    ...(leftOut !== undefined && { leftOut }),
    ...(seed !== undefined && { seed }),
    ...(runtime !== undefined && { runtime }),
    ...(place !== undefined && { place }),
  };
}

function isPlace(value: unknown): value is TraceBookmark {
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
