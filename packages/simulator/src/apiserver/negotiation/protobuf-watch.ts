/**
 * Encodes watch events as protobuf, which client-go asks for.
 * Source: apimachinery/pkg/runtime/serializer/streaming, pkg/util/framer.
 */
import type { ApiRequest } from '../../api/client/client.ts';
import { utf8 } from '../../api/encoding/utf8.ts';
import { groupVersion } from '../../api/group-version.ts';
import type { WatchEvent } from '../../api/object.ts';
import { delimited } from '../../api/protobuf/encode.ts';
import { encodeObject } from '../../api/protobuf/envelope.ts';
import { builtInResources } from '../discovery/discovery.ts';
import { perObject } from '../per-object.ts';
import { requestInfo } from '../request/request-info.ts';
import { acceptClauses } from './accept-clauses.ts';
import { mediaTypes } from './accepted-forms.ts';

/**
 * Whether to stream a watch as protobuf. Tables and custom resources have no protobuf form, but a custom
 * resource's PartialObjectMetadata does.
 */
export function watchesInProtobuf(request: ApiRequest): boolean {
  const [type, ...parameters] =
    acceptClauses(request.headers?.accept).find(([each = '']) => mediaTypes.includes(each)) ?? [];
  if (type !== 'application/vnd.kubernetes.protobuf' || parameters.includes('as=Table')) return false;
  return (
    parameters.includes('as=PartialObjectMetadata') ||
    builtInResources().has(groupVersion(requestInfo(request)))
  );
}

/** Encodes a meta.WatchEvent, prefixed with its length in four bytes. Watchers share events, so it's cached. */
export const frameOf = perObject((event: WatchEvent): Uint8Array => {
  const rawExtension = delimited(1, encodeObject(event.object) ?? []);
  const message = delimited(1, utf8(event.type)).concat(delimited(2, rawExtension));
  const frame = new Uint8Array(4 + message.length);
  new DataView(frame.buffer).setUint32(0, message.length);
  frame.set(message, 4);
  return frame;
});
