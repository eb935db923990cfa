/** Turns a file's bytes into text. */
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { EncodingError, fileDecoder } from '@one-pod/simulator/api/encoding/file-text.ts';
import { InputError } from '@one-pod/simulator/workbench/export/shape.ts';

/**
 * Decodes bytes as kubectl does: as UTF-16 if they start with its byte order mark, or else as UTF-8. The mark
 * is preserved. Code that needn't match kubectl should use `fileText`.
 * Source: k8s.io/cli-runtime/pkg/resource/visitor.go, `FileVisitor`.
 */
export const decodeLikeKubectl = (bytes: Uint8Array): string =>
  new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8', { ignoreBOM: true }).decode(bytes);

export type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/** Decodes a cluster's export as it arrives. Throws an InputError if it isn't text. */
export async function* decodeChunks(chunks: Chunks): AsyncIterable<string> {
  const decode = fileDecoder();
  try {
    for await (const chunk of chunks) if (chunk.length > 0) yield decode(chunk, true);
  } catch (error) {
    if (!(error instanceof EncodingError)) throw error;
    throw new InputError(
      `${error.message}${error.line === 1 ? ' If it’s compressed, unpack it first.' : ''}`,
    );
  }
}
