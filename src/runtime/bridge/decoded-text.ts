/** Turns a file's bytes into text. */
import { fileDecoder } from '@one-pod/simulator/api/encoding/file-text.ts';

/**
 * Decodes bytes as kubectl does: as UTF-16 if they start with its byte order mark, or else as UTF-8. The mark
 * is preserved. Code that needn't match kubectl should use `fileText`.
 * Source: k8s.io/cli-runtime/pkg/resource/visitor.go, `FileVisitor`.
 */
export function decodeLikeKubectl(bytes: Uint8Array): string {
  const [first = 0, second = 0] = bytes;
  const encoding = { 65534: 'utf-16le', 65279: 'utf-16be' }[(first << 8) | second] ?? 'utf-8';
  return new TextDecoder(encoding, { ignoreBOM: true }).decode(bytes);
}

export type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

export async function* decodeChunks(chunks: Chunks): AsyncIterable<string> {
  const decode = fileDecoder();
  for await (const chunk of chunks) if (chunk.length > 0) yield decode(chunk, true);
}
