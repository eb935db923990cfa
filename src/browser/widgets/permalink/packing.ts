/** Packs text for use in a URL. The format is `d.` (deflated) or `p.` (plain), followed by base64url data. */

/** An error about a link, with a message that can be shown to the reader. */
export class LinkError extends Error {
  override readonly name = 'LinkError';
}

/** Roughly the longest URL that browsers accept. A typical program needs about 1% of this. */
export const LINK_CHARS_MAX = 60_000;

export const BROKEN_LINK_MESSAGE = 'Part of this link is missing or has changed. Ask for it again.';

export async function pack(text: string): Promise<string> {
  const bytes = new TextEncoder().encode(text);
  if (typeof CompressionStream !== 'function') return `p.${toBase64Url(bytes)}`;
  const stream = new Blob([bytes]).stream().pipeThrough(new CompressionStream('deflate-raw'));
  return `d.${toBase64Url(new Uint8Array(await new Response(stream).arrayBuffer()))}`;
}

/**
 * Reverses `pack`. Rejects with a LinkError if the data is damaged or exceeds `bytesMax`.
 * @param what the name for the text in error messages, such as `program`
 */
export async function unpack(packed: string, bytesMax: number, what: string): Promise<string> {
  const [packing, data = ''] = packed.split('.');
  const bytes = fromBase64Url(data);
  if (!bytes || (packing !== 'd' && packing !== 'p')) throw new LinkError(BROKEN_LINK_MESSAGE);
  const text = packing === 'd' ? await inflate(bytes, bytesMax) : bytes;
  if (!text || text.length > bytesMax)
    throw new LinkError(`The ${what} in this link is too long, so it wasn’t opened.`);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(text);
  } catch {
    throw new LinkError(BROKEN_LINK_MESSAGE);
  }
}

/**
 * Decompresses data. Returns undefined as soon as the output exceeds `bytesMax`, to guard against
 * decompression bombs.
 */
async function inflate(bytes: Uint8Array<ArrayBuffer>, bytesMax: number): Promise<Uint8Array | undefined> {
  if (typeof DecompressionStream !== 'function')
    throw new LinkError('Your browser is too old to open this link.');
  const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw')).getReader();
  const whole = new Uint8Array(bytesMax);
  for (let length = 0; ; ) {
    const { done, value } = await reader.read().catch(() => {
      throw new LinkError(BROKEN_LINK_MESSAGE);
    });
    if (done) return whole.subarray(0, length);
    if (length + value.length > bytesMax) {
      void reader.cancel().catch(() => {});
      return undefined;
    }
    whole.set(value, length);
    length += value.length;
  }
}

function toBase64Url(bytes: Uint8Array): string {
  let binary = '';
  for (const byte of bytes) binary += String.fromCharCode(byte);
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

function fromBase64Url(text: string): Uint8Array<ArrayBuffer> | undefined {
  if (!/^[\w-]+$/.test(text)) return undefined;
  try {
    return Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (char) =>
      char.charCodeAt(0),
    );
  } catch {
    return undefined;
  }
}
