/** The sandbox's `node:stream/consumers`. */

export type Chunk = string | Uint8Array;

export function joinChunks(chunks: readonly Chunk[]): string {
  const decoder = new TextDecoder();
  const texts = chunks.map((chunk) =>
    typeof chunk === 'string' ? chunk : decoder.decode(chunk, { stream: true }),
  );
  return texts.join('') + decoder.decode();
}

export async function text(stream: AsyncIterable<Chunk>): Promise<string> {
  const chunks: Chunk[] = [];
  for await (const chunk of stream) chunks.push(chunk);
  return joinChunks(chunks);
}

export const json = async (stream: AsyncIterable<Chunk>): Promise<unknown> => JSON.parse(await text(stream));
