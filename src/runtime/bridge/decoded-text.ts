/**
 * A file's text. The byte order mark at its beginning says if it's in UTF-16, as Windows PowerShell writes it; the mark
 * itself stays. Source: k8s.io/cli-runtime/pkg/resource/visitor.go, `FileVisitor`.
 */
export function decodedText(bytes: Uint8Array): string {
  const [first = 0, second = 0] = bytes;
  const encoding = { 65534: 'utf-16le', 65279: 'utf-16be' }[(first << 8) | second] ?? 'utf-8';
  return new TextDecoder(encoding, { ignoreBOM: true }).decode(bytes);
}

/** The same without the mark, for readers that don't expect one. */
export const plainText = (bytes: Uint8Array): string => decodedText(bytes).replace(/^\ufeff/, '');

export type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/** Windows PowerShell writes UTF-16, with a byte order mark. */
export async function* decodedChunks(chunks: Chunks): AsyncIterable<string> {
  let decoder: TextDecoder | undefined;
  for await (const chunk of chunks) {
    if (chunk.length === 0) continue;
    decoder ??= new TextDecoder(chunk[0] === 0xff ? 'utf-16le' : chunk[0] === 0xfe ? 'utf-16be' : 'utf-8');
    yield decoder.decode(chunk, { stream: true });
  }
}
