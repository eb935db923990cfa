/**
 * The envelope around an object in protobuf: the four bytes `k8s\0`, and a runtime.Unknown that names the object's
 * kind. Source: k8s.io/apimachinery/pkg/runtime/serializer/protobuf/protobuf.go.
 */
import type { KubeObject } from '../object.ts';
import { encodeMessage } from './encode.ts';
import { messageOf, messageOfKind } from './messages.ts';
import { jsonOf, ProtobufError, type ReadObject, readMessage } from './read.ts';

const PREFIX = [0x6b, 0x38, 0x73, 0x00];

/** Encodes an object, a list or a Status. Returns undefined if its kind has no protobuf form. */
export function encodeObject(object: Pick<KubeObject, 'apiVersion' | 'kind'>): Uint8Array | undefined {
  const { apiVersion, kind } = object;
  const name = messageOfKind(apiVersion, kind);
  if (!name) return undefined;
  const raw = encodeMessage(name, object);
  return new Uint8Array(PREFIX.concat(encodeMessage('runtime.Unknown', { apiVersion, kind, raw })));
}

/** Decodes the output of `encodeObject`. Throws a ProtobufError with Go's message for invalid bytes. */
export function readObject(bytes: Uint8Array): ReadObject {
  if (bytes.length === 0) throw new ProtobufError('empty data');
  if (PREFIX.some((byte, index) => bytes[index] !== byte)) {
    throw new ProtobufError(
      `provided data does not appear to be a protobuf message, expected prefix [${PREFIX.join(' ')}]`,
    );
  }
  if (bytes.length === PREFIX.length) throw new ProtobufError('empty body');
  const envelope = readMessage(bytes, messageOf('runtime.Unknown') ?? [], PREFIX.length);
  const meta = envelope.find(({ field }) => field?.name === 'typeMeta')?.fields ?? [];
  const [apiVersion, kind] = ['apiVersion', 'kind'].map((name) =>
    String(meta.find(({ field }) => field?.name === name)?.value ?? ''),
  ) as [string, string];
  const name = messageOfKind(apiVersion, kind);
  const fields = envelope.map((part) =>
    part.field?.name === 'raw' && name
      ? { ...part, fields: readMessage(bytes, messageOf(name) ?? [], part.valueOffset, part.end) }
      : part,
  );
  const raw = fields.find(({ field }) => field?.name === 'raw')?.fields ?? [];
  const object = { kind, apiVersion, ...(name ? (jsonOf(name, raw) as object) : {}) } as KubeObject;
  return { apiVersion, kind, fields, object };
}
