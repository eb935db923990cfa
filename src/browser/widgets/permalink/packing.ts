/**
 * Packs the data of a link to a program, a story, a rehearsal or a mystery. In `#story2.d.…`, the format's prefix and
 * version come first, then `d` (deflated) or `p` (plain), and then base64url data.
 */
import { fromBase64url, toBase64url } from '@exodus/bytes/base64.js';

export interface LinkFormat {
  /** What comes before the version, such as `#story`. */
  readonly prefix: string;
  /** The newest version that this release can read. */
  readonly version: number;
  /** The maximum size of the unpacked data. */
  readonly bytesMax: number;
  /** What error messages call the data, such as `program`. */
  readonly subject: string;
  /** What the reader can do if the data doesn't fit in a link. */
  readonly ifTooLong: string;
}

/** An error about a link, with a message that can be shown to the reader. */
export class LinkError extends Error {
  override readonly name = 'LinkError';
}

/** Roughly the longest URL that browsers accept. A typical program needs about 1% of this. */
const LINK_CHARS_MAX = 60_000;

export const BROKEN_LINK_MESSAGE = 'Part of this link is missing or has changed. Ask for it again.';

export const createTooLongError = ({ subject, ifTooLong }: LinkFormat): LinkError =>
  new LinkError(`This ${subject} is too long for a link. ${ifTooLong}`);

/** Packs a text as it is, or an object as JSON. Rejects with a LinkError if the link would be too long. */
export async function pack(format: LinkFormat, data: string | object): Promise<string> {
  const isJson = typeof data !== 'string';
  const encodeBytes = async (bytes: Uint8Array<ArrayBuffer>): Promise<string> => {
    const stream = new Blob([bytes]).stream().pipeThrough(new CompressionStream('deflate-raw'));
    return `d.${toBase64url(new Uint8Array(await new Response(stream).arrayBuffer()))}`;
  };
  for (let text = isJson ? JSON.stringify(data) : data; ; text += ' ') {
    const bytes = new TextEncoder().encode(text);
    if (bytes.length > format.bytesMax) throw createTooLongError(format);
    const packed = `${format.prefix}${format.version}.${await encodeBytes(bytes)}`;
    if (packed.length > LINK_CHARS_MAX) throw createTooLongError(format);
    // Some sites drop a trailing `_` or `-` from links, so pad JSON with spaces until it ends in something else.
    // A text can't be padded, so its link needs a suffix, such as a mystery's seed.
    if (!isJson || !/[_-]$/.test(packed)) return packed;
  }
}

/** Removes the line breaks and spaces that email programs put into a long link. */
export const unwrapLines = (link: string): string => link.replace(/%(?:20|0D|0A)/gi, '');

/** Reverses `pack` for a text. Rejects with a LinkError if the link is damaged, too long, or from a newer version. */
export async function unpackText(format: LinkFormat, link: string): Promise<string> {
  const text = await decodeText(format, ...splitLink(format, link));
  if (!text) throw new LinkError(BROKEN_LINK_MESSAGE);
  return text;
}

/** Like `unpackText`, for an object. The caller has to validate the fields. */
export async function unpackFields(format: LinkFormat, link: string): Promise<Record<string, unknown>> {
  const [packing, letters] = splitLink(format, link);
  // A link can end in `_` or `-`, which GitHub and others cut off, so try adding them back.
  for (const lost of ['', '_', '-', '__', '-_', '_-', '--']) {
    const json = await decodeText(format, packing, letters + lost);
    try {
      return { ...JSON.parse(json ?? '') };
    } catch {
      // A wrong guess doesn't give valid JSON.
    }
  }
  throw new LinkError(BROKEN_LINK_MESSAGE);
}

/** Checks a link's prefix, version and length, and returns the rest. */
function splitLink(format: LinkFormat, link: string): [packing: string, letters: string] {
  // Ignore what follows the data, because some programs include the period or bracket after a link.
  const [packed = '', prefix, version, packing = '', letters = ''] =
    /^(\D*)([1-9]\d*)\.(\w*)\.?([\w-]*)/.exec(unwrapLines(link)) ?? [];
  if (prefix !== format.prefix) throw new LinkError(BROKEN_LINK_MESSAGE);
  if (Number(version) > format.version) {
    // components/frame/ReleaseCheck.astro offers a reload if this site has the newer version.
    globalThis.dispatchEvent?.(new Event('check-release'));
    throw new LinkError('A newer version of the book made this link. Open the link there.');
  }
  if (packed.length > LINK_CHARS_MAX) throw new LinkError('This link is too long. This book didn’t make it.');
  return [packing, letters];
}

/** Decodes a link's data, or returns undefined if it's damaged. */
async function decodeText(
  { bytesMax, subject }: LinkFormat,
  packing: string,
  letters: string,
): Promise<string | undefined> {
  if (packing !== 'd' && packing !== 'p') return undefined;
  try {
    const bytes = fromBase64url(letters);
    const text = packing === 'd' ? await inflate(bytes, bytesMax) : bytes;
    if (text && text.length <= bytesMax) return new TextDecoder('utf-8', { fatal: true }).decode(text);
  } catch {
    return undefined;
  }
  throw new LinkError(`The ${subject} in this link is too long, so it wasn’t opened.`);
}

/**
 * Decompresses data. Returns undefined as soon as the output exceeds `bytesMax`, to guard against
 * decompression bombs.
 */
async function inflate(bytes: Uint8Array<ArrayBuffer>, bytesMax: number): Promise<Uint8Array | undefined> {
  const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw')).getReader();
  const whole = new Uint8Array(bytesMax);
  for (let length = 0; ;) {
    const { done, value } = await reader.read();
    if (done) return whole.subarray(0, length);
    if (length + value.length > bytesMax) {
      void reader.cancel().catch(() => {});
      return undefined;
    }
    whole.set(value, length);
    length += value.length;
  }
}
