/** Splits the response body of a Kubernetes watch into its events. */
import type { IncomingMessage } from 'node:http';
import { readObject } from '../../../src/api/protobuf/envelope.ts';
import type { Chunk } from '../../golden/adapters/kubectl/recording.ts';
import { PROTOBUF } from '../client.ts';

export async function* chunksOf(response: IncomingMessage): AsyncGenerator<{ bytes: Buffer; chunk: Chunk }> {
  const isProtobuf = response.headers['content-type']?.startsWith(PROTOBUF);
  let unread = Buffer.alloc(0);
  const firstLength = (): number => {
    if (!isProtobuf) return unread.indexOf('\n') + 1;
    return unread.length < 4 ? 0 : 4 + unread.readUInt32BE();
  };
  for await (const part of response) {
    unread = Buffer.concat([unread, part]);
    for (let length = firstLength(); length > 0 && length <= unread.length; length = firstLength()) {
      const bytes = unread.subarray(0, length);
      unread = unread.subarray(length);
      yield { bytes, chunk: isProtobuf ? { decoded: decodeFrame(bytes) } : { data: String(bytes) } };
    }
  }
}

/**
 * Converts a protobuf watch frame to JSON. A frame has a 4-byte length, the event's type as field 1, and then
 * the object, which begins with `k8s`.
 */
function decodeFrame(frame: Buffer): string {
  const type = String(frame.subarray(6, 6 + frame.readUInt8(5)));
  return JSON.stringify({ type, object: readObject(frame.subarray(frame.indexOf('k8s\0'))).object });
}
